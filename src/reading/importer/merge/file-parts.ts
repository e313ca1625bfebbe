// Splits a session or season file into units of merging: fields, readings, points and sections. Concatenating the parts
// restores the file.
import { type Document, isMap, isNode, isSeq, type Pair, parseDocument } from "yaml";
import { assertJoinsUp } from "#reading/lossless";
import { fencedLines, readBlocks } from "#reading/markdown/block-model";
import { findFrontMatter } from "#reading/markdown/front-matter";
import { lineOffsets } from "#reading/markdown/spans";

export interface FilePart {
  /** Stable across versions of the file: "title", "readings/raft/link", "point/s1.a.1". */
  readonly key: string;
  readonly text: string;
}

export type TextByKey = ReadonlyMap<string, string>;

export const textByKey = (parts: readonly FilePart[]): TextByKey => new Map(parts.map(({ key, text }) => [key, text]));

/** Returns the key of the reading or point that a part belongs to. */
export function parentKey({ key }: Pick<FilePart, "key">): string {
  return /^(?:readings|groups|point|retired)\//.test(key) ? key.split("/").slice(0, 2).join("/") : key;
}

/** Lines must end in "\n". Throws if the text cannot be split without loss. */
export function splitIntoParts(text: string): readonly FilePart[] {
  const { opening = "", yaml = "", closing = "", bodyOffset = 0 } = findFrontMatter(text) ?? {};
  const parts = withUniqueKeys([
    ...partsOf(opening + yaml, [{ key: "begin", offset: 0 }, ...fieldStarts(yaml, opening.length)]),
    ...partsOf(closing, [{ key: "end", offset: 0 }]),
    ...partsOf(text.slice(bodyOffset), bodyStarts(text.slice(bodyOffset))),
  ]);
  assertJoinsUp(
    parts.map((part) => part.text),
    text,
  );
  return parts;
}

interface PartStart {
  readonly key: string;
  readonly offset: number;
}

const partsOf = (text: string, starts: readonly PartStart[]): readonly FilePart[] =>
  starts
    .map(({ key, offset }, at) => ({ key, text: text.slice(offset, starts[at + 1]?.offset) }))
    .filter((part) => part.text !== "");

/** Two sections may have the same heading, and replacing one must not replace the other. */
function withUniqueKeys(parts: readonly FilePart[]): readonly FilePart[] {
  const counts = new Map<string, number>();
  return parts.map(({ key, text }) => {
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return { key: count === 1 ? key : `${key} (${count})`, text };
  });
}

const parse = (yaml: string): Document => parseDocument(yaml, { schema: "failsafe", uniqueKeys: false });

/** Returns the 1-based line of the first error in a file's front matter, from which its fields cannot be told apart. */
export function invalidFieldLine(text: string): number | undefined {
  const { opening = "", yaml = "" } = findFrontMatter(text) ?? {};
  const [error] = parse(yaml).errors;
  return error && (opening + yaml.slice(0, error.pos[0])).split("\n").length;
}

const blockPairs = (node: unknown): readonly Pair[] => (isMap(node) && !node.flow ? node.items : []);

/** Each field is a part, as is each field of an entry that has an id. `base` is the YAML's offset. */
function fieldStarts(yaml: string, base: number): readonly PartStart[] {
  const startOf = (node: unknown, key: string): readonly PartStart[] =>
    isNode(node) && node.range ? [{ key, offset: base + yaml.slice(0, node.range[0]).lastIndexOf("\n") + 1 }] : [];
  const idOf = (entry: unknown): string | undefined => {
    const pair = blockPairs(entry).find(({ key }) => String(key) === "id");
    return pair && String(pair.value);
  };
  return blockPairs(parse(yaml).contents).flatMap(({ key, value }) => {
    const field = String(key);
    const entries = isSeq(value) && value.items.some(idOf) ? value.items : [];
    const inner = entries.flatMap((entry, at) => {
      const id = idOf(entry);
      if (id !== undefined && entries.findIndex((each) => idOf(each) === id) === at)
        return blockPairs(entry).flatMap((pair) => startOf(pair.key, `${field}/${id}/${String(pair.key)}`));
      return startOf(entry, `${field}/#${at}/entry`);
    });
    return [...startOf(key, field), ...inner];
  });
}

function bodyStarts(body: string): readonly PartStart[] {
  const lines = body.split("\n");
  const offsets = lineOffsets(lines);
  return bodyKeys(lines).flatMap((key, at, keys) => (key === keys[at - 1] ? [] : { key, offset: offsets[at] ?? 0 }));
}

function bodyKeys(lines: readonly string[]): readonly string[] {
  let key = "text";
  let point = "";
  const fenced = fencedLines(readBlocks(lines.join("\n")));
  return lines.map((line, at) => {
    if (fenced.has(at)) {
      if (point !== "" && key === `point/${point}`) key = `point/${point}/below`;
      return key;
    }
    const opened = /^:::\s*point\s+(\S+)/.exec(line)?.[1];
    const heading = /^##\s+(.*\S)/s.exec(line)?.[1];
    if (opened !== undefined) {
      point = opened;
      key = `point/${opened}`;
    } else if (point !== "" && /^:::\s*$/.test(line)) {
      const closed = `point/${point}/end`;
      key = `point/${point}/after`;
      point = "";
      return closed;
    } else if (point !== "" && line.trim() === "") key = `point/${point}/below`;
    else if (point === "" && heading !== undefined) key = `section ${heading}`;
    return key;
  });
}
