import { expect, test } from "vitest";
import { codeTokens, languageOf } from "#programs/webview/ui/code/highlighter";

const coloured = (code: string, label?: string) =>
  codeTokens(code, label).flatMap(({ kind, text }) => (kind === "plain" ? [] : `${kind} ${text}`));

test("a rule's code is coloured, except for keywords that are names or text", () => {
  expect(coloured(`if (log.new) send("if", 2); // return`, "typescript")).toEqual([
    "keyword if",
    "call send",
    'string "if"',
    "literal 2",
    "comment // return",
  ]);
});

test("the signatures of a service stand apart by their streams", () => {
  expect(coloured("rpc Chat(stream Hello) returns (Reply);", "proto")).toContain("keyword stream");
});

test.each(["go", "html", "sh", "diff", "constructor", undefined])("tokens add up to the code, as %s", (label) => {
  const code = `</span><span class="hljs-keyword">&amp;lt; &#x27; '\n\t/* a\n b */ "é😀 <script>x && y</script>\n`;
  expect(
    codeTokens(code, label)
      .map(({ text }) => text)
      .join(""),
  ).toBe(code);
});

test("a language is guessed only for unlabelled code that is clearly in one", () => {
  const code = "package main\n\nfunc main() {\n\tdone := make(chan bool)\n\tgo work(done)\n\tdefer close(done)\n}";
  expect([undefined, "fallback", "tla"].map((label) => languageOf(code, label))).toEqual(["go", "go", "plaintext"]);
  expect(coloured("client --> leader\n   |         |\n   +-- wait for a quorum")).toEqual([]);
});

test("a minified line stays plain", () => {
  expect(coloured("if(a)b();".repeat(200), "js")).toEqual([]);
});

test.each(["python3", "ipython3", "postgresql", "proto3"])("a site generator's label “%s” is understood", (label) =>
  expect(coloured(`select from "a"`, label)).not.toEqual([]),
);
