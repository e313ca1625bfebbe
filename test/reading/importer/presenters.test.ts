// Finding presenters without a column or label for them.
import { expect, it } from "vitest";
import { readGroupPage } from "#reading/importer/read-page";
import { table, writtenDown } from "./written-down";

it("finds the presenter after a topic", () => {
  const page = table("Date | Topic", "2027-01-05 | Logs (presented by Ada)", "2027-01-12 | Locks compiled by Hand");
  expect(writtenDown(page)).toEqual(["2027-01-05 | Logs | Ada", "2027-01-12 | Locks compiled by Hand | "]);
});

it("keeps the second talk on a line as text", () => {
  const page = ["## Programme", "", "2027-01-05. **Ada Holm** : « Un » et **Bo Lind** : « Deux »", ""];
  const more = ["2027-01-12. **Cy Ege** : « Trois »", "", "2027-01-19. **Di Fey** : « Quatre »"];
  expect(readGroupPage([...page, ...more].join("\n"), "page").sessions[0]).toMatchObject({
    title: "Un",
    presenter: "Ada Holm",
    kept: ["et **Bo Lind** : « Deux »"],
  });
});

it("reads headings as presenters once they are marked so", () => {
  const page = ["## 2027-01-05 Ada", "[Old logs](https://example.org/a)", "## 2027-01-12 Bo", "Tea."];
  expect(writtenDown(page, { columns: {}, lines: {}, similarLines: { "##": "presenter" } })).toEqual([
    "2027-01-05 | Old logs | Ada | Old logs <https://example.org/a>",
    "2027-01-12 | Tea. | Bo",
  ]);
});
