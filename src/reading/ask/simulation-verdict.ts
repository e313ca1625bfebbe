// Prepares a model's draft for its check, and turns the check's report into findings or into a finished simulation.
import { collapseWhitespace, ellipsise, formatCount, lettersAndDigits } from "#base/text";
import { draftSourceFindings } from "../guide-check/draft-sources";
import { anchorProblems } from "../guide-check/remark-anchors";
import { SourcePaper } from "../guide-check/source-paper";
import { departureLabels, isMinorDeparture, judgedDeparture, opinionIn } from "../model/departures";
import type {
  CheckedRule,
  DraftedLabFacts,
  DraftedLabFinding,
  DraftedLabJob,
  DraftedLabReport,
  VariedSearch,
} from "../model/drafted-lab-report";
import { inertLine, withoutInvisibles } from "../model/inert-text";
import type { LabRegistry, Reading } from "../model/session";
import { parseRemarks } from "../remarks/parse-remarks";
import { commentaryReading } from "../remarks/remark";
import type { Departure, DraftedSimulation, OpenQuestion, SimulationSubject } from "./simulation-draft";
import { type DraftedRemark, readSimulatedRemark, remarkMarkdown } from "./simulation-remarks";
import type { DraftedParts } from "./simulation-reply";

export interface Verdict {
  readonly findings: readonly string[];
  readonly cosmetic: readonly string[];
  /** Set if there are no findings. `numbers` has the number of each scene's remark. */
  readonly passed?: {
    readonly simulation: DraftedSimulation;
    readonly facts: DraftedLabFacts;
    readonly numbers: readonly number[];
  };
}

const fieldLengthMax = 160;
const departureLengthMax = 500;
const findingLengthMax = 4000;
/** More would bury the first, from which the others often follow. */
const findingsMax = 12;
const remarksMin = 2;

/** Returns a model's words as one line of plain text. */
export const plainLine = (text: string, lengthMax: number): string =>
  ellipsise(collapseWhitespace(withoutInvisibles(text)), lengthMax);

/** Returns undefined if the simplification lacks its label, or gives no opinion on safety. */
function departureOf(simplification: string, searches: readonly VariedSearch[]): Departure | undefined {
  const text = collapseWhitespace(withoutInvisibles(simplification));
  const kind = (["left out", "silent", "differs"] as const).find((each) => text.startsWith(departureLabels[each]));
  if (!kind || !opinionIn(text) || text.length > departureLengthMax) return undefined;
  return { kind, text: judgedDeparture(text, searches) };
}

const caveatOf = ({ kind, text }: Departure): string =>
  `**${departureLabels[kind]}** ${inertLine(text.slice(departureLabels[kind].length))}`;

const questionOf = ({ id, title, counterexample }: CheckedRule): OpenQuestion => ({
  rule: id,
  question: `As the model reads this paper, its protocol can fail, so the simulation adds a rule: “${plainLine(title, fieldLengthMax)}”. Does the paper prevent the failing run in some way that the simulation misses?`,
  run: counterexample,
});

/** Returns the job that runs a draft, and a function that judges the draft from that job's report. */
export function prepareCheck(
  subject: SimulationSubject,
  parts: DraftedParts,
): { readonly job: DraftedLabJob; readonly judge: (report: DraftedLabReport) => Verdict } {
  const { lab, title } = subject;
  const all = Object.entries(parts.remarks).map(([number, text]) => readSimulatedRemark(Number(number), text, subject));
  const remarks = all.toSorted((one, other) => (one.span?.start ?? 0) - (other.span?.start ?? 0));
  const written = remarks.map(({ blocks }) => `${remarkMarkdown(blocks)}\n\n`);
  const source = written.join("");
  const registry: LabRegistry = {
    ids: [lab],
    lab: (id) => (id === lab ? { title, scenarios: [], partial: true } : undefined),
  };
  const reading: Reading = { id: commentaryReading, title, role: "primary", kind: "paper", authors: [], line: 0 };
  const parsed = parseRemarks(source, reading, { groups: [], registry, home: () => undefined });
  const remarkAt = (line: number): DraftedRemark | undefined =>
    remarks.findLast((_, at) => written.slice(0, at).join("").split("\n").length - 1 <= line);
  const numbers = parsed.remarks.map(({ id }) => remarkAt(parsed.lines.get(id)?.cue ?? 0)?.number ?? 0);

  const judge = ({ findings: inRuns, facts }: DraftedLabReport): Verdict => {
    const paper = new SourcePaper(subject);
    const about = (number: number | undefined, message: string): string =>
      number === undefined ? message : `Remark ${number}: ${message}`;
    const found: readonly DraftedLabFinding[] = [
      ...inRuns,
      ...(facts ? draftSourceFindings(lab, facts, { ...parsed, source }, paper) : []),
    ];
    const messagesOf = (some: readonly DraftedLabFinding[]): readonly string[] =>
      some.map(({ scene, message }) => about(scene === undefined ? undefined : numbers[scene], message));
    const inText = [...parsed.problems, ...anchorProblems(parsed, reading, paper)].map(({ line, message }) =>
      about(
        remarkAt(line)?.number,
        message.replace(
          /the one on line (\d+)/,
          (_, other: string) => `that of remark ${remarkAt(Number(other) - 1)?.number}`,
        ),
      ),
    );
    const findings = [
      ...messagesOf(found.filter(({ isCosmetic }) => !isCosmetic)),
      ...all.flatMap(({ number, findings: own }) => own.map((message) => about(number, message))),
      ...inText,
      ...formFindings(parts, facts),
    ];
    const shortened = (messages: readonly string[]): readonly string[] =>
      messages.slice(0, findingsMax).map((message) => plainLine(message, findingLengthMax));
    return {
      findings: shortened(findings),
      cosmetic: shortened(messagesOf(found.filter(({ isCosmetic }) => isCosmetic))),
      ...(facts &&
        findings.length === 0 && { passed: { simulation: finished(parts, remarks, facts), facts, numbers } }),
    };
  };
  return { job: { lab, source: parts.source, scenes: parsed.remarks.map(({ scene }) => scene) }, judge };
}

function formFindings(
  { scope, omissions, source, remarks }: DraftedParts,
  facts: DraftedLabFacts | undefined,
): readonly string[] {
  const count = Object.keys(remarks).length;
  const { simplifications = [], rules = [] } = facts ?? {};
  // The switches in the PDF come from the literals in the definition, without running it.
  const literals = lettersAndDigits(source.slice(source.indexOf("export default")));
  const isComputed = rules.some(({ mark }) => mark && !literals.includes(lettersAndDigits(`phrase: ${mark.phrase}`)));
  const unlabelled = simplifications.flatMap((each, at) => (departureOf(each, []) ? [] : at + 1));
  return [
    count < remarksMin && `The draft has ${formatCount(count, "remark")}. Write three to five.`,
    (scope === "" || omissions === "") && "The lines Scope and Omissions are both needed.",
    facts && simplifications.length === 0 && "List the departures from the paper in “simplifications”.",
    isComputed && "Write “rules”, with each “inPaper”, as literals inside protocol({ … }).",
    ...unlabelled.map(
      (position) =>
        `Simplification ${position} must start with one of the three labels, end with one of the three sentences on safety, and have at most ${departureLengthMax} characters.`,
    ),
    ...rules.map(
      ({ id, isAdded, mark }) =>
        isAdded &&
        !mark &&
        `The added rule “${id}” needs an “inPaper” with fit: "opposite", or the reader cannot see its run.`,
    ),
  ].filter((finding) => typeof finding === "string");
}

/** Returns a noun phrase that can follow a verb. */
const phraseOf = (field: string): string => plainLine(field.replaceAll(/[`*]|\.$/g, ""), fieldLengthMax);

function finished(parts: DraftedParts, remarks: readonly DraftedRemark[], facts: DraftedLabFacts): DraftedSimulation {
  const { promise, states, injected, assumed, variations, rules } = facts;
  const departures = facts.simplifications.flatMap((each) => departureOf(each, variations) ?? []);
  const questions = rules.filter(({ isAdded }) => isAdded).map(questionOf);
  // The first remark admits any departure that matters and that no remark claims.
  const unclaimed = departures.filter(
    ({ kind, text }, at) =>
      (kind === "differs" || !isMinorDeparture(text)) && !remarks.some((remark) => remark.departures.includes(at + 1)),
  );
  return {
    source: parts.source,
    title: plainLine(facts.title, fieldLengthMax),
    scope: phraseOf(parts.scope),
    omissions: phraseOf(parts.omissions),
    departures,
    remarks: remarks.flatMap(({ number, span, heading, rule, ...remark }, index) => {
      const admitted = departures.filter(
        (each, at) => remark.departures.includes(at + 1) || (index === 0 && unclaimed.includes(each)),
      );
      const asked = questions
        .filter((each) => each.rule === rule)
        .map(({ question }) => `**An open question:** ${inertLine(question)}`);
      const blocks = { ...remark.blocks, caveats: [...admitted.map(caveatOf), ...asked] };
      return span ? { number, span, heading, rule, blocks, markdown: remarkMarkdown(blocks) } : [];
    }),
    checked: { promise: plainLine(promise, fieldLengthMax), states, injected, assumed, variations, rules },
    questions,
  };
}
