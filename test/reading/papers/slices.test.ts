// Cutting a page into a stream of columns, and mapping between the page and the stream.
import { expect, it } from "vitest";
import { inkBoxes, shadesOf } from "#reading/papers/layout/ink";
import { intersection, overlaps, type PageBox, pointBox } from "#reading/papers/layout/page-box";
import { type PageContent, slicePage } from "#reading/papers/layout/slices";
import { cropPage, fromStack, piecesInStack, stackSlices, toStack } from "#reading/papers/layout/stack";

const box = (left: number, top: number, width: number, height: number): PageBox => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});
const column = (left: number, top: number, lines: number): PageBox[] =>
  Array.from({ length: lines }, (_, row) => box(left, top + 12 * row, 240, 9));
const columns = (top: number, lines: number): PageBox[] => [...column(50, top, lines), ...column(310, top, lines)];

/** Slices a page, and checks that everything but its heads lies wholly within exactly one slice. */
function slice(prose: readonly PageBox[], other: readonly PageBox[] = [], rest: Partial<PageContent> = {}) {
  const kept = [...prose, ...other];
  const ink = [...kept, ...(rest.heads ?? [])];
  const slices = slicePage({
    height: 792,
    ink,
    text: prose,
    prose,
    heads: [],
    floats: [],
    sideways: [],
    middle: 300,
    ...rest,
  });
  for (const each of kept)
    expect(slices.filter((part) => overlaps(part, each)).map((part) => intersection(part, each))).toEqual([each]);
  return slices;
}
const kinds = (...page: Parameters<typeof slice>): string =>
  slice(...page)
    .map(({ kind }) => kind)
    .join(" ");

it("a figure that spans the page is read whole, with the labels that do not cross the gutter", () => {
  const slices = slice(columns(300, 30), [box(100, 60, 400, 150), box(60, 214, 40, 8)]);
  expect(slices.map(({ kind }) => kind)).toEqual(["wide", "left", "right"]);
  expect(slices[0]?.bottom).toBeGreaterThan(222);
});

it("the short last line of a wide caption stays with its figure", () => {
  const [figure] = slice([box(50, 232, 200, 9), ...columns(270, 30)], [box(100, 60, 400, 150), box(50, 220, 500, 9)]);
  expect(figure).toMatchObject({ kind: "wide", bottom: 244 });
});

it("the file's order decides how columns continue around a figure in mid-page", () => {
  const figure = [box(100, 300, 400, 100)];
  expect(kinds([...columns(60, 15), ...columns(450, 15)], figure)).toBe("left right wide left right");
  const downFirst = [50, 310].flatMap((left) => [...column(left, 60, 15), ...column(left, 450, 15)]);
  expect(kinds(downFirst, figure)).toBe("left wide left right right");
});

it("a page stays whole if something bridges its columns, or if the paper has none", () => {
  expect(kinds(columns(60, 40), [box(200, 200, 200, 200)])).toBe("page");
  expect(kinds(columns(60, 40), [], { middle: undefined })).toBe("page");
  expect(kinds([])).toBe("");
});

it("only running heads are left out, and a comment in the margin stays with its column", () => {
  const [left, right] = slice(columns(60, 40), [box(560, 200, 45, 30)], { heads: [box(295, 750, 10, 8)] });
  expect([left?.bottom, right?.right]).toEqual([540, 608]);
  const stamp = box(15, 200, 14, 300);
  expect(kinds(columns(60, 40), [stamp], { sideways: [stamp] })).toBe("stamp left right");
});

it("the stream puts the right column below the left, shrinks a wide figure, and maps points both ways", () => {
  const stack = stackSlices(slice(columns(300, 30), [box(50, 60, 500, 150)]), 270)!;
  expect(stack.parts.map(({ scale }) => scale.toFixed(1))).toEqual(["0.5", "1.0", "1.0"]);
  const points = [pointBox(400, 100), pointBox(60, 650), pointBox(320, 305)];
  const placed = points.map((point) => toStack(stack, point));
  expect(placed.map(({ top }) => top)).toEqual(placed.map(({ top }) => top).toSorted((a, b) => a - b));
  placed.forEach((point, at) => {
    expect(fromStack(stack, point).left).toBeCloseTo(points[at]!.left);
    expect(fromStack(stack, point).top).toBeCloseTo(points[at]!.top);
  });
  const figure = box(100, 80, 200, 40);
  expect(fromStack(stack, toStack(stack, figure)).bottom).toBeCloseTo(figure.bottom);
  expect(stack.parts[0].x, "a margin remains").toBeGreaterThan(0);
  // A link's destination lies just above and to the left of its text.
  expect(toStack(stack, pointBox(302, 292)).top).toBe(stack.parts[2]?.y);
  const [, left, right] = stack.parts;
  expect(toStack(stack, pointBox(left!.slice.right - 1, 400)).top, "a line's end stays in its column").toBeLessThan(
    right!.y,
  );
  expect(right!.y - left!.y - (left!.slice.bottom - left!.slice.top), "one runs on into the other").toBeCloseTo(0);
  expect(piecesInStack(stack, box(200, 400, 200, 50))).toHaveLength(2);
});

const head = box(50, 30, 100, 8);

it.each<[string, PageBox, PageBox[], number]>([
  ["a running head is left out", head, [], 60],
  ["so is the rule below it", head, [box(50, 42, 500, 1)], 60],
  ["a table's rule is kept", head, [box(50, 56, 500, 1)], 56],
  ["a head that touches the text is kept", box(50, 48, 100, 8), [], 48],
  ["a figure below it is kept", head, [box(50, 45, 500, 8)], 45],
  ["a rule far below it is kept", box(50, 10, 100, 8), [box(50, 42, 500, 1)], 42],
  ["a head beside a drawing is kept", head, [box(400, 30, 20, 8)], 30],
])("%s", (_, text, drawn, top) => {
  const prose = columns(60, 40);
  const ink = [text, ...drawn, ...prose];
  const slices = slicePage({
    height: 792,
    ink,
    text: prose,
    prose,
    heads: [text],
    floats: [],
    sideways: [],
    middle: undefined,
  });
  expect(slices).toMatchObject([{ top: top - 3 }]);
});

it("a page is read in columns only if one of them has three lines", () => {
  expect(kinds(columns(60, 2))).toBe("page");
  expect(kinds([...column(50, 60, 3), ...column(310, 60, 1)])).toBe("left right");
  expect(kinds(column(310, 60, 3))).toBe("right");
});

it("a page stays whole if one overlong line bridges columns whose lines are staggered", () =>
  expect(kinds([...column(50, 60, 20), ...column(310, 66, 20), ...columns(400, 10)], [box(280, 120, 40, 9)])).toBe(
    "page",
  ));

it.each([
  ["fills the gutter", [box(50, 62, 258, 40)]],
  ["has a rule that reaches under the other column", [box(50, 70, 262, 1), box(60, 75, 200, 25)]],
])("a table that %s does not halve its page", (_, table) => {
  const prose = [...column(50, 120, 35), ...column(310, 66, 40)];
  const ink = [...prose, ...table];
  const page = { height: 792, ink, text: prose, prose, floats: [], heads: [], sideways: [], middle: 300 };
  const [left, right, ...rest] = slicePage(page);
  expect([left?.kind, right?.kind, rest]).toEqual(["left", "right", []]);
  expect(left?.right).toBeGreaterThanOrEqual(308);
  expect(right?.left).toBeGreaterThanOrEqual(left!.right);
  expect(right?.left).toBeLessThan(310);
});

it.each([
  ["stays in one piece", 10, "wide left right"],
  ["is read in columns if it fills most of the page", 42, "left right wide left right"],
])("a wide figure whose halves look like text %s", (_, lines, expected) => {
  const caption = box(50, 70 + 12 * lines, 500, 9);
  const floats = [box(48, 58, 504, caption.bottom - 56)];
  expect(kinds([...columns(60, lines), ...columns(caption.bottom + 20, 8)], [caption], { floats })).toBe(expected);
});

it("a wide figure at the foot of the page comes last, even if the left column is finished first", () => {
  const downFirst = [50, 310].flatMap((left) => [...column(left, 60, 15), ...column(left, 450, 10)]);
  expect(kinds(downFirst, [box(100, 300, 400, 100), box(100, 620, 400, 80)])).toBe("left wide left right right wide");
});

it("a stamp may be in the right margin, and the borders of close slices do not overlap", () => {
  const stamp = box(580, 200, 14, 300);
  expect(kinds(columns(60, 40), [stamp], { sideways: [stamp] })).toBe("stamp left right");
  const [left, right] = slice([...column(50, 60, 9), ...column(295, 60, 9)]);
  expect([left?.right, right?.left]).toEqual([292.5, 292.5]);
});

it("the gutter is found even if the columns are off centre", () =>
  expect(kinds(columns(60, 40), [], { middle: 325 })).toBe("left right"));

it.each([
  ["too short", box(15, 200, 14, 90)],
  ["too close to the text", box(30, 200, 14, 300)],
])("sideways text that is %s is no stamp", (_, label) =>
  expect(kinds(columns(60, 40), [label], { sideways: [label] })).toBe("left right"),
);

it("a place in the stream never maps to the stamp, and a box is clipped to its column", () => {
  const stamp = box(15, 200, 14, 300);
  const stack = stackSlices(slice(columns(60, 40), [stamp], { sideways: [stamp] }), 270)!;
  const [, left] = stack.parts;
  expect(stack.parts[0].scale * 306).toBeCloseTo(0.6 * 270);
  expect(toStack(stack, pointBox(20, 300)).left).toBe(left?.x);
  expect(fromStack(stack, pointBox(100, 20)).top).toBe(left?.slice.top);
  expect(fromStack(stack, pointBox(100, stack.height + 50))).toMatchObject({ left: 395, top: 540 });
  expect(piecesInStack(stack, box(0, 300, 100, 10))).toHaveLength(1);
});

it.each([
  ["is centred in a wider stream", 600, box(150, 40, 20, 10)],
  ["shrinks to a narrower one", 200, box(25, 20, 10, 5)],
])("a cropped page %s", (_, width, placed) => {
  const stack = cropPage({ width: 612, height: 792 }, 100, 500, width);
  expect(stack).toMatchObject({ isCut: false, height: 792 * Math.min(1, width / 400) });
  expect([toStack(stack, box(150, 40, 20, 10)), fromStack(stack, placed)]).toEqual([placed, box(150, 40, 20, 10)]);
});

it("ink is whatever is not white, however pale, and nearby marks are joined", () => {
  const rows = ["          ", " # .      ", " #      # ", "        # "];
  const data = [...rows.join("")].flatMap((mark) => [255, 255, { "#": 0, ".": 240 }[mark] ?? 255, 255]);
  expect(inkBoxes(shadesOf({ data: new Uint8ClampedArray(data), width: 10, height: 4 }))).toEqual([
    box(1, 1, 3, 2),
    box(8, 2, 1, 2),
  ]);
});

it("authors who stand side by side stay with the title, but a figure above the right column stays there", () => {
  const at = (left: number, top: number, width = 240) => ({ left, top, right: left + width, bottom: top + 9 });
  const [left = [], right = []] = [50, 320].map((x) => [200, 212, 224, 236].map((y) => at(x, y)));
  const [title, one, other] = [at(180, 100), at(120, 170, 80), at(400, 170, 80)];
  const holderOfOther = (text: readonly (typeof title)[]) =>
    slicePage({
      height: 792,
      ink: text,
      text,
      prose: [...left, ...right],
      heads: [],
      floats: [],
      sideways: [],
      middle: 305,
    }).find((slice) => slice.right > other.right && slice.bottom > other.bottom)?.kind;
  expect(holderOfOther([title, one, other, ...left, ...right])).toBe("wide");
  expect(holderOfOther([title, one, ...left, other, ...right])).toBe("right");
});
