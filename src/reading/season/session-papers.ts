// Relates a session to its papers, by which the reader's progress is stored and their notes are gathered.
import type { SharedPaper } from "../notes/shared-notes";
import { pathReadings } from "../path/steps";
import type { Reading, Session } from "../model/session";
import { isSamePaper, paperIdOf } from "../papers/identity/resolve-paper";
import { outlineOf } from "../path/outline";
import type { ProgressScope, StepNaming } from "../path/progress-scope";
import { checkSuffixIn } from "../path/guide";

export const namingIn = (session: Session, { id }: Pick<Reading, "id">): StepNaming => ({
  reading: id,
  checkSuffix: checkSuffixIn(session, id),
});

/** `name` identifies the session, and with it any paper whose title does not. */
export function progressScope(name: string, session: Session): ProgressScope {
  const readings = pathReadings(session);
  const ids = readings.map((reading) => paperIdOf(reading, name));
  const { steps = [], scenes = [] } = readings.length > 1 ? outlineOf(session) : {};
  const taught = [
    ...steps.filter(({ part }) => part !== "read"),
    ...scenes.flatMap(({ prediction, reading }) => (prediction ? [{ id: prediction.id, reading }] : [])),
  ];
  const papers = readings.map((reading, index) => {
    const id = paperIdOf(reading, name);
    return {
      // A session may list one paper twice, for example in two editions.
      id: ids.indexOf(id) === index ? id : `${id}#${reading.id}`,
      title: reading.title,
      ...namingIn(session, reading),
      steps: [...new Set(taught.filter((step) => step.reading === reading.id).map((step) => step.id))],
    };
  });
  const itself = { id: `file:${name}`, title: session.title, reading: "", checkSuffix: "", steps: [] };
  return { session: name, papers: papers.length > 0 ? papers : [itself] };
}

/** Returns those of a page's readings that the `other` session also lists. */
export const sharedPapers = (
  page: Session,
  other: Session,
  readings = pathReadings(page),
  isSame: (one: Reading, other: Reading) => boolean = isSamePaper,
): readonly SharedPaper[] =>
  readings.flatMap((own) =>
    other.readings
      .filter((each) => isSame(each, own))
      .map((each) => ({
        from: namingIn(other, each),
        to: namingIn(page, own),
        isSubject: pathReadings(other).includes(each),
      })),
  );
