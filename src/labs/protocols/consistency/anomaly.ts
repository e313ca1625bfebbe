// Points at a violation of linearizability in the picture. A violation of any other model is one of these too.
import { findStaleRead, joinList, type Phrase, type Violation, type ViolationReport } from "../lab-kit";
import { violations } from "./explanations";
import type { StoreTypes } from "./protocol";
import { stories } from "./stories";
import { LOOKBACK, markOf, timeWindow, versionRegressions } from "./timeline";

function anomalyInSight(view: Violation<StoreTypes>): Omit<ViolationReport, "sentence"> | undefined {
  const [{ visible }, story] = [timeWindow(view), stories[view.settings.story]];
  const [newer, older] = versionRegressions(visible).at(-1) ?? [];
  if (newer && older) {
    const title = `${older.to} sees a new value, and then an old one`;
    return {
      on: [markOf(older), markOf(newer)],
      callout: { title, text: `The change had not reached ${older.from} yet.` },
    };
  }
  const winners = visible.filter(({ kind, from, version }) => {
    const client = view.stateOf(from);
    return kind === "write" && client.role === "person" && client.seen >= version.number;
  });
  if (story.takes && winners.length > 1) {
    const title = `${joinList(winners.map(({ from }) => from))} both get ${story.object}`;
    return { on: winners.map(markOf), callout: { title, text: "Each replica decided on its own." }, conflict: true };
  }
  // Searching a long history takes longer than a frame.
  const stale = view.steps.length > LOOKBACK ? undefined : findStaleRead(view.operations);
  const answer = visible.findLast(
    ({ kind, to, version }) => kind === "answer" && to === stale?.read.process && version.value === stale.read.output,
  );
  if (!stale || !answer) return undefined;
  const text =
    stale.newer.kind === "read"
      ? `${stale.newer.process} had read a newer value, but ${answer.from} did not have it yet.`
      : `${stale.newer.process}'s write was confirmed before it had reached ${answer.from}.`;
  return { on: [markOf(answer)], callout: { title: `${answer.to}'s read is stale`, text } };
}

export function describeAnomaly(_: unknown, view: Violation<StoreTypes>): ViolationReport | Phrase {
  const [sentence, anomaly] = [view.isFirst ? violations.linearizable(view) : [], anomalyInSight(view)];
  return anomaly ? { sentence, ...anomaly } : sentence;
}
