// Compiling a user's file: errors carry line numbers, loops are guarded and imports stay inside the folder.
import { Script } from "node:vm";
import { describe, expect, it } from "vitest";
import { scriptGuards } from "#simulator/lab-kit/public/script-guards";
import { compiled, template } from "#test/support/own-lab";

const ring = template("two-phase-commit");

/**
 * Returns the compile error for `text`, with its location replaced by "here" if it is on the line that contains `at`.
 */
function told(text: string, at: string): string {
  const line = text.slice(0, text.indexOf(at)).split("\n").length;
  try {
    compiled({ "a.lab.ts": text });
  } catch (error) {
    return (error as Error).message.replace(`a.lab.ts:${line}: `, "here: ");
  }
  return "nothing";
}

const nothing = (): true => true;
const surround = () => ({
  ...scriptGuards(() => ({ title: "" }), nothing, nothing),
  $loop: nothing,
  $call: nothing,
  $each: (_: number, list: unknown) => list,
});

describe("syntax errors", () => {
  it.each([
    ["a comma is missing", "crashes: 1 },\n  smallest", "crashes: 1 }\n  smallest", "smallest"],
    ["a bracket is missing", 'type: "Vote", vote });', 'type: "Vote", vote };', 'type: "Vote", vote };'],
    ["a string is not closed", 'title: "Every node commits"', 'title: "Every node commits', "Every node commits"],
    ["a name is missing", "const needed =", "const =", "const ="],
    ["an operand is missing", "yes.length < needed", "yes.length < ", "yes.length < "],
  ])("are reported on their line or the next when %s", (_, right, wrong, at) => {
    const text = ring.replace(right, wrong);
    expect(text).not.toBe(ring);
    const line = text.slice(0, text.indexOf(at)).split("\n").length;
    let place = 0;
    try {
      compiled({ "a.lab.ts": text });
    } catch (error) {
      place = Number(/^a\.lab\.ts:(\d+): /.exec((error as Error).message)?.[1]);
    }
    expect([line, line + 1]).toContain(place);
  });

  it.each(["const a = “x”;", "const a = “two words”;", 'const a = "“x”" + ‘y’;'])(
    "point out the curly quotation marks in %s",
    (line) => expect(told(`\n${line}`, "const")).toContain("here: Code takes straight quotation marks"),
  );

  it("are not caused by a byte order mark or CRLF line endings", () => {
    expect(compiled({ "a.ts": `\uFEFF${ring.replaceAll("\n", "\r\n")}` })).toContain("Two-phase commit");
  });
});

it("refuses an expression that the parser would take exponential time over", () =>
  expect(() => compiled({ "a.lab.ts": `\nconst a = ${"<T>(a = ".repeat(40)}1${")".repeat(40)};` })).toThrow(
    "a.lab.ts:2: This expression is nested too deeply.",
  ));

describe("regular expressions", () => {
  it.each([
    "/(a+)+$/",
    "/(a|a)*b/",
    "/^(\\w+\\s?)*$/",
    "/((ab)*c)+/i",
    "/(?:a{2,}){3}/",
    "/a*a*a*a*a*b/",
    "/(1\\d+)*$/",
    "/(,[^;]+)*$/",
  ])("rejects %s, which can backtrack catastrophically, on its line", (expression) =>
    expect(told(`\nconst a = ${expression};`, "const")).toContain("here: This regular expression"),
  );

  it.each([
    "/^P\\d+$/",
    "/(\\d+)\\.(\\d+)/",
    "/[+*)]+/",
    "/\\(a+\\)+/",
    "/^(?:P|C)\\d?$/",
    "/(?<id>a)+/g",
    "/^\\d+(\\.\\d+)*$/",
    "/^(\\w+,)*$/",
  ])("accepts %s", (expression) => expect(compiled({ "a.lab.ts": `const a = ${expression};` })).toContain(expression));
});

describe("call instrumentation", () => {
  it("preserves the results of arrow functions, generators, getters and class fields", () => {
    const text = `
const arrow = <T,>(a: T): T => a, object = () => ({ a: 1 }), nested = (a: number) => (b: number) => a ? b : a;
const pair = (a: number, b = (c: number) => c + a): readonly number[] => [a, b(a)];
function* rounds(n: number) { for (const one of [1, 2, 3]) if (one < n) yield one; else return; }
class Kept { constructor(readonly a: number) {} get twice() { return this.a * 2; } plus = (b: number) => this.a + b; }
const kept = new Kept(4);
export default [arrow(1), object().a, nested(1)(2), pair(3), [...rounds(3)], kept.twice, kept.plus(1)];`;
    const script = new Script(compiled({ "a.lab.ts": text })).runInThisContext() as (given: unknown) => unknown;
    expect(script(surround)).toEqual([1, 1, 2, [3, 6], [1, 2], 8, 5]);
  });
});

describe("valid TypeScript", () => {
  function valueOf(text: string, others: Readonly<Record<string, string>> = {}): unknown {
    const script = new Script(compiled({ "a.lab.ts": text, ...others })).runInThisContext();
    return script(surround);
  }

  it.each([
    "let sum = 0; for (const n of Array.of(1, 2)) sum += n; export default sum;",
    "let sum = 0; for (const of of [1, 2]) sum += of; export default sum;",
    "const a = { for: (n: number) => n, while: (n: number) => n }; export default a.for(1) + a.while(2);",
    "interface A { await: number } const a: A = { await: 3 }; const { await: b } = a; export default a.await && b;",
    'type A = import("./lab-kit").NodeId; const a = { import: (n: number) => n }; export default a.import(3);',
    "namespace Types { export type Count = number } const n: Types.Count = 3; export default n;",
  ])("runs %s", (text) => expect(valueOf(text)).toBe(3));

  it("reports a namespace that holds values, on its line", () => {
    expect(told('\nnamespace Roles {\n export const c = "C";\n}', "namespace")).toContain("here: Namespaces are not");
  });

  it("imports a folder's index, a declaration file and JSON", () => {
    const text = `import { one } from "./shared"; import type { N } from "./types"; import config from "./config.json";
      const n: N = one + config.two; export default n;`;
    const others = { "shared/index.ts": "export const one = 1;", "types.d.ts": "export type N = number;" };
    expect(valueOf(text, { ...others, "config.json": '{ "two": 2 }' })).toBe(3);
    expect(() => valueOf(text, { ...others, "config.json": "{" })).toThrow("config.json:1: This is not valid JSON");
  });
});

describe("imports", () => {
  const importing = (name: string): string => `\nimport { a } from "${name}";\nexport default a;`;

  it("bundles each imported file once, even in an import cycle", () => {
    const code = compiled({
      "a.lab.ts": 'import { b } from "./parts/b";\nexport const a = 1;\nexport default b;',
      "parts/b.ts": 'import { a } from "../a.lab.ts";\nexport const b = () => a + 1;',
    });
    expect(code.match(/"parts\/b\.ts": \[/g)).toHaveLength(1);
  });

  it.each([
    ["lodash", "but not the package “lodash”"],
    ["./missing", "There is no file “missing.ts”"],
    ["../other", "outside the folder"],
  ])("rejects an import of %s, on its line", (name, why) => {
    expect(told(importing(name), "import")).toMatch(new RegExp(`^here: .*${why}`));
  });

  it("rejects dynamic imports and async functions", () => {
    expect(told('const x = import("./b");', "import")).toContain("at the top");
    expect(told("\nconst f = async () => await g();", "async")).toContain("cannot wait");
  });

  it("rejects source over the size limit", () => {
    expect(told(`const a = "${"x".repeat(500_001)}";`, "const")).toContain("at most");
  });
});
