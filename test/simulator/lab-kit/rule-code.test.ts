// “In code” shows the author's own lines around a rule's test.
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { findRuleCode } from "#simulator/lab-kit/compiler/rule-code";
import { tokenizeSource } from "#simulator/lab-kit/compiler/tokens";
import type { CodeLine } from "#simulator/lab-kit/lab";
import { labFrom, template } from "#test/support/own-lab";

const codeOf = (files: Readonly<Record<string, string>>) =>
  findRuleCode(new Map(Object.entries(files).map(([path, text]) => [path, tokenizeSource(path, text)])));

const textsOf = (lines: readonly CodeLine[] = []): readonly string[] => lines.map(({ text }) => text);
const markedIn = (lines: readonly CodeLine[] = []): readonly string[] =>
  lines.flatMap(({ text, marks = [] }) => marks.map((mark) => text.slice(...mark)));

const excerptOf = (...lines: readonly string[]) => codeOf({ "a.lab.ts": lines.join("\n") })["once"]?.excerpt;

describe("a rule's excerpt", () => {
  it("runs from the comment above the test to the end of its paragraph", () => {
    const excerpt = excerptOf(
      "function vote(server, here) {",
      "  const before = 1;",
      "  // A server votes",
      "  // only once.",
      "  if (here.rules.once && server.voted) {",
      "    why.hasVoted(here);",
      "    return server;",
      "  }",
      "  grant(server);",
      "",
      "  return after;",
      "}",
    );
    expect(textsOf(excerpt)).toEqual([
      "// A server votes only once.",
      "if (here.rules.once && server.voted) {",
      "  return server;",
      "}",
      "grant(server);",
    ]);
    expect(markedIn(excerpt)).toEqual(["here.rules.once"]);
  });

  it("shows MapReduce's private file and its rename in code, and not only in a comment", () => {
    const source = readFileSync(
      new URL("../../../src/simulations/protocols/mapreduce/protocol.ts", import.meta.url),
      "utf8",
    );
    expect(textsOf(codeOf({ "protocol.ts": source })["atomicRename"]?.excerpt)).toContainEqual(
      expect.stringMatching(/^if .*rename\w*\(.*privateFile/),
    );
  });

  it("leaves a parameter alone that shares its name with a constant", () => {
    const body = ["const strict = rules.once;", "return all.filter((strict) => strict > 0 && rules.other);"];
    expect(textsOf(excerptOf("function f(all, rules) {", ...body.map((line) => `  ${line}`), "}"))).toEqual(body);
  });

  it("includes the whole of a wrapped statement that has no comment", () => {
    const excerpt = excerptOf(
      "function f(here) {",
      "  first();",
      "  return (",
      "    ready &&",
      "    here.rules.once",
      "  );",
      "}",
    );
    expect(textsOf(excerpt)).toEqual(["return (", "  ready &&", "  here.rules.once", ");"]);
  });

  it("does not start at a comment in a block that has ended", () => {
    const excerpt = excerptOf(
      "function f(here) {",
      "  if (a) {",
      "    // Other.",
      "    b();",
      "  }",
      "  c(here.rules.once);",
      "}",
    );
    expect(textsOf(excerpt)).toEqual(["c(here.rules.once);"]);
  });

  it("is the tagged one among several tests", () => {
    const excerpt = excerptOf(
      "const a = (here) => here.rules.once;",
      "/** [once] This one. */",
      'const b = (here) => !here.rules["once"];',
    );
    expect(textsOf(excerpt)).toEqual(["// This one.", 'const b = (here) => !here.rules["once"];']);
    expect(markedIn(excerpt)).toEqual(['here.rules["once"]']);
  });

  it("marks the right text in a file with Windows line ends", () => {
    expect(markedIn(excerptOf("function f(here) {\r", "\tif (here.rules.once) g();\r", "}\r"))).toEqual([
      "here.rules.once",
    ]);
  });

  it("is not found in a comment or a string", () => {
    expect(codeOf({ "a.lab.ts": '// rules.once\nconst a = "rules.once" + `rules.once`;' })).toEqual({});
  });

  it("comes from protocol.ts if there is one", () => {
    const code = codeOf({
      "a/picture.ts": "const a = (here) => here.rules.once;",
      "a/protocol.ts": "const b = (rules) => rules.once;",
    });
    expect(code["once"]?.functions.map(textsOf)).toEqual([["const b = (rules) => rules.once;"]]);
  });

  it("comes from another file if protocol.ts does not test that rule", () => {
    const code = codeOf({
      "a.lab.ts": "const a = (here) => here.rules.once;",
      "a/protocol.ts": "const b = (rules) => rules.twice;",
    });
    expect(textsOf(code["once"]?.excerpt)).toEqual(["const a = (here) => here.rules.once;"]);
  });
});

it("a user's own simulation has the code of its rules", () => {
  const lab = labFrom({ "commit.lab.ts": template("two-phase-commit") });
  const { excerpt, functions = [] } = lab.rules.find(({ id }) => id === "unanimous")?.source ?? {};
  expect(textsOf(excerpt)).toContain("const needed = here.rules.unanimous ? here.peers.length : 1;");
  expect(functions.map(markedIn)).toEqual([["here.rules.unanimous"], ["rules.unanimous"]]);
});
