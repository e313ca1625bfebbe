// Compares a guide's cast with the names that its runs show.
import { joinList } from "#base/text";
import type { Casts } from "#reading/model/scene";
import type { Problem } from "#reading/model/problem";
import type { Session } from "#reading/model/session";
import { tintHues } from "#simulator/views/draw/colours";
import { error, type Fault, type Proof, warning } from "#programs/proofs/proof";
import { type Subject, visibleText } from "./subjects";
import { labelsIn, mentions } from "#programs/proofs/transcript";

type Row = Subject & Proof;

const shownIn = ({ panels, notes, nodes = [] }: Row): string =>
  [...panels.flatMap(({ marks, lines }) => [...lines, ...labelsIn(marks)]), ...notes, ...nodes].join("\n");

const isStaged = ({ kind }: Row): boolean => kind === "scene" || kind === "remark" || kind === "switch";

type CastText = Pick<Session, "casts" | "body" | "bodyLine">;

/** `rows` must cover the whole guide. */
export function castProblems(guide: CastText, rows: readonly Row[]): readonly Problem[] {
  const { colours: _colours, pictures: _pictures, ...names } = guide.casts;
  return [...castBlockProblems(guide, rows), ...strangers(guide.body, rows), ...staleNames(rows, names)];
}

/** Checks only the cast's own lines, which suffices for remarks, because the paper introduces their names. */
export function castBlockProblems({ casts, body, bodyLine }: CastText, rows: readonly Row[]): readonly Problem[] {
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
  return [...onLineOf("colours", ofColours), ...ofNames];
}

/** Reports each node that a scene names although the text never does, at the first such scene. */
function strangers(body: string, rows: readonly Row[]): readonly Problem[] {
  const article = visibleText(body.replace(/^```cast$[^]*?^```$/m, ""));
  // The text may introduce nodes by their kind, as “datacentres”, or by some of their numbers, as “S1 to S5”.
  const kindOf = (name: string): string => name.replace(/ [A-Z]$| ?\d+$/, "");
  const isIntroduced = (name: string): boolean => mentions(article, name.length > 1 ? name.toLowerCase() : name);
  const reported = new Set<string>();
  // A scene that carries its own passage has no line in the text.
  return rows
    .filter((row) => isStaged(row) && row.line > 0)
    .flatMap(({ nodes = [], line, ...row }) => {
      const shown = shownIn({ ...row, line });
      const aliases = (name: string): readonly string[] =>
        name.includes(" ") ? [kindOf(name)] : nodes.filter((other) => kindOf(other) === kindOf(name));
      return nodes
        .filter((name) => !reported.has(name) && mentions(shown, name) && !aliases(name).some(isIntroduced))
        .filter((name) => reported.add(name))
        .map((name) => ({ ...warning(`The text never mentions “${name}”. Introduce it, or cast it.`), line }));
    });
}

/** The given names that examples use. Without a dictionary, no other name can be told from a sentence's first word. */
const givenNames = new Set(
  `Ada Alex Alice Amy Ana Ann Anna Anne Bea Ben Beth Bob Carl Carla Carol Charlie Chris Cleo Dan Dana Dave David Ella Emma
  Eric Erin Eva Eve Fay Finn Fred Gus Hal Hana Heidi Ian Ida Ivan Ivy Jack Jane Jill Jim Joe John Judy Kate Kim Leo Lily Liz
  Lucy Mallory Mary Maya Mia Mike Ned Nina Noah Olga Omar Oscar Paul Peggy Pete Peter Rex Rita Sam Sara Sarah Sue Ted Tess
  Tim Tina Tom Trent Uma Vera Victor Walter Wendy Zoe`.split(/\s+/),
);

/**
 * Reports the names that no run of the guide has, as an earlier draft leaves them: a given name in only one passage, a
 * node with a number that the run lacks, or a name that the cast has replaced.
 */
function staleNames(rows: readonly Row[], casts: Casts): readonly Problem[] {
  const shown = rows.map(shownIn).join("\n");
  const withoutNumber = (name: string): string => name.replace(/\d+$/, "#");
  return rows.flatMap(({ kind, nodes, lab = "", text, line }) => {
    if (!nodes || kind !== "scene") return [];
    const isOnlyHere = (name: string): boolean =>
      !rows.some((row) => row.text !== text && row.kind === "scene" && mentions(row.text.join("\n"), name));
    const looksLikeNode = (name: string): boolean =>
      (givenNames.has(name) && isOnlyHere(name)) ||
      (/\d$/.test(name) && nodes.some((node) => withoutNumber(node) === withoutNumber(name))) ||
      (name.length > 1 && Object.hasOwn(casts[lab] ?? {}, name));
    // A name that a surname follows is a real person's.
    const names = text.join("\n").match(/\b[A-Z][a-z]*\d*\b(?! [A-Z])/g) ?? [];
    return [...new Set(names)]
      .filter((name) => looksLikeNode(name) && !mentions(shown, name))
      .map((name) => ({ ...warning(`The text names “${name}”, but its run has only ${joinList(nodes)}.`), line }));
  });
}
