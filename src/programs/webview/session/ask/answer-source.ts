// What an answer can draw on: the reading that its question is about, with its PDF, remarks and rules.
import { type AnswerPicture, type OfferedRule, pictureMenu } from "#reading/ask/pictures";
import { type Evidence, findEvidence } from "#reading/ask/evidence";
import { type OfferSources, offerSimulations, type SimulationOffer } from "#reading/ask/simulation-offers";
import { scenarioIds, studyIds } from "#simulations/descriptions";
import { labOf } from "#reading/model/scene";
import { type LocatedRemark, locateRemarks } from "#reading/remarks/locate-remarks";
import type { Remark, Remarks } from "#reading/remarks/remark";
import type { Citation } from "#reading/model/note";
import { isSharedQuestionId } from "#reading/model/point-header";
import { citedSection } from "#reading/papers/quotations/cited-section";
import { parsePaperLocation } from "#reading/papers/references/location";
import type { PageLabels } from "#reading/papers/structure/page-labels";
import type { PassageFinder } from "#reading/papers/quotations/passages";
import { type Path, pointsOf } from "#reading/path/path";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import { foldText } from "#base/text";
import { turnsIn } from "#reading/model/asked-question";
import type { Note } from "#programs/wire/note";
import { pageAt } from "../../notes/note-location";
import type { PaperController } from "../../pdf/paper-controller";
import type { PaperState } from "../../pdf/paper-state";
import { consentKeyOf } from "./consent";
import type { PathHost } from "../step-props";

export interface AnswerSource {
  readonly title: string;
  /** Identifies what would be sent, so that consent for a guide does not cover a PDF that is attached later. */
  readonly consentKey: string;
  /** Present for any reading that can be a PDF. */
  readonly viewer: PaperController | undefined;
  /** The file that the viewer had at the time. */
  readonly content: PaperState["content"];
  /** Absent without a PDF that has text. */
  readonly pdf: { readonly passages: PassageFinder; readonly labels: PageLabels } | undefined;
  /** Counts the PDF's pages from 1. Absent if the question was not asked in the paper. */
  readonly page: number | undefined;
  readonly menu: readonly AnswerPicture[];
  /** Returns the simulations in which an answer may direct a run. `onScreen` is that of the run in question. */
  readonly simulations: (question: string, onScreen: string | undefined) => Promise<readonly SimulationOffer[]>;
  /** The paper's commentary, if a model has drafted it. */
  readonly drafted: Remarks | undefined;
  /** Looks words up in the PDF. */
  readonly find: (words: string) => Evidence | undefined;
}

/** Of several papers, takes the one whose guide has the passage, or else one that the question names. */
export function readingOf(note: Note, { readings }: Path, { pane, notesView }: PathHost): string | undefined {
  if (note.citation) return note.citation.reading;
  const part = notesView.positionOf(note.id)?.slot.closest<HTMLElement>("[data-readings]")?.dataset["readings"];
  const question = foldText(turnsIn(note.body)[0].question);
  const reading =
    readings.find(({ id }) => part === JSON.stringify([id])) ??
    readings.find(({ name }) => question.includes(foldText(name))) ??
    readings.find(({ id }) => note.target.quote && id === pane.state.passage?.reading);
  return (reading ?? readings[0])?.id;
}

/** An area's landmark may be any text near it, and only a caption describes it. */
function captionOf({ area, landmark }: Citation): string {
  return area && landmark && parsePaperLocation(landmark.text)?.kind === "caption" ? landmark.text : "";
}

/** Returns the words that a question is about, unless they have left their session or are a member's note. */
export function passageOf({ citation, target, isOnGoneText }: Note, path: Path): string {
  if (citation) return citation.quotation || captionOf(citation);
  if (isOnGoneText || isSharedQuestionId(target.point ?? "")) return "";
  return target.quote?.exact ?? pointsOf(path).find(({ id }) => id === target.point)?.text ?? "";
}

/** Returns "4.1.2", or an unnumbered section's title. Undefined unless the paper's text has been read. */
export function sectionOf({ citation }: Note, { papers }: PathHost): string | undefined {
  const passages = citation && papers.loads.state.get(citation.reading)?.paper?.state.content?.passages;
  return citation && passages && citedSection(passages, citation)?.label.replace(/^§ ?/, "");
}

/** Whether the paper's text has been extracted, or is known to be unavailable. */
const isRead = ({ content, file }: PaperState): boolean =>
  content !== undefined || (file.kind !== "loading" && file.kind !== "shown");

const hasIdeas = ({ content, assumed }: PaperState): boolean => content === undefined || assumed !== undefined;

const kindOf: OfferSources["kindOf"] = (lab) =>
  studyIds.includes(lab) ? "chart" : Object.hasOwn(scenarioIds, lab) ? "built-in" : "user's";

const until = ({ store }: PaperController, holds: (state: PaperState) => boolean): Promise<void> =>
  new Promise((resume) => {
    if (holds(store.state)) return resume();
    const stop = store.subscribe(() => {
      if (!holds(store.state)) return;
      stop();
      resume();
    });
  });

const ownRemarks = async (reading: string, { editor }: PathHost): Promise<Remarks | undefined> =>
  (await editor?.("commentary", { reading }))?.commentary?.remarks;

/** Returns the drafted remark that a question may well be about: its passage's or, on a whole page, the pane's. */
export function remarkOn(note: Note, { drafted, viewer, pdf }: AnswerSource): Remark | undefined {
  const location = note.citation && viewer?.notes.locationOf(note);
  if (!drafted || !pdf || !location) return undefined;
  const asked = location.kind === "passage" && pdf.passages.findOnPage(location.quote, location.page ?? 1);
  const overlaps = ({ span }: LocatedRemark): boolean => !!asked && span.start < asked.end && asked.start < span.end;
  const { remark } =
    (location.kind === "page" ? viewer?.state.remarks?.current : locateRemarks(drafted, pdf.passages).find(overlaps)) ??
    {};
  return remark?.isDrafted && !remark.isPrivate ? remark : undefined;
}

export async function loadSource(
  note: Note | undefined,
  id: string | undefined,
  path: Path,
  host: PathHost,
): Promise<AnswerSource> {
  const reading = path.readings.find((each) => each.id === id);
  const [{ paper: viewer }, remarks] = await Promise.all([
    id === undefined ? { paper: undefined } : host.papers.open(id),
    id === undefined ? undefined : reading?.hasRemarks ? host.remarks(id) : ownRemarks(id, host),
  ]);
  if (viewer) await until(viewer, isRead);
  const { content, names: labels, textProblem, stated, foundTitle } = viewer?.state ?? {};
  const pdf = content && labels && textProblem === undefined ? { passages: content.passages, labels } : undefined;
  const title = (reading ?? path.related.find((each) => each.id === id))?.title ?? foundTitle ?? "";
  const guideScenes = path.scenes.filter((scene) => !scene.isPrivate && (scene.reading ?? id) === id);
  const guideRules = guideScenes
    .flatMap(({ switches }) => switches.filter(({ isPrivate }) => !isPrivate))
    .map(({ lab, id: rule, sentence }): OfferedRule => ({ lab, id: rule, statement: sentence }));
  const page = viewer && pdf && note?.citation ? pageAt(viewer.notes.locationOf(note)) : undefined;
  const near = pdf?.passages.paper.pages[(page ?? 1) - 1] ?? 0;
  return {
    // The title goes into every request, and an organiser may have typed a comment into it.
    title: hasPrivateMarks(title) ? (foundTitle ?? "") : title,
    consentKey: consentKeyOf(content ?? (title || path.session)),
    viewer,
    content,
    pdf,
    page,
    menu: pictureMenu({
      floats: pdf?.passages.floats ?? [],
      remarks: remarks?.remarks ?? [],
      rules: [...(stated?.rules ?? []), ...(reading ? guideRules : [])],
    }),
    simulations: async (question, onScreen) => {
      if (viewer) await until(viewer, hasIdeas);
      const remarked = remarks?.remarks.flatMap(({ scene, isPrivate }) => (isPrivate || scene.isPrivate ? [] : scene));
      // The headlines of a session's own scenes are its prose, which is never sent.
      const scenes = [
        ...(reading ? guideScenes : []).map(({ cue }) => ({ cue, headline: "" })),
        ...(remarked ?? []),
      ].flatMap(({ cue, headline }) => {
        const lab = labOf(cue);
        return lab === undefined ? [] : { lab, title: headline };
      });
      const { stated: { rules = [] } = {}, assumed } = viewer?.state ?? {};
      return offerSimulations({ title, rules, scenes, ideas: assumed?.found ?? [], kindOf }, question, onScreen);
    },
    drafted: remarks?.brief?.isDrafted || remarks?.remarks.some(({ isDrafted }) => isDrafted) ? remarks : undefined,
    find: (words) => pdf && findEvidence(words, pdf.passages, near),
  };
}
