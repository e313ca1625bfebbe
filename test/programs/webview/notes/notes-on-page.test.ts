// The order in which a page finds and draws its notes, and that none is left out when it has little idle time.
import { expect, it, vi } from "vitest";
import { SessionNoteSlots } from "#programs/webview/guide/session-slots";
import { type NoteLocation, quoteAt } from "#programs/webview/notes/note-location";
import { NotesOnPage } from "#programs/webview/notes/notes-on-page";
import type { Note } from "#programs/wire/note";
import { openText } from "./guide-page";

/** Each paragraph is one word, and has the top of its box. The viewport is 1092 pixels high. */
const tops = { far: -3000, high: -700, above: -300, top: 10, middle: 500, below: 1500, deep: 1800 };
const words = Object.keys(tops);

function openNotes() {
  const html = Object.entries(tops).map(
    ([word, top], at) => `<div data-box="${top} ${top + 20}"><p data-block="${at}">${word}</p></div>`,
  );
  const text = openText(html.join("\n"));
  const slots = new SessionNoteSlots(text.body, text.text);
  const drawn: string[] = [];
  const page = new NotesOnPage(slots, (_, items) =>
    drawn.push(...items.map(({ location }) => quoteAt(location)!.exact)),
  );
  let waiting: IdleRequestCallback | undefined;
  vi.stubGlobal("requestIdleCallback", (work: IdleRequestCallback) => (waiting = work));
  vi.stubGlobal("cancelIdleCallback", () => (waiting = undefined));
  const idleFor = (ms: number): void => waiting?.({ didTimeout: false, timeRemaining: () => ms });
  const noteOn = (id: string, location: NoteLocation = text.passage(id)) =>
    ({ kind: "note", note: { id, kind: "note" } as Note, location }) as const;
  return { ...text, slots, page, drawn, idleFor, noteOn };
}

it("draws the notes within half a screen at once and the others when it is idle, nearest first", () => {
  const { page, drawn, idleFor, noteOn } = openNotes();
  page.show(words.map((word) => noteOn(word)));
  expect(drawn.splice(0)).toEqual(["middle", "top", "above", "below"]);
  idleFor(0);
  expect(drawn.splice(0)).toEqual(["high"]);
  idleFor(50);
  expect(drawn).toEqual(["deep", "far"]);
});

it("searches from the viewport downwards and then upwards, one note at a time if it is busy", () => {
  const { page, slots, drawn, idleFor, noteOn } = openNotes();
  vi.spyOn(slots, "findWithoutSearch").mockReturnValue(undefined);
  const notes = words.map((word) => noteOn(word));
  page.show(notes);
  // A highlight can be made, and the text clicked, while the search is still going on.
  expect([page.spanOf(notes[0]!.location), page.noteAt(document.body, 0)]).toEqual([undefined, undefined]);
  const periods = words.map(() => (idleFor(0), drawn.splice(0).join()));
  expect(periods).toEqual(["top", "middle", "below", "deep", "above", "high", "far"]);
});

it("draws an unchanged slot again only if that is asked for one of its notes", () => {
  const { page, drawn, noteOn } = openNotes();
  const notes = ["top", "mid", "middle"].map((word) => noteOn(word));
  page.show(notes);
  drawn.length = 0;
  page.show(notes);
  expect(drawn).toEqual([]);
  page.show(notes, ({ location }) => location === notes[1]!.location);
  expect(drawn).toEqual(["mid", "middle"]);
});

it("finds the shortest note under a click, in any paragraph of its passage, and never a draft", () => {
  const { page, noteOn, passage, find } = openNotes();
  const draft = { key: "k", kind: "note", target: { session: "" }, text: "" } as const;
  const notes = ["above\ntop\nmiddle", "middle\nbelow"].map((each) => noteOn(each));
  page.show([...notes, { kind: "draft", draft, location: passage("middle") }]);
  const noteIn = (word: string) => page.noteAt(find(`[data-block="${words.indexOf(word)}"]`).firstChild!, 1)?.id;
  expect(["top", "middle", "deep"].map(noteIn)).toEqual(["above\ntop\nmiddle", "middle\nbelow", undefined]);
});

it("leaves a fold closed if the reader has closed it over an editor", () => {
  const { page, passage, body } = openNotes();
  const fold = document.createElement("details");
  fold.className = "folded";
  fold.append(body.firstElementChild!);
  body.prepend(fold);
  const draft = { key: "k", kind: "note", target: { session: "" }, text: "" } as const;
  const isOpenAfterShowing = (): boolean => {
    fold.open = false;
    page.show([{ kind: "draft", draft, location: passage("far") }]);
    return fold.open;
  };
  expect([isOpenAfterShowing(), isOpenAfterShowing()]).toEqual([true, false]);
});
