// Compares a guide's cast with the names that its runs show.
import { wordReplacer } from "../../lab-kit/word-replacer";
import type { Problem } from "../../reading/session/problem";
import type { Session } from "../../reading/session/session";
import { tintHues } from "../../views/draw/colours";
import { error, type Fault, type Proof, warning } from "./proof";
import { type Subject, visibleText } from "./subjects";
import { labelsIn } from "./transcript";

type Row = Subject & Proof;

const mentions = (text: string, name: string): boolean => wordReplacer({ [name]: "\0" })(text).includes("\0");

const shownIn = ({ panels, notes, nodes = [] }: Row): string =>
  [...panels.flatMap(({ marks, lines }) => [...lines, ...labelsIn(marks)]), ...notes, ...nodes].join("\n");

const isStaged = ({ kind }: Row): boolean => kind === "scene" || kind === "switch";

/** `rows` must cover the whole guide. */
export function castProblems({ casts, body, bodyLine }: Session, rows: readonly Row[]): readonly Problem[] {
  const { colours = {}, pictures: _, ...names } = casts;
  const lines = body.split("\n");
  const onLineOf = (key: string, faults: readonly Fault[]): readonly Problem[] => {
    const line = bodyLine + lines.findIndex((text) => text.trimStart().startsWith(`${key}:`));
    return faults.map((fault) => ({ ...fault, line }));
  };
  const runsOf = (lab: string): readonly Row[] => rows.filter((row) => row.nodes && row.lab === lab);
  /** A phrase may rename words that only a turn or the simulator shows, so only single words are looked up. */
  const isUnused = (word: string, name: string, among: readonly Row[]): boolean =>
    /^[\p{L}\p{N}]+$/u.test(word) &&
    among.some(({ vocabulary }) => vocabulary) &&
    !among.some(({ hasFailedToLoad }) => hasFailedToLoad) &&
    !among.some((row) => row.vocabulary?.includes(word.toLowerCase()) || mentions(shownIn(row), name));
  const ofColours = Object.entries(colours).flatMap(([name, hue]) => [
    ...(tintHues.some((each) => each === hue) ? [] : [error(`“${hue}” is not one of ${tintHues.join(", ")}.`)]),
    ...(isUnused(name, name, rows) ? [warning(`No run of this guide shows “${name}”.`)] : []),
  ]);
  const ofNames = Object.entries(names).flatMap(([lab, cast]) => {
    const shown = runsOf(lab).filter(isStaged).map(shownIn).join("\n");
    const pairs = Object.entries(cast);
    const faults = pairs.flatMap(([word, name]) => {
      if (pairs.some(([other, otherName]) => mentions(name, other) && (other === word || otherName !== name)))
        return error(`“${name}” would be renamed again.`);
      if (mentions(shown, word)) return error(`“${word}” still appears, although the cast calls it “${name}”.`);
      return isUnused(word, name, runsOf(lab))
        ? warning(`No run of this guide has “${word}”, which the cast calls “${name}”.`)
        : [];
    });
    return onLineOf(lab, faults);
  });
  return [...onLineOf("colours", ofColours), ...ofNames, ...strangers(body, rows)];
}

/** Reports each node that a scene names although the text never does, at the first such scene. */
function strangers(body: string, rows: readonly Row[]): readonly Problem[] {
  const article = visibleText(body.replace(/^```cast$[^]*?^```$/m, ""));
  // The text may introduce nodes by their kind, as “datacentres”, or by some of their numbers, as “S1 to S5”.
  const kindOf = (name: string): string => name.replace(/ [A-Z]$| ?\d+$/, "");
  const isIntroduced = (name: string): boolean => mentions(article, name.length > 1 ? name.toLowerCase() : name);
  const reported = new Set<string>();
  // The lessons of a route have no passages.
  return rows
    .filter((row) => isStaged(row) && row.line > 0)
    .flatMap(({ nodes = [], line, ...row }) => {
      const shown = shownIn({ ...row, line });
      const aliases = (name: string): readonly string[] =>
        name.includes(" ") ? [kindOf(name)] : nodes.filter((other) => kindOf(other) === kindOf(name));
      return nodes
        .filter((name) => !reported.has(name) && mentions(shown, name) && !aliases(name).some(isIntroduced))
        .filter((name) => reported.add(name))
        .map((name) => ({ line, ...warning(`The text never mentions “${name}”. Introduce it, or cast it.`) }));
    });
}
