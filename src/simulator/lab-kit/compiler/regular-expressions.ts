// A regular expression cannot be interrupted, so one that risks catastrophic backtracking is rejected.

const literalPattern = String.raw`\\[^\w]|[^\\[\]().*+?|{}^$]`;
const atomPattern = String.raw`\\[dDwWsS]|\[(?:\\.|[^\]\\])*\]|${literalPattern}`;
/** A group of one delimiter and one repeated atom, in either order: `(\.\d+)` or `(\w+,)`. */
const delimitedGroup = new RegExp(
  String.raw`(?<!\\)\((?:\?:)?(?:(${literalPattern})(${atomPattern})[+*]|(${atomPattern})[+*](${literalPattern}))\)`,
  "g",
);

/** Such a group is unambiguous if its atom cannot match its delimiter, so it counts as a single character. */
const withoutDelimitedGroups = (expression: string): string =>
  expression.replaceAll(delimitedGroup, (group: string, ...parts: readonly (string | undefined)[]) => {
    const delimiter = parts[0] ?? parts[3] ?? "";
    const repeated = parts[1] ?? parts[2] ?? "";
    return new RegExp(repeated, "i").test(delimiter.slice(-1)) ? group : "x";
  });

/** Detects a repeated group that can match the same text in several ways, such as `(a+)+` or `(a|ab)*`. */
export function mayBacktrackExponentially(expression: string): boolean {
  // An escape and a character class each match one character.
  let rest = withoutDelimitedGroups(expression).replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, "x");
  for (;;) {
    const [group, inside = "", repeated] = /\((?:\?(?:<?[=!]|:|<\w+>))?([^()]*)\)([*+{])?/.exec(rest) ?? [];
    if (group === undefined) break;
    const isAmbiguous = /[*+?|{]/.test(inside);
    if (repeated !== undefined && isAmbiguous) return true;
    rest = rest.replace(group, () => (isAmbiguous ? "x*" : "x") + (repeated ?? ""));
  }
  return (rest.match(/[*+]|\{\d+,/g) ?? []).length > repetitionsMax;
}

/** A sequence of n repetitions can take time proportional to the nth power of the input length. */
const repetitionsMax = 4;
