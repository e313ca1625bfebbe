// Puts a season's files through the gate, and says what may stand for a file that does not pass.
import { findFrontMatter } from "../markdown/front-matter";
import type { FileDoubt } from "../model/doubt";
import { findDoubts, type GateRules } from "../publishing/gate";
import type { SessionFile } from "../session/session-file";

export const doubtsIn = ({ fileName: file, source }: SessionFile, rules: GateRules): readonly FileDoubt[] =>
  findDoubts(source, rules).map((doubt) => ({ ...doubt, file }));

/** The fields that say what is read, when, where and by whom. */
const factField =
  /^(?:id|uid|number|title|short|group|meeting|date|movedFrom|when|minutes|where|call|presenter|cancelled|closing|deleted|readings|paper|labs|picture|book|zones|daysOff|from|to|site|ask|audience|publish):/;

/** Returns a file without any of its prose: only its facts, and of those only the fields that have no doubt. */
export function factsOf({ fileName, source }: SessionFile, doubts: readonly FileDoubt[]): string {
  const { opening = "", yaml = "", closing = "" } = findFrontMatter(source) ?? {};
  const doubted = doubts.flatMap(({ file, line }) => (file === fileName ? line : []));
  let end = opening.split("\n").length - 1;
  const fields = yaml.split(/^(?=[^\s#-])/m).map((text) => {
    const start = end;
    end += text.split("\n").length - 1;
    return { text, isDoubted: doubted.some((line) => start <= line && line < end) };
  });
  // A tag on a line of its own may be about the field below it.
  const isKept = ({ text, isDoubted }: (typeof fields)[number], at: number): boolean =>
    factField.test(text) && !isDoubted && !(fields[at - 1]?.isDoubted && /^\s*#/m.test(fields[at - 1]?.text ?? ""));
  const kept = fields.filter(isKept).map(({ text }) => text);
  return opening + kept.join("") + closing;
}
