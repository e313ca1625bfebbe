// The rows that the planner copies go whole, or not at all.
import { expect, it } from "vitest";
import { editPlan } from "#reading/planner/edit-plan";
import { formatRows } from "#reading/planner/plan-rows";
import { publicPlan, refuseEditsOfMovedText } from "#reading/planner/public-plan";
import { movedTextBetween } from "#reading/season/moved-text";
import { parseFolder, planOf } from "./season-folder";

const file = (number: number, fields: string): string =>
  `---\nid: s${number}\nnumber: ${number}\nmeeting: 2027-02-0${number}\n${fields}\nreadings: []\ngroups: []\n---\n`;

const folder = {
  "season.md": "---\nid: club\ntitle: Club\nwhere: Attic\n---\n",
  "1.md": file(1, "title: Leases\ncall: https://zoom.us/j/81234567890"),
  "2.md": file(2, "title: SECRET\ntags: [private]"),
};

const copied = (files: Record<string, string>, plan = planOf(files)): string =>
  formatRows(publicPlan(plan, parseFolder(files).season), []);

it("copies a meeting with its room and call, and leaves out a private one", () =>
  expect(copied(folder).split("\n").slice(1)).toEqual([
    "2027-02-01\tLeases\t\t\tAttic, https://zoom.us/j/81234567890",
  ]));

it.each(["Ann #private", "Ann %% SECRET %%"])("stops at %j, whether it is saved or only typed", (text) => {
  expect(() => copied({ ...folder, "3.md": file(3, `title: Tides\npresenter: ${text}`) })).toThrow(/^3\.md:6: /);
  const plan = editPlan(planOf(folder), { kind: "describe", key: "1.md", field: "presenter", text });
  expect(() => copied(folder, plan)).toThrow(/^Meeting 1: /);
});

it("refuses to edit a field that has been made private, and edits the one beside it", () => {
  const moved = movedTextBetween(file(3, "title: Tides\npresenter: Ann"), file(3, "title: Tides"));
  const files = { ...folder, "3.md": file(3, "title: Tides"), "members-only/3.md": moved };
  const edit = (field: "title" | "presenter") => () => {
    const plan = editPlan(planOf(files), { kind: "describe", key: "3.md", field, text: "Ann Lee" });
    refuseEditsOfMovedText(planOf(files), plan, parseFolder(files).season);
  };
  expect(edit("presenter")).toThrow("Edit it in members-only/3.md");
  expect(edit("title")).not.toThrow();
});
