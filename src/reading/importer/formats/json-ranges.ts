// Parses JSON and locates the entries of a list in it, so that the planner can show which lines made a session.
import { isCollection, isMap, isNode, LineCounter, parseDocument } from "yaml";
import { errorMessage } from "#base/errors";

export function tryParseJson(text: string): { readonly data?: unknown; readonly error?: string } {
  try {
    return { data: JSON.parse(text) };
  } catch (error) {
    return { error: errorMessage(error) };
  }
}

/** Returns the line range of each entry in the top-level list, or in the list under `key`. Ends are exclusive. */
export function entryLineRanges(text: string, key: string): readonly (readonly [from: number, to: number])[] {
  const lineCounter = new LineCounter();
  const { contents } = parseDocument(text, { lineCounter, uniqueKeys: false });
  const list: unknown = isMap(contents) ? contents.get(key) : contents;
  return (isCollection(list) ? list.items : []).map((item) => {
    const [start = 0, end = 0] = (isNode(item) && item.range) || [];
    return [lineCounter.linePos(start).line - 1, lineCounter.linePos(end).line];
  });
}
