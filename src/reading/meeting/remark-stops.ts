// Turns a paper's remarks into stops. The room sees the question beside its passage, then the answer beside its
// picture, and then what each of its switches breaks.
import { draftedLabel } from "../model/drafted";
import { type QuestionRun, runOfScene } from "../model/scene";
import { remarkStopId } from "../path/talk";
import { locateRemarks } from "../remarks/locate-remarks";
import { movesPicture, quotationOf, type Remark } from "../remarks/remark";
import { splitWords } from "../words";
import { type AgendaQuestion, unlinked } from "./agenda";
import { placeSpot, type ReadPaper, type Spot, spanSpot } from "./spots";

interface RemarkStop extends Readonly<Record<"id" | "text" | "label" | "heading", string>> {
  readonly kind: "guide";
  readonly question: AgendaQuestion;
  readonly spot: Spot | undefined;
  readonly passageSpot: Spot | undefined;
  readonly run: QuestionRun | undefined;
  readonly remark: Remark;
  readonly isPersonal?: true;
}

interface RemarkMaterial {
  readonly reading: string;
  readonly paper: ReadPaper | undefined;
  readonly hasPersonalRemarks?: boolean;
}

/** A drafted remark often has no picture but its worked example. */
function exampleHtml(remark: Remark): string {
  const steps = remark.isDrafted && !movesPicture(remark) ? remark.walkthrough : [];
  return steps.length === 0 ? "" : `<ol>${steps.map(({ html }) => `<li>${unlinked(html)}</li>`).join("")}</ol>`;
}

/** Returns a stop for each public remark, in the order written. */
export function remarkStops(
  remarks: readonly Remark[],
  { reading, paper, hasPersonalRemarks }: RemarkMaterial,
): readonly RemarkStop[] {
  const shown = remarks.filter(({ isPrivate }) => !isPrivate);
  const located = paper ? locateRemarks({ remarks: shown }, paper.passages) : [];
  return shown.map((remark) => {
    const { scene, paragraphs, fragments } = remark;
    const span = located.find((each) => each.remark === remark)?.span;
    const figure = paper && scene.cue.kind === "paper" ? placeSpot(paper, scene.cue.name) : undefined;
    const passageSpot = paper && span && spanSpot(paper, span);
    const spot = figure ?? passageSpot;
    const question = {
      id: remarkStopId(reading, remark.id),
      text: scene.headline,
      answerHtml: paragraphs.map((html) => `<p>${unlinked(html)}</p>`).join("") + exampleHtml(remark),
      passage: spot ? undefined : quotationOf(fragments),
      ...(remark.isDrafted && { isDrafted: remark.isDrafted }),
    };
    const { id, text } = question;
    const label = scene.switches.length > 0 ? "A rule to break" : "A hard passage";
    return {
      id,
      text,
      kind: "guide",
      label,
      heading: text,
      question,
      spot,
      passageSpot,
      run: runOfScene(scene),
      remark,
      ...(hasPersonalRemarks && { isPersonal: true, text: `${text} (${draftedLabel.toLowerCase()})` }),
    };
  });
}

/** Words that say nothing about a question's subject. Those of up to three letters are ignored anyway. */
const fillers = new Set("what when where which does would should could must that this with from have paper".split(" "));

/** Returns the pairs of adjacent words that name a subject, such as "deleted item". */
function termsOf(text: string): readonly string[] {
  const words = splitWords(text).map((word) => (word.length > 3 && !fillers.has(word) ? word : undefined));
  return words.flatMap((word, at) => (word && words[at + 1] ? `${word} ${words[at + 1]}` : []));
}

/** Whether a remark seems to ask what one of the questions asks. One with a switch has more to show in any case. */
export function repeatsQuestion({ scene }: Remark, questions: readonly { readonly text: string }[]): boolean {
  const terms = termsOf(scene.headline);
  return (
    scene.switches.length === 0 && questions.some(({ text }) => termsOf(text).some((term) => terms.includes(term)))
  );
}

/**
 * A switch gives the room the most to do, followed by a picture. A walkthrough marks a hard passage. A drafted remark's
 * picture is usually just a figure of the paper, so its run counts for more.
 */
const rankOf = ({ scene: { switches, cue }, walkthrough, isDrafted }: Remark): number =>
  4 * Number(switches.length > 0) +
  2 * Number(cue.kind !== "title") +
  2 * Number(isDrafted === true && cue.kind === "run") +
  Number(walkthrough.length > 0);

/** Returns the `count` best public remarks, in order. Among equals, it prefers the first of each section. */
export function bestRemarks(all: readonly Remark[], count: number): readonly Remark[] {
  const remarks = all.filter(({ isPrivate, isUntitled }) => !isPrivate && !isUntitled);
  const scoreOf = (remark: Remark): number => {
    const first = remarks.find((other) => other.step === remark.step && rankOf(other) >= rankOf(remark));
    return 2 * rankOf(remark) + Number(first === remark);
  };
  const best = remarks.toSorted((one, other) => scoreOf(other) - scoreOf(one)).slice(0, count);
  return remarks.filter((remark) => best.includes(remark));
}
