// Splits a session or season file into units of merging: fields, readings, points and sections. Concatenating the parts
// restores the file.
import { fencedLines, readBlocks } from "../../reading/markdown/block-model";
import { findFrontMatter } from "../../reading/markdown/front-matter";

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

export function splitIntoParts(text: string): readonly FilePart[] {
  const lines = text.match(/.*(?:\n|$)/g)?.filter((line) => line !== "") ?? [];
  const bodyLine = text.startsWith("---") ? (findFrontMatter(text)?.bodyLine ?? 0) : 0;
  const keys = [...frontKeys(lines.slice(0, bodyLine)), ...bodyKeys(lines.slice(bodyLine))];
  const parts: { key: string; text: string }[] = [];
  for (const [at, line] of lines.entries()) {
    const key = keys[at] ?? "";
    const last = parts.at(-1);
    if (last?.key === key) last.text += line;
    else parts.push({ key, text: line });
  }
  return parts;
}

function frontKeys(lines: readonly string[]): readonly string[] {
  let field = "";
  let item = "";
  let part = "";
  return lines.map((line, at) => {
    if (/^---\s*$/.test(line)) return at === 0 ? "begin" : "end";
    const name = /^([\w-]+):/.exec(line)?.[1];
    const id = /^\s*-\s+id:\s*["']?([^"'\s]+)/.exec(line)?.[1];
    const inner = /^\s+([\w-]+):/.exec(line)?.[1];
    if (name !== undefined) {
      field = name;
      item = "";
      part = "";
    } else if (id !== undefined) {
      item = id;
      part = "id";
    } else if (inner !== undefined && item !== "") part = inner;
    return [field, item, part].filter((word) => word !== "").join("/");
  });
}

function bodyKeys(lines: readonly string[]): readonly string[] {
  let key = "text";
  let point = "";
  const fenced = fencedLines(readBlocks(lines.join("")));
  return lines.map((line, at) => {
    if (fenced.has(at)) {
      if (point !== "" && key === `point/${point}`) key = `point/${point}/below`;
      return key;
    }
    const opened = /^:::\s*point\s+(\S+)/.exec(line)?.[1];
    const heading = /^##\s+(.*\S)/.exec(line)?.[1];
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
