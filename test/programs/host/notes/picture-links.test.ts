// Which pictures a note shows, and how its links to them are rewritten for another file.
import { describe, expect, it } from "vitest";
import {
  changeWithPictureLinks,
  picturesIn,
  unusedPictures,
  withoutPicturePaths,
  withPictureLinks,
} from "#programs/host/notes/plans/picture-links";

const name = "n-a.pasted.png";
const [here, there] = [`../pictures/${name}`, `../../pictures/${name}`];
const paths = { from: ["../pictures"], to: "../../pictures" };
const area = { reading: "one", page: "1", quotation: "", picture: "../pictures/n-1.png" };

describe("for another file", () => {
  it.each([
    [`**Look** ![](${here})`, `**Look** ![](${there})`],
    [`![[${here}|200]]`, `![[${there}|200]]`],
    [`![${here}](${here})`, `![${here}](${there})`],
    [`![](sketches/${name})`, `![](sketches/${name})`],
    ["![](../pictures/plan-a.pasted.png)", "![](../pictures/plan-a.pasted.png)"],
    [`[Backup](${here}.zip)`, `[Backup](${here}.zip)`],
  ])("%s becomes %s", (body, expected) => {
    expect(withPictureLinks({ body }, paths)).toEqual({ body: expected });
  });

  it.each([
    [area.picture, "../../pictures/n-1.png"],
    ["sketches/n-1.png", "sketches/n-1.png"],
  ])("the image of an area at %s is linked as %s", (picture, expected) => {
    expect(withPictureLinks({ body: "Text", citation: { ...area, picture } }, paths)).toEqual({
      body: "Text",
      citation: { ...area, picture: expected },
    });
  });

  it("an edit is rewritten together with the text that it started from", () => {
    const editWith = (path: string) =>
      ({
        kind: "edit",
        id: "n-1",
        fields: { body: `![](${path}) More` },
        base: { kind: "note", body: `![](${path})` },
      }) as const;
    expect(changeWithPictureLinks(editWith(here), paths)).toEqual(editWith(there));
  });

  it("a note's text still compares as the same", () => {
    expect(withoutPicturePaths(`![](${here})`)).toBe(withoutPicturePaths(`![](${there})`));
  });
});

it.each([
  [{ body: `**Look** ![](${here})`, citation: area }, [name, "n-1.png"]],
  [{ done: true }, []],
])("with the fields %j, a note shows the pictures %j", (fields, names) => {
  expect(picturesIn(fields)).toEqual(names);
});

it.each([
  ["No picture", false],
  [`![](${here})`, true],
])("a file that says %j still needs its picture: %s", (markdown, isUsed) => {
  expect(unusedPictures([name], [markdown])).toEqual(isUsed ? [] : [name]);
});
