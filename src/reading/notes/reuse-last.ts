// A save computes the same change twice, once for each of the two files, and usually from the same texts.
import type { NoteFileContents } from "./notes";

type Change = (texts: NoteFileContents) => NoteFileContents;

/**
 * Caches the latest result of a change, which must stay valid for as long as the texts are equal. If the change
 * returned its argument, so does the cached one.
 */
export function reusingLast(change: Change): Change {
  let last: { readonly before: NoteFileContents; readonly after: NoteFileContents } | undefined;
  return (texts) => {
    if (last?.before.markdown !== texts.markdown || last.before.anchors !== texts.anchors)
      last = { before: texts, after: change(texts) };
    return last.after === last.before ? texts : last.after;
  };
}
