// Tags the lines that give away a call, so that the filter for private text withholds them with their sections.
import { findFrontMatter } from "#reading/markdown/front-matter";
import { readInlines } from "#reading/markdown/inline-model";
import { callTag } from "./private-blocks";
import type { CallTest } from "#reading/publishing/calls";
import { withheldText } from "#reading/publishing/location";

/** `where` and `call` are treated apart, and the others locate the site's own pages. */
const exemptField = /^["']?(?:where|call|id|site|ask)["']?\s*:.*(?:\n[ \t].*)*/gm;

/** `shown` is `text` with spaces for its private parts, in which a call withholds nothing more. */
export function tagCalls(text: string, shown: string, hasCall: CallTest): string {
  const { bodyOffset = 0, bodyLine = 0 } = findFrontMatter(text) ?? {};
  const fields = shown.slice(0, bodyOffset).replace(exemptField, (field) => field.replace(/.+/g, ""));
  const body = shown.slice(bodyOffset);
  // A link may be defined in another section.
  const links = readInlines(body).filter((inline) => inline.kind === "link" && hasCall(inline.href));
  const linking = links.map(({ from }) => bodyLine + body.slice(0, from).split("\n").length - 1);
  const lines = (fields + body).split("\n");
  // Where a link has been moved out of the file, its password may be just below.
  const hasOwnCall = (at: number): boolean =>
    hasCall(lines.slice(at, at + (lines[at]?.includes(withheldText) ? 5 : 1)).join("\n"));
  const calls = [...lines.keys()].filter((at) => linking.includes(at) || hasOwnCall(at));
  return text
    .split("\n")
    .map((line, at) => (calls.includes(at) ? `${line} ${callTag}` : line))
    .join("\n");
}
