// Compares the numbers in a guide's drawings, and in its pictures' descriptions, with the paper.
import { uniqueBy } from "#base/maps";
import { isDrawingPath } from "../scenes/drawing-steps";
import type { Cue } from "../model/scene";
import { parseCue } from "../scenes/scene-syntax";
import type { Session } from "../model/session";
import { checkPassage, type Claim } from "./claims";
import { findDrawingLabels } from "./drawing-labels";
import type { ProseBlock } from "./guide-prose";
import { findQuantities, findTicks } from "./quantities";
import type { SourcePaper } from "./source-paper";

type Papers = ReadonlyMap<string, SourcePaper>;

/** The text of a guide's SVG files, by the path in their cues. The proofreader reports a missing file. */
export type Drawings = ReadonlyMap<string, string | undefined>;

export const drawingPathsOf = ({ scenes }: Session): readonly string[] => [
  ...new Set(scenes.flatMap(({ cue }) => (cue.kind === "image" && isDrawingPath(cue.path) ? cue.path : []))),
];

interface Picture {
  readonly cue: Cue;
  /** The passage that holds the cue. */
  readonly passage: ProseBlock;
  /** Whether the scene's text introduces an invented example. */
  readonly isSupposed: boolean;
}

function findPictures(source: string, passages: readonly ProseBlock[]): readonly Picture[] {
  const cueOf = ({ start, links: [link] }: ProseBlock): Cue | undefined =>
    source[start] === ">" && link ? parseCue(link.href) : undefined;
  return passages.flatMap((passage, at) => {
    const cue = cueOf(passage);
    if (!cue) return [];
    const rest = passages.slice(at + 1);
    const end = rest.findIndex((each) => cueOf(each) !== undefined || each.text.startsWith("#"));
    const scene = [passage, ...(end < 0 ? rest : rest.slice(0, end))];
    return { cue, passage, isSupposed: scene.some(({ text }) => /\b(?:suppose|imagine)\b/i.test(text)) };
  });
}

/**
 * Returns the claims, with their spans in the file. A picture may repeat any number of the text, which has been checked
 * or declared the guide's own.
 */
export function checkPictures(
  source: string,
  passages: readonly ProseBlock[],
  drawings: Drawings,
  papers: Papers,
): readonly Claim[] {
  const inText = passages.flatMap(({ text }) => findQuantities(text));
  const checkNumbers = (text: string, { cue, passage }: Picture): readonly Claim[] => {
    const place = cue.kind === "paper" ? { reading: cue.reading, origin: cue.name } : {};
    const isRepeated = ({ start, end }: Claim): boolean =>
      findQuantities(text.slice(start, end)).some(({ value, unit }) =>
        inText.some((each) => each.value === value && (unit ?? each.unit) === each.unit),
      );
    return checkPassage({ ...passage, ...place, text, links: [] }, papers).filter(
      (claim) => claim.kind === "number" && !(claim.problem && isRepeated(claim)),
    );
  };
  const pictures = findPictures(source, passages);
  const inDescriptions = pictures.flatMap((picture) => {
    const { start, text } = picture.passage;
    const alt = /(?<=[";]\s*alt:).*(?="\s*\))/s.exec(source.slice(start, start + text.length));
    if (!alt || picture.isSupposed) return [];
    const offset = start + alt.index;
    return checkNumbers(alt[0], picture).map((claim) => ({
      ...claim,
      start: offset + claim.start,
      end: offset + claim.end,
    }));
  });
  // A label stays for several steps, and belongs to the first scene that shows it.
  const labels = uniqueBy(
    pictures.flatMap((picture) => labelsOf(picture, drawings)),
    ({ path, text }) => `${path} ${text}`,
  );
  const inDrawings = labels.flatMap(({ path, text, picture }) =>
    (picture.isSupposed ? [] : checkNumbers(text, picture)).map(({ kind, problem }) => ({
      kind,
      start: picture.passage.start,
      end: picture.passage.start + picture.passage.text.length,
      problem: problem && { ...problem, message: `In “${path}”, ${problem.message}` },
    })),
  );
  return [...inDescriptions, ...inDrawings];
}

/** Omits the ticks of an axis, which claim nothing. */
function labelsOf(picture: Picture, drawings: Drawings) {
  const { cue } = picture;
  if (cue.kind !== "image") return [];
  const labels = findDrawingLabels(drawings.get(cue.path) ?? "", cue.step).map(({ text }) => text);
  const bare = labels.flatMap((text) =>
    findQuantities(text).flatMap((number) => (number.end - number.start === text.length ? { ...number, text } : [])),
  );
  const ticks = new Set(findTicks(bare).map(({ text }) => text));
  return labels.filter((text) => !ticks.has(text)).map((text) => ({ path: cue.path, text, picture }));
}
