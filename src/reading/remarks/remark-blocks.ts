// Divides a parsed remarks file into sections and remarks, and matches its headings with the steps of a plan.
import type { Token } from "markdown-it";
import { lettersAndDigits } from "#base/text";
import { splitSections } from "../markdown/text-sections";
import { withoutPrivateTags } from "../publishing/privacy";
import { type Block, blocksOf, hrefOf, quotedLinkOf } from "../scenes/find-scenes";
import { parseCue } from "../scenes/scene-syntax";
import { parseSectionName } from "../session/parse-plan";
import type { PlanStep } from "../model/session";

export interface RemarkBlocks {
  readonly cue: Block;
  readonly link: Token;
  /** The blocks up to the next cue or section. */
  readonly rest: readonly Block[];
}

export interface RemarksSection {
  /** Empty for the text above the first heading. */
  readonly title: string;
  readonly line: number;
  /** The blocks between the heading and the first cue. */
  readonly lead: readonly Block[];
  readonly remarks: readonly RemarkBlocks[];
}

export function remarksSections(tokens: readonly Token[]): readonly RemarksSection[] {
  return splitSections(tokens).map((section) => {
    const blocks = blocksOf({ ...section, heading: [] });
    const cues = blocks.flatMap((cue, at) => {
      const link = quotedLinkOf(cue);
      return link && parseCue(hrefOf(link)) ? { cue, link, at } : [];
    });
    return {
      title: section.title,
      line: section.heading[0]?.map?.[0] ?? 0,
      lead: blocks.slice(0, cues[0]?.at),
      remarks: cues.map(({ cue, link, at }, index) => ({ cue, link, rest: blocks.slice(at + 1, cues[index + 1]?.at) })),
    };
  });
}

/** Returns the first line after a remark, from 0. */
export const endOf = ({ cue, rest }: RemarkBlocks): number => (rest.at(-1) ?? cue)[0].map?.[1] ?? 0;

/** Returns the index of the step that a heading names, or -1. A number decides, if both have one. */
export function stepNamedBy(heading: string, plan: readonly PlanStep[]): number {
  const { number, title } = parseSectionName(heading);
  const hasTitle = (step: PlanStep): boolean =>
    title !== undefined && lettersAndDigits(withoutPrivateTags(step.title ?? "")) === lettersAndDigits(title);
  const candidates = plan.filter((step) => (number && step.number ? number === step.number : hasTitle(step)));
  const step = candidates.find(hasTitle) ?? candidates[0];
  return step ? plan.indexOf(step) : -1;
}
