import { describe, expect, it } from "vitest";
import { findLabFences } from "#reading/markdown/lab-fences";

describe("findLabFences", () => {
  it("returns the line and content of each lab fence, and ignores other fences", () => {
    const ours = ["```lab", "lab: paxos", "```", "~~~~ lab", "lab: clocks", "~~~", "~~~~"];
    const text = ["# Notes", ...ours, "```js", "```lab", "```", "``` labour", "```"].join("\r\n");
    expect(findLabFences(text)).toEqual([
      { line: 1, content: "lab: paxos" },
      { line: 4, content: "lab: clocks\n~~~" },
    ]);
  });

  it("accepts indented and unclosed fences", () => {
    expect(findLabFences("  ```lab\n  lab: paxos\n    at: 2\n  ```\n    ```lab\n")).toEqual([
      { line: 0, content: "lab: paxos\n  at: 2" },
    ]);
    expect(findLabFences("```lab\nlab: paxos")).toEqual([{ line: 0, content: "lab: paxos" }]);
  });

  it("closes a fence only at a bare marker of the same character and sufficient length, and ignores inline code", () => {
    expect(findLabFences("~~~~ lab\nlab: clocks\n````\n~~~~ lab\n~~~~~ ")).toEqual([
      { line: 0, content: "lab: clocks\n````\n~~~~ lab" },
    ]);
    expect(findLabFences("```lab```\n```lab\nlab: paxos\n```")).toEqual([{ line: 1, content: "lab: paxos" }]);
  });

  it("returns at most 200 fences", () => {
    expect(findLabFences("```lab\n```\n".repeat(250))).toHaveLength(200);
  });
});
