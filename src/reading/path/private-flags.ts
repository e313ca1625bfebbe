// Flags the parts of a path that the session's public version lacks, so that their author's page can shade them.
import { memoize } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import type { Note } from "../model/note";
import { hasPrivateTag, isPrivateReading, privatePoints, withoutPrivateTags } from "../publishing/privacy";
import { withoutComments } from "../publishing/comments";
import type { Scene } from "../model/scene";
import type { Session } from "../model/session";
import { outlineOf } from "./outline";
import type { FullPath, PathStep } from "./path";
import { checkSteps } from "./steps";

const flagIf = <T>(isPrivate: boolean, part: T): T => (isPrivate ? { ...part, isPrivate } : part);

const wordsOf = ({ headline, passage }: Scene): string =>
  JSON.stringify([headline, passage?.lead, passage?.answers, passage?.after]);

const sceneWordsOf = ({ scenes }: Session): readonly string[] => scenes.map(wordsOf);

const sentencesOf = ({ scenes }: Session): readonly string[] =>
  scenes.flatMap(({ switches }) => switches.map(({ sentence }) => sentence));

const objectionAnchorsOf = ({ objections = [] }: Session): readonly string[] => objections.map(({ anchor }) => anchor);

export function withPrivateFlags(path: FullPath, session: Session): FullPath {
  const shown = session.publicVersion;
  if (!shown) return path;
  const isOnPrivate = (reading: string | undefined): boolean => isPrivateReading(session, reading);
  const lacking = (textsOf: typeof sceneWordsOf): readonly string[] =>
    textsOf(session).filter((text) => !textsOf(shown).includes(text));
  const sceneWords = lacking(sceneWordsOf);
  const sentences = lacking(sentencesOf);
  const objections = lacking(objectionAnchorsOf);
  const points = privatePoints(session).map(({ id }) => id);
  return {
    ...path,
    steps: path.steps.map((step) => flagIf(isOnPrivate(step.reading), withQuestionFlags(step, shown))),
    readings: path.readings.map((reading) =>
      isOnPrivate(reading.id)
        ? { ...reading, isPrivate: true, steps: reading.steps.map((step) => flagIf(true, step)) }
        : reading,
    ),
    related: path.related.map((reading) => flagIf(isOnPrivate(reading.id), reading)),
    topics: path.topics.map((topic) => ({
      ...topic,
      questions: topic.questions.map((question) =>
        flagIf(topic.source === "guide" ? isOnPrivate(topic.reading) : points.includes(question.id), question),
      ),
    })),
    objections: path.objections.map((each) =>
      flagIf(isOnPrivate(each.reading) || objections.includes(each.anchor), each),
    ),
    scenes: path.scenes.map((scene) =>
      flagIf(sceneWords.includes(wordsOf(scene)), {
        ...scene,
        switches: scene.switches.map((rule) => flagIf(sentences.includes(rule.sentence), rule)),
      }),
    ),
  };
}

/** A private session may well read a paper that is no secret, so only its own questions count. */
const privateStepsOf = memoize((session: Session): readonly PathStep[] => {
  const { steps } = withPrivateFlags(outlineOf(session), session);
  const isOwn = (step: PathStep): boolean => step.part === "check" && !step.isBorrowed && !step.standard;
  return steps.filter((step) => step.isPrivate && (!session.isPrivate || isOwn(step)));
});

/** Whether a note responds to a private step. Tagging a question may change its id, so its earlier one is tried too. */
export function answersPrivateStep({ answers }: Pick<Note, "answers">, session: Session): boolean {
  if (answers === undefined) return false;
  const isSecretPaper = (id: string): boolean => !session.isPrivate && isPrivateReading(session, id);
  const earlierId = (step: PathStep): string | undefined =>
    step.part === "check" && hasPrivateTag(step.ask)
      ? checkSteps([{ ask: withoutPrivateTags(step.ask).trim() }])[0]?.id
      : undefined;
  return (
    session.readings.some(({ id }) => answers.startsWith(`read:${id}/`) && isSecretPaper(id)) ||
    privateStepsOf(session).some((step) => [step.id, earlierId(step)].includes(answers))
  );
}

/** A question that has only lost a comment is still published. */
function withQuestionFlags(step: PathStep, shown: Session): PathStep {
  if (step.part !== "check" || step.isBorrowed || step.standard) return step;
  const words = lettersAndDigits(withoutComments(step.ask));
  const published = shown.check?.find(({ ask }) => lettersAndDigits(ask) === words);
  const evidence = step.evidence && flagIf(!published?.evidence, step.evidence);
  return flagIf(!published, { ...step, evidence });
}
