// Removes the private parts of a remarks file. A remark is withheld whole, because its blocks make no sense apart:
// without its cue, its text would be shown under the previous remark.
import { lettersAndDigits } from "#base/text";
import { splitIntoLines } from "#reading/markdown/block-model";
import { parseMarkdown } from "#reading/render/markdown";
import { lineOffsets, type Span } from "#reading/markdown/spans";
import { withLineFeeds } from "#reading/lossless";
import { remarksSections, stepNamedBy } from "#reading/remarks/remark-blocks";
import { lineOf } from "#reading/scenes/find-scenes";
import { maxSourceLength } from "#reading/markdown/yaml/front-matter";
import type { PlanStep, Reading, Session } from "#reading/model/session";
import { spansOutside, withoutComments } from "./comments";
import { hasPrivateTag, withoutPrivateTags } from "#reading/publishing/privacy";
import { withoutPrivateParts } from "./private-fields";
import { isPrivateFile } from "./private-files";
import { type AlsoWithheld, type Rules, withheldLines, withheldSpans } from "./private-text";

/** Tells whether a heading names a private step. An empty one names the first. Undefined if no step is private. */
export type HiddenStepTest = ((heading: string) => boolean) | undefined;

/** `shown` is the public version of one of the session's readings. */
export function hiddenStepsOf(shown: Reading, { readings }: Session): HiddenStepTest {
  const { plan = [] } = readings.find(({ id }) => id === shown.id) ?? {};
  const { plan: publicPlan = [] } = shown;
  if (plan.length === publicPlan.length) return undefined;
  // A heading that names no step may have been meant for a private one, as may one that names two alike.
  return (heading) => {
    const step = plan[heading === "" ? 0 : stepNamedBy(heading, plan)];
    return !step || countNamesakes(step, publicPlan) < countNamesakes(step, plan);
  };
}

const nameOf = ({ number = "", title = "" }: PlanStep): string =>
  `${number} ${lettersAndDigits(withoutComments(title))}`;

const countNamesakes = (step: PlanStep, plan: readonly PlanStep[]): number =>
  plan.filter((each) => nameOf(each) === nameOf(step)).length;

/** Returns a text that has nothing private unchanged. One that is too long to be read whole is withheld. */
export function publicRemarksText(source: string, isHiddenStep?: HiddenStepTest, also: AlsoWithheld = {}): string {
  if (source.length > maxSourceLength || isPrivateFile(source)) return "";
  if (!isHiddenStep && withoutPrivateParts(source, also) === source) return source;
  const text = withLineFeeds(source).replace(/^\uFEFF/, "");
  const rules = { ...also, isRemarks: true };
  // The filter's own spans go at the same time, because a remark may hold the mark that opens one of them.
  const removed = [...withheldSpans(text, rules), ...privateRemarkSpans(text, isHiddenStep, rules)];
  const rest = spansOutside(
    text,
    removed.toSorted((one, other) => one.from - other.from),
  );
  return withoutPrivateParts(rest.map(({ from, to }) => text.slice(from, to)).join(""), also);
}

/** A tag anywhere before the next cue or heading withholds a remark, as does the loss of any of its blocks. */
function privateRemarkSpans(text: string, isHiddenStep: HiddenStepTest, rules: Rules): readonly Span[] {
  const lines = splitIntoLines(text);
  const offsets = lineOffsets(lines);
  const whole = withheldLines(text, rules);
  const registry = { lab: () => undefined, ids: [] };
  const sections = remarksSections(
    parseMarkdown(withoutPrivateTags(text), { groups: [], registry, home: () => undefined }).tokens,
  );
  const spanOf = (start: number, end: number): Span => ({ from: offsets[start] ?? 0, to: offsets[end] ?? text.length });
  return sections.flatMap(({ title, line, remarks }, at) => {
    const sectionEnd = sections[at + 1]?.line ?? lines.length;
    // A section without a title stays with the step above it. The top of the file may hold the cast, which is kept.
    const isHidden = isHiddenStep?.(sections.slice(0, at + 1).findLast((each) => each.title !== "")?.title ?? "");
    if (isHidden && title !== "") return spanOf(line, sectionEnd);
    return remarks.flatMap(({ cue, rest }, index) => {
      const next = remarks[index + 1];
      const end = next ? lineOf(next.cue) : sectionEnd;
      const isTagged = lines.slice(lineOf(cue), end).some(hasPrivateTag);
      return isHidden || isTagged || [cue, ...rest].some((block) => whole.has(lineOf(block)))
        ? spanOf(lineOf(cue), end)
        : [];
    });
  });
}
