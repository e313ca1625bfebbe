// Which words a note is attached to: after a selection, after a shortcut, and after an end of its passage has moved.
import { describe, expect, it, vi } from "vitest";
import type { TextSpan } from "#reading/anchors/searchable-text";
import { selectedRange, toLiveRange } from "#programs/webview/notes/page-text";
import { PassageEnds } from "#programs/webview/notes/passage-ends";
import { defaultLocation, selectedPassage } from "#programs/webview/notes/selection-note";
import { trackShortcutSelection } from "#programs/webview/notes/shortcut-selection";
import { statusText } from "../page";
import { control, provide } from "../user";
import { openText } from "./guide-page";

describe("a quotation", () => {
  // The brackets mark the selection, and are not part of the page.
  it.each([
    ["starts after hidden text", "a [<i hidden>x </i>b] c", "b", "a x ", " c"],
    ["ends before hidden text", "a [b <i hidden>x</i>] c", "b", "a ", " x c"],
    ["ends after the last of several gaps", "[a <i hidden>x</i> b <i hidden>y</i> c] d", "a\nb\nc", "", " d"],
    ["does not reach for hidden text that follows it", "[a]b<i hidden>x</i>", "a", "", "bx"],
    ["is not split by hidden white space", "[a<i hidden> </i>b]", "a b", "", ""],
    ["leaves out a cue that the stage shows", '<b class="with-stage">[a <i data-cue>x</i> b]</b>', "a\nb", "", ""],
    ["is never empty, even if all of it is hidden", "a <i hidden>[x]</i> c", "x", "a ", " c"],
  ])("%s", (_, marked, exact, prefix, suffix) => {
    const { text } = openText(`<p data-block="0">${marked.replace(/[[\]]/g, "")}</p>`);
    const plain = marked.replace(/<[^>]*>/g, "");
    const { quote } = text.passageAt({ start: plain.indexOf("["), end: plain.indexOf("]") - 1 });
    expect(quote).toEqual({ exact, prefix, suffix, start: prefix.length });
  });
});

describe("a selection", () => {
  const html = `<h2 id="section-empty"></h2><p data-block="0"><b id="one">One </b><i id="first" class="side-note">First</i><i
id="second" class="side-note">Second</i><b id="two">two</b><span id="card" class="notes-slot">Card</span></p>`;

  it.each([
    ["one", "two", "One two"],
    ["first", "first", "First"],
    ["first", "two", "two"],
    ["first", "second", undefined],
    ["card", "card", undefined],
  ])("of the elements from %s to %s quotes %j", (from, to, exact) => {
    const { find, body, text } = openText(html);
    const range = document.createRange();
    range.setStartBefore(find(`#${from}`));
    range.setEndAfter(find(`#${to}`));
    getSelection()!.removeAllRanges();
    getSelection()!.addRange(range);
    expect(selectedPassage(body, text)?.quote.exact).toBe(exact);
  });

  it("that is missing or empty gives no passage, and a block without text borrows the nearest text", () => {
    const { find, body, text } = openText(html);
    getSelection()!.removeAllRanges();
    expect(selectedPassage(body, text)).toBeUndefined();
    getSelection()!.collapse(find("#one").firstChild, 1);
    expect([selectedRange(), selectedPassage(body, text)]).toEqual([undefined, undefined]);
    expect(defaultLocation(find("h2"), text)).toMatchObject({ quote: { exact: expect.stringMatching(/^One /) } });
  });

  it("across two side notes is painted in each", () => {
    const { text, spanOf } = openText(html);
    expect(text.ranges(spanOf("stSec")).map((range) => String(toLiveRange(range)))).toEqual(["st", "Sec"]);
  });
});

describe("a highlight's command", () => {
  it.each([
    ["takes the words of its shortcut, although the page has stopped the keys", "keeper", "Control+k h", 0, "keeper"],
    ["takes the current words if nothing was selected at its shortcut", "", "Control+k h", 0, "Ships"],
    ["does not take the words of a shortcut that ran some other command", "keeper", "Control+k h", 60_000, "Ships"],
    ["does not take the words on which only the second key was pressed", "keeper", "h", 0, "Ships"],
  ])("%s", async (_, earlier, keys, delayMs, expected) => {
    const { select, press } = openText();
    document.body.addEventListener("keydown", (event) => event.stopPropagation());
    const run = trackShortcutSelection();
    vi.advanceTimersByTime(60_000);
    getSelection()!.removeAllRanges();
    if (earlier) await select(earlier);
    for (const key of keys.split(" ")) await press(key);
    vi.advanceTimersByTime(delayMs);
    await select("Ships");
    const used: string[] = [];
    run("highlight", () => used.push(String(getSelection())));
    expect(used).toEqual([expected]);
  });

  it("takes the words of its shortcut after a click has cleared them", async () => {
    const { select, press } = openText();
    const run = trackShortcutSelection();
    await select("keeper");
    for (const key of ["Control+k", "h"]) await press(key);
    getSelection()!.removeAllRanges();
    const used: string[] = [];
    run("highlight", () => used.push(String(getSelection())));
    expect(used).toEqual(["keeper"]);
  });
});

describe("an end of a passage", () => {
  const sentence = "one two three four five";

  function openEnds(words: string, paragraph = sentence) {
    const page = openText(`<p data-block="1">${paragraph}</p><div data-note="n-1"><button data-adjust></button></div>`);
    const note = { span: page.spanOf(words) };
    const saved: string[] = [];
    const save = ({ start, end }: TextSpan): void => void saved.push(paragraph.slice(start, end));
    const ends = new PassageEnds((id) => ({ id, text: page.text, span: note.span, save }));
    ends.adjust("n-1");
    const pressOn = (end: string, keys: string): void => {
      const handle = control(`${end} of the passage`);
      handle.focus();
      for (const key of keys.split(" ")) page.fire("keydown", handle, { key });
    };
    return { ...page, note, saved, ends, pressOn };
  }

  it.each([
    ["Start", "one two", "ArrowLeft ArrowRight", "two", "Starts with “two”."],
    ["End", "four five", "ArrowRight ArrowLeft", "four", "Ends with “four”."],
    ["End", "two three", "ArrowLeft ArrowLeft", "two", "Ends with “two”."],
  ])("%s of “%s” stops at the edge of the text and at the other end, with %s", (end, words, keys, left, said) => {
    const { pressOn, saved, painted } = openEnds(words);
    pressOn(end, `${keys} Enter`);
    expect([saved, statusText(), painted()]).toEqual([[left], said, {}]);
  });

  it("leaves a character in a script without spaces", () => {
    const { pressOn, saved } = openEnds("二三", "一二三四");
    pressOn("End", "ArrowLeft ArrowLeft Enter");
    expect(saved).toEqual(["二"]);
  });

  it("moves by one word far into a long text", () => {
    const { pressOn, saved } = openEnds("two", "filler ".repeat(60) + sentence);
    pressOn("End", "ArrowRight Enter");
    expect(saved).toEqual(["two three"]);
  });

  it("follows a change from elsewhere, unless it is being moved", () => {
    const { pressOn, saved, note, spanOf, ends } = openEnds("one");
    note.span = spanOf("three");
    ends.refresh();
    pressOn("End", "ArrowRight");
    ends.refresh();
    pressOn("End", "Enter");
    expect(saved).toEqual(["three four"]);
  });

  // The bar marks the caret under the pointer.
  it.each([
    ["Start", "one |two three four five", ["two three"]],
    ["Start", "one two| three four five", []],
    ["End", "one two three four| five", ["three four"]],
    ["End", "one two three |four five", []],
    ["End", "outside the page", []],
  ])("%s, dragged to “%s”, takes the word on the passage's side", (end, marked, expected) => {
    const { fire, find, saved } = openEnds("three");
    const caret = document.createRange();
    caret.setStart(find("p").firstChild!, Math.max(0, marked.indexOf("|")));
    provide(document, { caretRangeFromPoint: () => (marked.includes("|") ? caret : null) });
    for (const type of ["pointerdown", "pointermove", "lostpointercapture"])
      fire(type, control(`${end} of the passage`));
    expect(saved).toEqual(expected);
  });

  it("is hidden while its words are scrolled out of their pane", () => {
    const { fire, find } = openEnds("two");
    const hiddenIfPaneHas = (top: number) => {
      provide(document, {
        elementsFromPoint: (x: number, y: number) => (x > 4 && x < 7 && y > top && y < top + 20 ? [find("p")] : []),
      });
      fire("scroll", "p");
      return document.querySelectorAll(".out-of-view").length;
    };
    expect([100, 300].map(hiddenIfPaneHas)).toEqual([0, 2]);
  });
});
