// Links the ideas and the guided papers to their guides. The editor uses this module too, so it must not need Node.
import { lettersAndDigits } from "#base/text";
import type { LabDescription } from "#simulations/descriptions";
import type { Idea } from "#reading/ideas/idea";
import { outlineOf } from "#reading/path/outline";
import { mainReadings } from "#reading/path/steps";
import type { Session } from "#reading/model/session";
import type { Background } from "#programs/wire/background";
import { labsOf } from "./paper-mentions";

interface Guide {
  /** The name by which the host opens the session. */
  readonly uri: string;
  /** SEASON/ID. */
  readonly id: string;
  readonly session: Session;
  readonly isBuiltIn: boolean;
}

export function describeBackground(
  ideas: readonly Idea[],
  guides: readonly Guide[],
  labs: readonly LabDescription[],
): Background {
  const more = ideas.flatMap(({ id, guide: wanted }) => {
    const guide = guides.find((each) => each.id === wanted?.session);
    if (!guide) return [];
    const { short, title, sections } = guide.session;
    const heading = lettersAndDigits(wanted?.section ?? "");
    const section =
      heading === "" ? undefined : sections.find((each) => lettersAndDigits(each.title).startsWith(heading));
    return [[id, { session: guide.uri, name: short ?? title, anchor: section?.anchor }] as const];
  });
  return {
    ideas,
    more: Object.fromEntries(more),
    guided: guides.filter(({ isBuiltIn }) => isBuiltIn).flatMap((guide) => guidedPapersOf(guide, labs)),
  };
}

function guidedPapersOf(guide: Guide, labs: readonly LabDescription[]): Background["guided"] {
  const { session, uri } = guide;
  const readings = mainReadings(session);
  return readings.map((reading) => {
    const { title, authors, id } = reading;
    const own = readings.length > 1 ? outlineOf(session).readings.find((each) => each.id === id)?.name : undefined;
    const lab = labsOf(reading, [guide], labs)[0]?.id ?? (readings.length > 1 ? undefined : session.labs[0]);
    return { session: uri, name: own ?? session.short ?? title, title, authors, lab };
  });
}
