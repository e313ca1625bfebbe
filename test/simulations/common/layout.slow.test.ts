// Every protocol has the same files, keeps its sentences out of its handlers, and shows the code of each rule.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { findRuleCode } from "#simulator/lab-kit/compiler/rule-code";
import { tokenizeSource } from "#simulator/lab-kit/compiler/tokens";
import { projectRoot } from "#test/editor/paths";
import { testedLabs } from "../selection";

/** Returns the first letters of each word that is long enough to name something. */
const stemsOf = (text: string): string[] =>
  [...new Set(text.toLowerCase().match(/\b[a-z]{4}/g))].filter((stem) => !/that|with|rule|only|each|ever/.test(stem));

const required = ["lab", "state", "protocol", "scenarios", "play", "picture"];

describe.each(testedLabs)("$id", ({ id, rules }) => {
  const folder = join(projectRoot, "src/simulations/protocols", id);
  const handlers = readFileSync(join(folder, "protocol.ts"), "utf8");

  it("has the common files", () => {
    const names = readdirSync(folder).map((name) => name.replace(/\.ts$/, ""));
    expect(names).toEqual(expect.arrayContaining(required));
  });

  it("leaves the handlers' sentences to reasons.ts", () => {
    expect(handlers.match(/\.(explain|cite)\(.*|phrase`.*/g)).toBeNull();
  });

  it.for(rules)("shows $id as one short, commented excerpt", (rule) => {
    const { excerpt = [] } =
      findRuleCode(new Map([["protocol.ts", tokenizeSource("protocol.ts", handlers)]]))[rule.id] ?? {};
    const text = excerpt.map((line) => line.text).join("\n");
    expect(text).toMatch(/^\/\/ /);
    expect(excerpt.length, text).toBeLessThanOrEqual(10);
    expect(text, "Move the narration out of the rule's paragraph.").not.toMatch(/\bwhy\./);
    const shared = stemsOf(`${rule.title} ${rule.statement} ${rule.withoutIt ?? ""}`).filter((stem) =>
      stemsOf(text).includes(stem),
    );
    expect(shared.length, `The comment should use the rule's words:\n${text}`).toBeGreaterThanOrEqual(2);
  });
});
