// Checks a guide against its papers. The editor, the terminal and the MCP server all report this result, after the
// problems that the parser finds in any session.
import { formatCount, joinList } from "#base/text";
import { resolvePaper } from "../papers/identity/resolve-paper";
import { isPrivateReading } from "../publishing/privacy";
import type { OwnRemarks } from "../remarks/remarks-problems";
import { normalisedSource } from "../markdown/yaml/front-matter";
import { type FileProblem, Problems, type TextRange } from "../model/problem";
import type { LabRegistry, Session } from "../model/session";
import { checkPassage, type Claim } from "./claims";
import { findFields, findPassages, findPlanEntries } from "./guide-prose";
import { otherReadingOf } from "./other-reading";
import { checkPictures, type Drawings } from "./picture-claims";
import { checkPlan } from "./plan-coverage";
import { anchorProblems } from "./remark-anchors";
import { rulePhraseProblems } from "./rule-phrases";
import type { SourcePaper } from "./source-paper";
import type { Span } from "../papers/quotations/quotations";
import { checkYears } from "./years";

export interface GuideCheck {
  readonly problems: readonly FileProblem[];
  /** Says what was compared, and what was not. */
  readonly scope: string;
}

const claimKinds: readonly Claim["kind"][] = ["reference", "quotation", "number", "year", "plan step"];

/** `given` holds the readings whose text is at hand, by id. */
export function checkGuide(
  file: string,
  session: Session,
  given: ReadonlyMap<string, SourcePaper>,
  registry: LabRegistry,
  drawings: Drawings = new Map(),
  remarks: readonly OwnRemarks[] = [],
): GuideCheck & { readonly compared: readonly string[] } {
  const source = normalisedSource(file, new Problems());
  const fields = findFields(source, session);
  const problems = new Problems();
  const papers = withoutOtherReadings(given, session, problems);
  const passages = findPassages(source, fields, session);
  const claims = passages.flatMap((passage) =>
    checkPassage(passage, papers).map((claim) => ({
      ...claim,
      start: passage.start + claim.start,
      end: passage.start + claim.end,
    })),
  );
  claims.push(...checkPictures(source, passages, drawings, papers));
  for (const reading of session.readings) {
    const paper = papers.get(reading.id);
    if (!paper) continue;
    const own = fields.filter((field) => field.reading === reading.id);
    const { steps, omitted } = checkPlan(findPlanEntries(own), paper);
    claims.push(...steps, ...checkYears(own, paper));
    // A known paper may borrow its plan from a built-in guide.
    if (reading.role === "related" || omitted.length === 0 || (!reading.plan && resolvePaper(reading).known)) continue;
    const names = joinList(omitted.map(({ name }) => name));
    problems.warn({ line: reading.line }, `The plan leaves out ${names}. Add "read", "skim" or "skip" steps.`);
  }
  for (const { problem, ...span } of claims)
    if (problem) problems[problem.severity === "error" ? "error" : "warn"](rangeOf(span, source), problem.message);
  for (const { href, severity, message } of rulePhraseProblems(session, papers, registry)) {
    const start = Math.max(source.indexOf(href), 0);
    problems[severity === "error" ? "error" : "warn"](rangeOf({ start, end: start }, source), message);
  }
  const inRemarks = remarks.flatMap((own) => {
    const paper = papers.get(own.reading.id);
    return paper ? anchorProblems(own, own.reading, paper).map((each) => ({ ...each, file: own.file })) : [];
  });
  const remarkCount = remarks.flatMap((own) => (papers.has(own.reading.id) ? own.remarks : [])).length;
  return {
    problems: [...problems.all(), ...inRemarks],
    scope: describeScope(claims, remarkCount, session, papers),
    compared: [...papers.keys()],
  };
}

/** Checking against another edition would report nearly every citation, so the mix-up is reported once instead. */
function withoutOtherReadings(
  given: ReadonlyMap<string, SourcePaper>,
  session: Session,
  problems: Problems,
): ReadonlyMap<string, SourcePaper> {
  const papers = new Map(given);
  for (const reading of session.readings) {
    const paper = given.get(reading.id);
    const other = paper && otherReadingOf(paper, reading, session.readings);
    if (!other) continue;
    papers.delete(reading.id);
    // A shared paper is offered to every edition that the session lists.
    if (reading.role === "related") continue;
    const name = isPrivateReading(session, other.id) ? "another reading" : `the reading “${other.id}”`;
    problems.error({ line: reading.line }, `This PDF is ${name}, so “${reading.id}” was not compared with it.`);
  }
  return papers;
}

/** Returns the whole report in one paragraph. `problems` includes the parser's. */
export function summariseCheck({ problems, scope }: GuideCheck): string {
  const errors = problems.filter(({ severity }) => severity === "error").length;
  const counts = `${formatCount(errors, "error")}, ${formatCount(problems.length - errors, "warning")}.`;
  return `${counts} ${scope} This check does not prove the explanations right, and cannot notice a reversed claim.`;
}

function describeScope(
  claims: readonly Claim[],
  remarkCount: number,
  session: Session,
  papers: ReadonlyMap<string, SourcePaper>,
): string {
  if (papers.size === 0) return "Nothing was compared with a paper.";
  const counts = claimKinds.map((kind) => formatCount(claims.filter((claim) => claim.kind === kind).length, kind));
  if (remarkCount > 0) counts.push(formatCount(remarkCount, "remark"));
  const unchecked = session.readings
    .filter(({ id, kind }) => kind === "paper" && !papers.has(id))
    .map(({ id }) => (isPrivateReading(session, id) ? "a private reading" : id));
  return `Looked up ${joinList(counts)}.${unchecked.length > 0 ? ` Not compared with ${joinList(unchecked, "or")}.` : ""}`;
}

/** Returns the part of a span that is on its first line. */
function rangeOf({ start, end }: Span, source: string): TextRange {
  const before = source.slice(0, start).split("\n");
  const from = before.at(-1)?.length ?? 0;
  return { line: before.length - 1, from, to: from + source.slice(start, end).search(/\n|$/) };
}
