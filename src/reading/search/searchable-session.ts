// What search knows about a session besides its page, in the editor, on the website and in MCP alike.
import { collapseWhitespace } from "#base/text";
import { pathAnchor, remarkAnchor } from "../model/anchor";
import { plainQuestion } from "../markdown/plain-question";
import { lineOfText } from "../anchors/page-words";
import { minutesLines } from "../minutes/minutes-section";
import { guideName } from "../path/guide";
import { outlineOf } from "../path/outline";
import { remarksSourceOf } from "../session/remarks-file";
import { checkSteps, mainReadings, readSteps, readyStep } from "../path/steps";
import { quotationOf, type Remarks } from "../remarks/remark";
import type { LabPlace } from "../model/lab-place";
import { labOf } from "../model/scene";
import { withReferencedLabs } from "../model/referenced-labs";
import { withoutComments } from "../publishing/comments";
import type { PlanStep, Reading, Session } from "../model/session";
import {
  type IndexedSession,
  type Loan,
  ruleDocumentId,
  scenarioDocumentId,
  sinceTitle,
  type StepText,
} from "./documents";

/**
 * Copies field by field, because a session also holds its source text, comments included. `remarksOn` takes the id of
 * a reading.
 */
export function searchableSession(session: Session, remarksOn: (reading: string) => Remarks): IndexedSession {
  const { id, title, short, standfirst, terms, labs, key } = withReferencedLabs(session);
  return {
    id,
    title,
    short,
    standfirst,
    terms,
    labs,
    key,
    readings: session.readings.map((reading) => {
      const { role, authors, year, venue } = reading;
      const name = mainReadings(session).length > 1 ? onPath(session, reading.id)?.name : undefined;
      return { id: reading.id, title: reading.title, name, role, authors, year, venue };
    }),
    loans: loansOf(session),
    sceneReadings: Object.fromEntries(
      session.scenes.flatMap((scene) => (scene.reading === undefined ? [] : [[scene.id, scene.reading]])),
    ),
    byMembers: partsByMembers(session),
    sections: session.sections.map((section) => ({ anchor: section.anchor, title: section.title })),
    points: session.points.map((point) => ({
      id: point.id,
      text: point.text,
      terms: point.terms,
      reading: session.groups.find((group) => group.id === point.group)?.reading,
      runId: runId(point.run?.target),
    })),
    steps: [...stepTexts(session), ...remarkTexts(session, remarksOn)],
    cues: cuesOf(session),
  };
}

const onPath = (session: Session, reading: string) => outlineOf(session).readings.find(({ id }) => id === reading);

export const loansOf = (session: Session): readonly Loan[] =>
  (session.borrowed ?? []).flatMap((guide) => {
    const own = session.readings.find(({ id }) => id === guide.reading);
    if (!own || !guide.listed || guide.isRelated) return [];
    return {
      reading: own.id,
      guide: guideName(guide),
      listed: guide.listed.id,
      showsArticle: onPath(session, own.id)?.article?.guide === guideName(guide),
      showsRemarks: remarksSourceOf(session, own)?.guide === guide,
    };
  });

function partsByMembers(session: Session): readonly string[] {
  const [start = 0, end = 0] = minutesLines(session)?.map((line) => line + session.bodyLine) ?? [];
  const isInMinutes = ({ line }: { readonly line: number }): boolean => start <= line && line < end;
  return [
    ...session.sections.filter(isInMinutes).map(({ anchor }) => anchor),
    ...session.points.filter((point) => point.file !== undefined || isInMinutes(point)).map(({ id }) => id),
  ];
}

const sectionOf = (planned: PlanStep | undefined): string | undefined => planned?.number ?? planned?.title;

const runId = (place: LabPlace | undefined): string | undefined =>
  place?.scenario === undefined ? undefined : scenarioDocumentId(place.lab, place.scenario);

const cuesOf = ({ scenes }: Session): NonNullable<IndexedSession["cues"]> =>
  scenes
    .filter(({ isPrivate }) => !isPrivate)
    .flatMap(({ id: scene, cue, headline, phrases = [], prediction, switches }) => {
      const rules = switches
        .filter(({ isPrivate }) => !isPrivate)
        .map(({ lab, id, sentence, cause = "" }) => ({
          id: ruleDocumentId(lab, id),
          text: plainText(`${sentence} ${cause}`),
        }));
      if (cue.kind !== "run" || cue.target.scenario === undefined) return rules;
      const words = [headline, prediction?.question ?? "", ...phrases.map(({ text }) => text)];
      return [
        { id: scenarioDocumentId(cue.target.lab, cue.target.scenario), text: plainText(words.join(" ")), scene },
        ...rules,
      ];
    });

const plainText = (markdown: string): string =>
  collapseWhitespace(plainQuestion(withoutComments(markdown).replaceAll("`", "")));

const stepText = (step: string, title: string, ...texts: readonly (string | undefined)[]): StepText => ({
  anchor: pathAnchor(step),
  title: plainText(title),
  text: plainText(texts.join(" ")),
});

/** A section to skip is not a step, so its note leads to the step before it, or else to the first. */
function sectionNotes(reading: Reading): readonly StepText[] {
  const plan = readSteps(reading);
  const isStep = ({ planned }: (typeof plan)[number]): boolean => planned.depth !== "skip";
  return plan.flatMap(({ name, planned }, at) => {
    const { text, lab } = planned;
    const part = { reading: reading.id, section: sectionOf(planned) };
    const step = plan.slice(0, at + 1).findLast(isStep) ?? plan.find(isStep);
    return text && step ? [{ ...stepText(step.id, name, text), ...part, run: runId(lab) }] : [];
  });
}

/** Borrowed remarks are indexed under their own guide. */
const remarkTexts = ({ readings }: Session, remarksOn: (reading: string) => Remarks): readonly StepText[] =>
  readings
    .filter(({ remarks, plan }) => remarks ?? plan)
    .flatMap((reading) => {
      const plan = readSteps(reading);
      return remarksOn(reading.id).remarks.map(({ id, step, scene, text, symbols, paragraphs, fragments }) => ({
        anchor: remarkAnchor(step, id),
        title: scene.headline,
        text: [text, ...symbols.map(({ term, meaning }) => `${term}: ${meaning}.`)].join(" "),
        reading: reading.id,
        section: sectionOf(plan.find((each) => each.id === step)?.planned),
        remark: {
          lead: collapseWhitespace(lineOfText(paragraphs[0] ?? "")),
          quotation: quotationOf(fragments),
          lab: labOf(scene.cue),
        },
        run: scene.cue.kind === "run" ? runId(scene.cue.target) : undefined,
      }));
    });

/** Returns the texts of the session's own section notes, questions and takeaways. */
function stepTexts(session: Session): readonly StepText[] {
  const { check, recap = [], next = [], readings } = session;
  const inNotes = (title: string, texts: readonly string[]) => texts.map((text) => stepText(readyStep.id, title, text));
  return [
    ...readings.flatMap(sectionNotes),
    ...checkSteps(check).flatMap(({ id, name, ask, answer, evidence, reading }) =>
      answer === undefined
        ? []
        : [
            {
              ...stepText(id, `Check yourself: ${name}`, ask, answer),
              reading,
              run: evidence?.kind === "simulation" ? runId(evidence.target) : undefined,
            },
          ],
    ),
    ...inNotes("What to remember", recap),
    ...inNotes(
      sinceTitle,
      readings.flatMap(({ since = [] }) => since.map(({ text }) => text)),
    ),
    ...inNotes("Read next", next),
  ];
}
