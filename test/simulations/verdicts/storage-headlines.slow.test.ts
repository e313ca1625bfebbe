// The storage protocols' promises are judged on what clients receive, and under their papers' assumptions.
import { expect, it } from "vitest";
import { excusesFor } from "#simulator/kernel/assumptions";
import { editedCopy } from "../edited-copy";
import { atRest, play, turnAfter, verdictOn } from "../played-verdict";

it.each([
  [
    "cops/photo",
    "observed",
    "visibleEntry(s, key) : s.entries",
    'visibleEntry(key === "photo" ? { ...s, entries: [] } : s, key) : s.entries',
  ],
  ["crdts/tombstone", "specified", "{ added, removed: true }", "{ added, removed: false }"],
  ["crdts/swallowed", "specified", "=> count + sent", "=> count + 1"],
  ["anti-entropy/who-wins", "shared", "const accepted = laterEntries(replica, entries, here);", "const accepted = {};"],
])("%s notices a bug that breaks “%s”", (name, property, before, after) => {
  const [id = "", scenario = ""] = name.split("/");
  expect(verdictOn(play(name), property)).toBe("holds");
  expect(verdictOn(play([editedCopy(id, before, after), scenario]), property)).toMatch(/^violated/);
});

it("notices that Ann has read an item that then vanishes", () => {
  const copy = editedCopy("primary-backup", "nth, list: state.saved }", "nth, list: state.list }");
  const after = [
    "4:cut A B",
    "5:Let Ann add an item at A",
    "7:Let Ann reload from A",
    "10:crash A",
    "38:Let Ann reload from B",
  ];
  const overrides = { parameters: { design: "lease" } };
  expect(verdictOn(play("primary-backup/failover", overrides, after), "fresh")).toBe("holds");
  expect(verdictOn(play([copy, "failover"], overrides, after), "fresh")).toMatch(/^violated/);
});

it.each(["sequential", "cap"])("reports that the calls of one-copy/%s are not linearizable", (scenario) => {
  expect(verdictOn(play(`one-copy/${scenario}`), "linearizable")).toMatch(/^violated/);
});

it.each([
  ["accurate", ["6:Run stabilize at N51", "7:Drop GetPredecessor to N56", "9:Look up key 54 from N48"]],
  ["survivor", ["6:crash N48", "7:crash N51"]],
])("blames Chord's failure on the broken assumption “%s”", (id, after) => {
  const run = play("chord/lookup", {}, after);
  const { property, step } = run.violations()[0]!;
  expect(excusesFor(run, property, step).map(({ assumption }) => assumption.id)).toEqual([id]);
});

const situationAfter = (name: string, after: readonly string[]) => {
  const turn = turnAfter(name, after);
  return turn.lab.situation({ ...turn, cursor: turn.run.length }, true);
};

it("says that a pair which has lost both servers is finished", () => {
  const after = ["0:crash B", "1:restart B", "2:crash A", "3:restart A"];
  expect(situationAfter("primary-backup/failover", after)).toMatchObject({ isUnfinished: true, isOver: true });
});

it("describes VMware FT in its own terms, and offers the server that has the data", () => {
  const ft = "primary-backup/output-rule";
  expect(situationAfter(ft, ["0:isolate A"])?.detail).toContain("shared disk");
  expect(situationAfter(ft, ["0:crash A", ...atRest("crash B")])?.offer).toEqual({ kind: "restart", node: "B" });
  expect(situationAfter(ft, ["0:cut A Arbiter", "1:cut B Arbiter", "2:cut A B"])?.headline).toContain("test-and-set");
});
