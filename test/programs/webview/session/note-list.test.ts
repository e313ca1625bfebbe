// Which notes of a long list are rendered, and when the list scrolls along with the paper.
import { expect, it } from "vitest";
import { useListWindow } from "#programs/webview/session/paper/use-list-window";
import { mountHook } from "../mount-hook";
import { openPage } from "../page";

const ids = Array.from({ length: 200 }, (_, at) => `n${at}`);

function list(index: number, { hasFocus = false, latest = "" } = {}) {
  const scrolls: string[] = [];
  const position = { page: 1, index, latest };
  const typing = { isOn: false };
  const root = {
    contains: () => hasFocus,
    closest: () => ({ scrollTo: () => scrolls.push("top") }),
    querySelector: (selector: string) => {
      if (selector === "textarea:focus") return typing.isOn;
      const scrollIntoView = ({ block }: ScrollIntoViewOptions) => scrolls.push(`${/n\d+/.exec(selector)} ${block}`);
      return { closest: () => ({ scrollIntoView }) };
    },
  };
  const { fire } = openPage(`<div class="notes-slot"><p data-note="n7"><button></button></p></div>`, {
    requestAnimationFrame: (draw: () => void) => draw(),
    cancelAnimationFrame: () => {},
  });
  const { after } = mountHook(() => useListWindow({ current: root as unknown as HTMLElement }, ids, position));
  const move = (change: Partial<typeof position>): string => {
    const { start, end } = after(() => Object.assign(position, change));
    return `${start}-${end}`;
  };
  const input = (type: string, isInList: boolean) =>
    after(() => fire(type, "body", { composedPath: () => (isInList ? [root] : []) }));
  return { after, move, input, scrolls, typing };
}

it("renders fifty notes, and others once the page's note is within ten of their end or before them", () => {
  const { move } = list(0);
  expect([40, 41, 31, 30, 4].map((index) => move({ index }))).toEqual(["0-50", "31-81", "31-81", "20-70", "0-50"]);
});

it("adds fifty notes at either end on request", () => {
  const { after } = list(70);
  expect(after(({ showMore }) => showMore())).toMatchObject({ start: 60, end: 160 });
  expect([1, 2].map(() => after(({ showEarlier }) => showEarlier()).start)).toEqual([10, 0]);
});

it("puts the page's note at the top, and brings a new or focused note into view", () => {
  const { after, move, scrolls } = list(0, { latest: "n9" });
  for (const change of [{ index: 1 }, { latest: "n0" }, { latest: "filtered out" }]) move(change);
  after(() => document.querySelector("button")!.focus());
  expect(scrolls).toEqual(["top", "n1 start", "n0 nearest", "n7 nearest"]);
});

it("stays put when it opens on a focused note, and while the reader presses or types in it", () => {
  const { move, input, scrolls, typing } = list(3, { hasFocus: true });
  input("pointerdown", true);
  move({ index: 4 });
  input("wheel", false);
  move({ index: 5 });
  typing.isOn = true;
  move({ index: 6 });
  expect(scrolls).toEqual(["n5 start"]);
});
