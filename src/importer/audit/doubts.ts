// Audits an import by comparing the page with the result. Every link, date, time and title on the page is either used
// as what it appears to be, or reported here.
import { addToGroup } from "../../base/maps";
import { hashText } from "../../reading/hash";
import type { GroupPage } from "../page";
import { type Audit, type Edit, entriesOf, type Subject } from "./context";
import { checkDates, checkShortYears, checkTimes, checkYear, checkUnusedDates } from "./dates";
import { chapterPattern, passagesOf, type Position } from "./passages";
import { checkPlausibility } from "./plausibility";
import { checkPresenters } from "./presenters";
import { checkReadings, checkSessions, checkStruckTitles } from "./readings";
import { checkRows } from "./rows";
import { findUnusedText } from "./text";

export interface Finding extends Position {
  /** The text in question. */
  readonly text: string;
  /** By the label of their button. */
  readonly fixes: ReadonlyMap<string, Edit>;
}

type ListedFinding = Finding & Pick<Subject, "list">;

export interface Doubt {
  readonly problem: string;
  readonly findings: Finding[];
}

export function doubtsOf(page: GroupPage): readonly Doubt[] {
  // A file that was refused has no lines.
  if (page.importReport.length === 0) return [];
  const doubts = new Map<string, ListedFinding[]>();
  // Includes the sessions whose doubts were ignored, so that ignoring one raises no other.
  const doubted = new Set<number | undefined>();
  const report: Audit["report"] = (problem, { line, session, list, group, aliases = [] }, text, offered = {}) => {
    doubted.add(session);
    const keyOf = (name: string, quote: string): string =>
      hashText(`${name}\n${quote}\n${page.importReport[line ?? -1]?.text}`);
    // A link stays ignored even if it has since been recognised as a paper.
    const keys = [problem, problem.replace(/^Papers/, "Links")].flatMap((name) =>
      [text, ...aliases].map((each) => keyOf(name, each)),
    );
    if (page.corrections.ignored?.some((each) => keys.includes(each))) return false;
    const fixes = new Map(Object.entries(offered).filter((fix): fix is [string, Edit] => Boolean(fix[1])));
    fixes.set("Ignore", (all) => ({ ...all, ignored: [...(all.ignored ?? []), keyOf(problem, text)] }));
    const name = group ? `Possible readings under “${group}”` : problem;
    addToGroup(doubts, name, { line, session, list, text, fixes });
    return true;
  };
  const entries = entriesOf(page);
  const bySession = new Map(entries.map((entry) => [entry.session, entry]));
  const audit = { page, entries, bySession, passages: passagesOf(page), report };
  const dateChecks = [checkYear, checkShortYears, checkUnusedDates, checkDates, checkTimes];
  for (const check of [
    ...dateChecks,
    checkSessions,
    checkStruckTitles,
    checkReadings,
    findUnusedText,
    checkPlausibility,
    checkPresenters,
  ])
    check(audit);
  checkRows(audit, ({ session }) => doubted.has(session));
  return [...doubts].map(([problem, findings]) => ({ problem, findings: withoutRepeats(problem, findings) }));
}

/** Merges findings that differ only in their numbers, such as each week's handout. Chapters and URLs stay apart. */
function withoutRepeats(problem: string, findings: readonly ListedFinding[]): Finding[] {
  const isExact = (text: string): boolean => /https?:/.test(text) || chapterPattern.test(text);
  // Dates are merged only if they share a line.
  const isDated = /^(?:Date|Deadline|Session)/.test(problem);
  const keyOf = ({ line, session, text }: Finding): string =>
    isDated ? [line, session, text].join() : isExact(text) ? text : text.replace(/\d+/g, "");
  const groups = new Map<string, ListedFinding[]>();
  for (const finding of findings) addToGroup(groups, finding.list ?? keyOf(finding), finding);
  return findings.flatMap((finding) => {
    const same = groups.get(finding.list ?? keyOf(finding)) ?? [];
    if (same.length < (finding.list ? 2 : 4) && !isDated) return finding;
    const more = `and ${same.length - 1} more ${finding.list ? `under “${finding.list}”` : "like it"}`;
    const text = isDated ? finding.text : `${finding.text} (${more})`;
    return same[0] === finding ? { ...finding, text, fixes: fixesFor(same) } : [];
  });
}

/** Returns one edit per label, which applies that fix to every finding that has it. */
export function fixesFor(findings: readonly Finding[]): ReadonlyMap<string, Edit> {
  const labels = findings.flatMap(({ fixes }) => [...fixes.keys()]).filter((label) => label !== "Ignore");
  const apply = (label: string, all: GroupPage["corrections"]): GroupPage["corrections"] =>
    findings.reduce((next, { fixes }) => fixes.get(label)?.(next) ?? next, all);
  return new Map([...labels, "Ignore"].map((label) => [label, (all) => apply(label, all)]));
}
