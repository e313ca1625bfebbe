// Generates pages with lines deleted, duplicated, moved or altered.
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { schedules } from "./schedules/schedules";
import { shapes } from "./schedules/shapes";

const junk = [
  "",
  "---",
  "## Elsewhere",
  "# Top",
  "   ## Session 9: Deep",
  "      ## Session 8: Deeper",
  "## Session 2: Twice",
  "## Session",
  "**Date**:",
  "**Reading**",
  "**Also on the page**: x",
  "**Odd one**: with text",
  "**-->** arrow",
  "- ",
  "    - deep",
  "\t- tab",
  "tbd",
  "- tbd",
  "TBD.",
  "words alone",
  "   indented words",
  "- ```",
  "```page",
  "```",
  ":::",
  "::: point s1.a.1",
  "[a]: b",
  "- [a]: b",
  "> quoted",
  "| a | b |",
  "<b>html</b>",
  "&mdash;",
  "\\# escaped",
  "- \\# escaped",
  "1. one",
  "- 1. one",
  "10) ten",
  "Anon (2020) [T](http://x.example) and [U](http://y.example)",
  'A "B" C "D"',
  "(2020)",
  "- ![p](q.png)",
  "key: value",
  "=====",
  "- * *",
  "__Time__: now",
  "\u2028 odd \u0000 \u0085",
  "🦜 ﬁ É é",
  "###### Six",
  "### Session 4 - z",
  "- ### Session 4",
  "**Reading**: ## Session 7: no",
  "**Related**:",
  "July 4 8PM EDT",
  "1) **Reading**:",
  "- - **Date**: x",
  "- \\**Date**: x",
  "- **Date**:",
  "**Related Resources**:",
  "Where: there",
  "  ## ",
];

const byMonth =
  "# Papers 2027\n\n- Jan: Paxos Made Simple\n- Feb 2027 – Old Logs*\n- Mar 4: Quiet Leaders\n\n* With the appendix.\n";
const marked =
  "# Club\n\n- Jan: [Paxos](https://papers.example/p)[^1]\n- **Feb**: [Logs](https://papers.example/l) (Ada, 2001) †\n\n[^1]: Sections 1-3\n";
const source = readFileSync(new URL("group-page.md", import.meta.url), "utf8");
export const pages = [source, ...shapes.map(({ text }) => text), ...schedules.map(({ text }) => text), byMonth, marked];

/** A page with some lines gone, doubled, moved, changed or new, in any of three ways to end a line. */
export const mutated = fc
  .record({
    edits: fc.array(
      fc.record({
        kind: fc.constantFrom("drop", "double", "move", "insert", "cut", "join", "indent", "letter"),
        at: fc.nat(200),
        to: fc.nat(200),
        junk: fc.constantFrom(...junk),
        text: fc.string({ unit: "grapheme", maxLength: 12 }),
      }),
      { minLength: 1, maxLength: 12 },
    ),
    end: fc.constantFrom("\n", "\r\n", "\r"),
    page: fc.constantFrom(...pages),
  })
  .map(({ edits, end, page }) => {
    const lines = page.split("\n");
    for (const { kind, at, to, junk: other, text } of edits) {
      const index = at % lines.length;
      const line = lines[index] ?? "";
      switch (kind) {
        case "drop":
          lines.splice(index, 1);
          break;
        case "double":
          lines.splice(to % lines.length, 0, line);
          break;
        case "move":
          lines.splice(to % lines.length, 0, ...lines.splice(index, 1));
          break;
        case "insert":
          lines.splice(index, 0, other);
          break;
        case "cut":
          lines[index] = line.slice(0, to % (line.length + 1));
          break;
        case "join":
          lines.splice(index, 2, `${line} ${lines[index + 1] ?? ""}`);
          break;
        case "indent":
          lines[index] = `${"  ".repeat(to % 5)}${line}`;
          break;
        case "letter":
          lines[index] = `${line.slice(0, to % (line.length + 1))}${text}${line.slice(to % (line.length + 1))}`;
          break;
      }
    }
    // As a file would hold it: a cut may have parted the halves of a character.
    return Buffer.from(lines.join(end)).toString();
  });
