// Turns the presenter's notes, answers and runs into stops. A meeting shows only those that are in their talk.
import { uniqueBy } from "#base/maps";
import { ellipsise, upperFirst } from "#base/text";
import { studyIds } from "#simulations/descriptions";
import { type AnswerPicture, pictureOf } from "#reading/ask/pictures";
import { readSavedReply } from "#reading/ask/saved-reply";
import { stepsCitedIn } from "#reading/ask/step-citations";
import { escapeHtml } from "#reading/markdown/escape";
import { unlinked } from "#reading/meeting/agenda";
import { isOnAgenda } from "#reading/meeting/agenda-notes";
import { citedPageSpot, noteSpot } from "#reading/meeting/note-spots";
import { plainLines } from "#reading/meeting/public-recap";
import type { Material, Stop } from "#reading/meeting/running-order";
import { pageSpot, placeSpot } from "#reading/meeting/spots";
import { blankQuestion, type QuestionTurn, splitRun, turnsIn } from "#reading/model/asked-question";
import { isSummary, placeName } from "#reading/model/note";
import { type QuestionRun, runOfScene } from "#reading/model/scene";
import { noteStopId, runStopId, type Talk, turnStopId } from "#reading/path/talk";
import type { Public } from "#reading/publishing/privacy";
import { publicNotes } from "#reading/publishing/public-notes";
import type { Note } from "#programs/wire/note";
import { type LabTarget, labTarget } from "#programs/wire/run";
import { sentenceFrom } from "../pdf/notes/next-sentence";
import { labTargetOf } from "../platform/clicks";
import { readFence, shownFence } from "../session/ask/run-fence";

export interface OwnMaterial extends Pick<Material, "reading" | "paper"> {
  /** The pictures that an answer may have chosen. */
  readonly pictures: readonly AnswerPicture[];
}

/** The presenter's shared questions are on the agenda already. */
export const isOwnText = (note: Note): boolean =>
  note.author === undefined && note.body.trim() !== "" && !isOnAgenda(note);

/** Returns the presenter's notes that could go on a shared screen. */
export const presentableNotes = (notes: readonly Note[]): readonly Public<Note>[] =>
  publicNotes(notes).filter(isOwnText);

const ownStop = (id: string, label: string, heading: string): Stop => ({
  id,
  kind: "own",
  isPersonal: true,
  label,
  heading,
  text: heading,
});

/** A template is inert, so it loads none of the note's pictures. */
function parsed(html: string): DocumentFragment {
  return Object.assign(document.createElement("template"), { innerHTML: html }).content;
}

function runOf({ lab, scenario, moment, step, casts: _casts, ...run }: LabTarget): QuestionRun {
  return { target: { lab, scenario, moment, step, run } };
}

/** Returns the first run that some rendered text links to. It plays up to its step, or else to its end. */
function linkedRun(text: ParentNode): QuestionRun | undefined {
  const link = text.querySelector<HTMLElement>("[data-lab]");
  const target = link && labTargetOf(link);
  return target ? runOf({ ...target, step: target.step || undefined }) : undefined;
}

const headingLengthMax = 120;
const excerptLengthMax = 60;

/** A short first line, or else the words up to the first colon or the end of the first sentence. */
const openings = [
  /^<p[^>]*>((?:(?!<br>|<\/p>)[^])*)(?:<br>|<\/p>)/,
  /^<p[^>]*>((?:<strong>[^<]*<\/strong>|[^<])*?(?::|[?!]|\p{Ll}{3}\.)(?:<\/strong>)?) /u,
  /^<p[^>]*>(<strong>[^<]*[:.]<\/strong>) /,
];

/** Makes a note's opening words its heading. If they are too long for one, the heading only quotes their start. */
function splitHeading(html: string, body: string): Pick<Stop, "heading" | "wordsHtml"> {
  const splits = openings.flatMap((pattern) => {
    const [whole, opening = ""] = pattern.exec(html) ?? [];
    const heading = parsed(opening).textContent.trim().replace(/[:.]$/, "");
    if (whole === undefined || heading === "" || heading.length > headingLengthMax || /<(?:math|img)/.test(opening))
      return [];
    const rest = html.slice(whole.length).trim();
    return { heading, wordsHtml: whole.endsWith("</p>") ? rest : `<p>${upperFirst(rest)}` };
  });
  return splits[0] ?? { heading: ellipsise(plainLines(body)[0] ?? "A note", excerptLengthMax), wordsHtml: html };
}

function placesOf({ paper, reading }: OwnMaterial, note: Note, text: string): Pick<Stop, "spot" | "passageSpot"> {
  const { citation } = note;
  if (!paper || (citation && citation.reading !== reading)) return {};
  const spot = noteSpot(paper, citation, text);
  return { spot, passageSpot: isSummary(note) ? pageSpot(paper, 1) : (spot ?? citedPageSpot(paper, citation)) };
}

/** A note that is written with nothing selected quotes the first sentence in view, which may be about anything. */
const mayBeUnselected = (citation: Note["citation"]): boolean =>
  citation !== undefined &&
  !citation.area &&
  sentenceFrom(`${citation.quotation}\n`, 0)?.end === citation.quotation.length;

function noteStop(material: OwnMaterial, note: Note): Stop {
  const content = parsed(note.html ?? "");
  const run = linkedRun(content);
  // The stage plays the run, so its still would only repeat it.
  content.querySelector("figure.lab")?.remove();
  const html = [...content.children].map(({ outerHTML }) => outerHTML).join("");
  const { heading, wordsHtml } = splitHeading(unlinked(html), note.body);
  const label = isSummary(note) ? "Summary" : note.kind === "question" ? "A question" : "A note";
  const places = placesOf(material, note, note.body);
  const spot = mayBeUnselected(note.citation) && !places.spot?.figure ? undefined : places.spot;
  return { ...ownStop(noteStopId(note.id), label, heading), ...places, spot, wordsHtml, run };
}

function answerStop(
  material: OwnMaterial,
  note: Note,
  { question, answer, run: asked }: QuestionTurn,
  index: number,
): Stop {
  const { citation } = note;
  const isBlank = question === blankQuestion && citation !== undefined && !asked;
  const heading = isBlank ? `What does this mean? (${placeName(citation)})` : plainLines(question).join(" ");
  const reply = readSavedReply(answer?.text ?? "");
  const picture = pictureOf(reply, material.pictures);
  const places = placesOf(material, note, question);
  const figure = picture?.kind === "figure" && material.paper ? placeSpot(material.paper, picture.name) : undefined;
  const turns = turnsIn(note.body);
  const directed = splitRun(answer?.text ?? "").run;
  const fence = shownFence(turns, index);
  const { target, caption } = (fence && readFence(fence)) || {};
  const pictured = picture?.kind === "scene" ? runOfScene(picture.remark.scene) : undefined;
  return {
    ...ownStop(turnStopId(note.id, turns, index), "A question", heading),
    // The page that happened to be open says nothing of where a run belongs, so the run follows the paper's stops.
    passageSpot: target ? places.spot : places.passageSpot,
    spot: places.spot?.figure ? places.spot : (figure ?? places.spot),
    answer,
    run: target ? (directed ? runOf({ ...target, step: undefined }) : { ...runOf(target), waits: true }) : pictured,
    runCaption: caption,
    answerSteps: target && stepsCitedIn(reply),
    casts: target?.casts,
    rule: picture?.kind === "rule" ? { lab: picture.rule.lab, id: picture.rule.id, sentence: "" } : undefined,
  };
}

/** Returns a stop for each note, or for each question and answer in it, that `isWanted`. */
export function noteStops(
  material: OwnMaterial,
  notes: readonly Public<Note>[],
  isWanted: (id: string) => boolean,
): readonly Stop[] {
  const stops = notes.flatMap((note) => {
    const turns = turnsIn(note.body);
    if (!turns[0].answer) return isWanted(noteStopId(note.id)) ? noteStop(material, note) : [];
    return turns.flatMap((turn, at) =>
      isWanted(turnStopId(note.id, turns, at)) ? answerStop(material, note, turn, at) : [],
    );
  });
  return uniqueBy(stops, ({ id }) => id);
}

/** A protocol's run waits at its step until the presenter plays it. */
export function runStop(title: string, target: LabTarget, id = runStopId(target)): Stop {
  const isChart = studyIds.includes(target.lab);
  return {
    ...ownStop(id, isChart ? "A chart" : "A run", title),
    run: { ...runOf(target), ...(!isChart && { waits: true }) },
    casts: target.casts,
  };
}

export const pointLabel = "A point";

function pointStop(id: string, text: string): Stop {
  const [heading = "", ...lines] = text.split("\n").filter((line) => line.trim() !== "");
  const items = lines.map((line) => `<li>${escapeHtml(line.replace(/^\s*[-*] +/, ""))}</li>`).join("");
  return { ...ownStop(id, pointLabel, heading), wordsHtml: items && `<ul>${items}</ul>` };
}

/** Returns a stop for each point and run that a talk holds, unless it cannot be read. */
export const storedStops = (talk: Talk): readonly Stop[] =>
  Object.entries(talk).flatMap(([id, { run, title, text }]) => {
    if (text) return pointStop(id, text);
    const target = run && labTarget.safeParse(run).data;
    return target ? runStop(title || "A run", target, id) : [];
  });
