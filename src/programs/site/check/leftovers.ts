// Finds the public lines that belong to text which has been moved, such as the follow-up to a private question, or a
// footnote that only a private paragraph cites.
import { lettersAndDigits } from "#base/text";
import { safeDecodeUri } from "#reading/model/anchor";
import type { PlanStep } from "#reading/model/session";
import { withoutComments } from "#reading/publishing/comments";
import { publicComment } from "#reading/publishing/gate";
import { withoutPrivateTags } from "#reading/publishing/privacy";
import { stepNamedBy } from "#reading/remarks/remark-blocks";
import { isCue } from "./reach";

const captures = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map(([, id = ""]) => id);

/** Returns what `pattern` captures in `moved` but not in `shown`. A header of moved text only quotes public lines. */
function hiddenIds(moved: string, shown: string, pattern: RegExp): ReadonlySet<string> {
  const shownIds = new Set(moved === "" ? [] : captures(shown, pattern));
  return new Set(captures(moved.replace(/^<!-- moved \{.*/gm, ""), pattern).filter((id) => !shownIds.has(id)));
}

const mentions = (line: string, pattern: RegExp, ids: ReadonlySet<string>): boolean =>
  ids.size > 0 && captures(line, pattern).some((id) => ids.has(id));

const pointReference = /(?:^[\s>]*:{3,}.*\sunder=|^\s*<!--\s*point:\s*)([\w.-]+?)(?=\s|-->|$)/g;
/** Captures the id of a reading, or of a question's group. */
const entryReference = /^(?:\s*<!--\s*reading:|[\s-]*reading:|[\s>]*:{3,}\s*point\s+[\w-]+\.(?=[\w-]+\.))\s*([\w-]+)/g;

interface HiddenPoints {
  readonly ids: ReadonlySet<string>;
  /** The letters of each question's first line. */
  readonly questions: readonly string[];
}

/** Returns a season's private questions. */
export const hiddenPointsIn = (moved: string): HiddenPoints => ({
  ids: hiddenIds(moved, "", /^[\s>]*:{3,}\s*point\s+([\w.-]+)/gm),
  questions: [...hiddenIds(moved, "", /^[\s>]*:{3,}\s*point\s.*\s+(\S.*)/gm)]
    .map((question) => lettersAndDigits(withoutPrivateTags(question)))
    .filter(Boolean),
});

/** Minutes that are written by hand repeat their question on a line of its own, or have its id in a title. */
function isTitleOf(line: string, { ids, questions }: HiddenPoints): boolean {
  const title = /^(?:#+ |\*\*|<!--|\d+[.)] )?(?:Q(?:uestion)? ?\d+\W+)?(.*)/.exec(line)?.[1] ?? "";
  const words = [title, title.replace(/\(.*\)\s*$/, "")].map(lettersAndDigits);
  return (
    questions.some((each) => words.includes(each)) ||
    (/^(?:#|\*\*|<!--)/.test(line) && mentions(title, /([\w-]+(?:\.[\w-]+)+)/g, ids))
  );
}

/** Returns 0-based lines of `text`, from which `moved` was taken. */
export function leftoverLines(text: string, moved: string, points: HiddenPoints): readonly number[] {
  const entries = hiddenIds(moved, text, /(?:^[ \t-]+|[{,]\s*)id:\s*["']?([\w-]+)/gm);
  const labels = hiddenIds(moved.toLowerCase(), text.toLowerCase(), /\[([^[\]]+)\](?!:)/g);
  const isLeftover = (line: string): boolean =>
    mentions(line, pointReference, points.ids) ||
    (points.ids.size > 0 && !line.includes(publicComment) && isTitleOf(line, points)) ||
    mentions(line, entryReference, entries) ||
    mentions(line.toLowerCase(), /^\s*\[([^[\]]+)\]:/g, labels);
  return text.split("\n").flatMap((line, at) => (isLeftover(line) ? at : []));
}

const nameOf = ({ number = "", title = "" }: PlanStep): string =>
  `${number} ${lettersAndDigits(withoutComments(title))}`;

/** Returns the headings and cues, in a file of remarks, of the steps that are in `plan` but not in `publicPlan`. */
export function linesOnPrivateSteps(
  remarks: string,
  plan: readonly PlanStep[],
  publicPlan: readonly PlanStep[],
): readonly number[] {
  if (plan.length === publicPlan.length) return [];
  const count = (step: PlanStep, steps: readonly PlanStep[]): number =>
    steps.filter((each) => nameOf(each) === nameOf(step)).length;
  let step = plan[0];
  return remarks.split("\n").flatMap((line, at) => {
    const title = /^## +(\S.*)/.exec(line)?.[1];
    if (title !== undefined) step = plan[stepNamedBy(title, plan)];
    // A heading that names no step may have been meant for a private one, as may one that names two alike.
    const isPrivate = !step || count(step, publicPlan) < count(step, plan);
    return isPrivate && (title !== undefined || isCue(line)) ? at : [];
  });
}

/** Captures the anchor of a link to a page or a session. */
const anchor = /(?:(?:\.md|\.html|session:[\w-]+|\]\(|\]:\s*|href=["']|\[\[[^\]#]*)#|&at=)([^\s)\]"'|>]+)/gi;
const word = /(\p{L}{2,})/gu;

/** Returns a test for the lines with a link whose anchor spells out a word that only private text has. */
export function privateAnchorTest(moved: string, shown: string): (line: string) => boolean {
  const prose = `section minutes text ${shown.replace(/^.*(?:[^\s#] ?#|&at=).*/gm, "")}`;
  const hidden = hiddenIds(moved.toLowerCase(), prose.toLowerCase(), word);
  return (line) =>
    captures(line, anchor).some((each) => mentions(safeDecodeUri(safeDecodeUri(each)).toLowerCase(), word, hidden));
}
