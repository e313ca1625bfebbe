// What keys and clicks do in and around a note's field, and how the result is painted and announced.
import { describe, expect, it, vi } from "vitest";
import { describeChange } from "#programs/webview/notes/change-messages";
import { continueList, pastedPicture, toggleEmphasis, type } from "#programs/webview/notes/field-editing";
import { enableKeyboardSelection } from "#programs/webview/notes/keyboard-selection";
import { MovedNotesNotice } from "#programs/webview/notes/moved-notice";
import { stylesOf } from "#programs/webview/notes/note-highlights";
import { trackShortcutSelection } from "#programs/webview/notes/shortcut-selection";
import { enableUndoKeys } from "#programs/webview/notes/undo-keys";
import { useAutosave } from "#programs/webview/notes/use-autosave";
import { watchForCrashes } from "#programs/webview/platform/broken-page";
import type { Note } from "#programs/wire/note";
import { mountHook } from "../mount-hook";
import { openPage, statusText } from "../page";
import { provide } from "../user";

/** Brackets mark the selection, before and after. */
function typed(marked: string, handle: typeof continueList, event: object): string {
  openPage("", { navigator: { platform: "Linux" } });
  const area = {
    value: marked.replace(/[[\]]/g, ""),
    selectionStart: marked.indexOf("["),
    selectionEnd: marked.indexOf("]") - 1,
    setSelectionRange: (selectionStart: number, selectionEnd: number): void =>
      void Object.assign(area, { selectionStart, selectionEnd }),
    setRangeText(text: string, start: number, end: number): void {
      area.value = area.value.slice(0, start) + text + area.value.slice(end);
      area.setSelectionRange(start + text.length, start + text.length);
    },
    dispatchEvent() {},
  };
  handle(area as never, { preventDefault() {}, stopPropagation() {}, ...event } as never);
  const { value, selectionStart: start, selectionEnd: end } = area;
  return `${value.slice(0, start)}[${value.slice(start, end)}]${value.slice(end)}`;
}

it.each([
  ["b", "a [b] c", "a **[b]** c"],
  ["i", "a[ b ]c", "a *[b]* c"],
  ["b", "a **[b]** c", "a [b] c"],
  ["i", "*[b]*", "[b]"],
  ["i", "**[b]**", "***[b]***"],
  ["b", "*[b]*", "***[b]***"],
  ["i", "***[b]***", "**[b]**"],
  ["b", "a []", "a **[]**"],
  ["b", "**a[]** b", "**a**[] b"],
  ["i", "**a [b]*", "**a *[b]**"],
  ["i", "*[a] b*", "**[a]* b*"],
  ["u", "[a]", "[a]"],
])("Ctrl+%s turns %j into %j", (key, before, after) =>
  expect(typed(before, toggleEmphasis, { key, ctrlKey: true, metaKey: false })).toBe(after),
);

it("only a plain Enter continues a list", () => {
  expect(typed("- a[b]", continueList, { key: "Enter" })).toBe("- a\n- []");
  expect(typed("- a\n- []", continueList, { key: "Enter" })).toBe("- a\n\n[]");
  const held = ["shiftKey", "ctrlKey", "metaKey", "altKey"].map((name) => ({ [name]: true }));
  for (const other of [{ key: "a" }, ...held])
    expect(typed("- a[]", continueList, { key: "Enter", ...other })).toBe("- a[]");
});

it("text that the browser has inserted is not inserted again", () => {
  const area = openPage("<textarea>a</textarea>").find("textarea") as HTMLTextAreaElement;
  provide(document, { execCommand: (_command: string, _ui: boolean, text: string) => Boolean((area.value += text)) });
  area.focus();
  type(area, "b");
  expect(area.value).toBe("ab");
});

it("a picture is pasted unless it comes with text", () => {
  const files = [{ type: "application/pdf" }, { type: "image/png" }];
  const pasted = (text: string) => pastedPicture({ clipboardData: { getData: () => text, files } } as never);
  expect([pasted(""), pasted("A1")]).toEqual([files[1], undefined]);
});

describe("a field saves itself", () => {
  it.each([
    ["on a click elsewhere", "type press click", 1],
    ["only once", "type press click click", 1],
    ["on Tab", "type tab", 1],
    ["on a button pressed by key", "type keyClick", 1],
    ["before a checkbox changes", "type checkbox", 1],
    ["if it was clicked in, with a restored draft", "clickIn press click", 1],
    ["if it was only focused, without a draft", "noDraft focus tab", 1],
    ["not if it was only focused, with a restored draft", "focus tab", 0],
    ["not on a second visit that only focuses it", "type tab focus tab", 1],
    ["not again, once it has no draft", "type tab noDraft tab", 1],
    ["not if it was never entered", "noDraft focusOut press click", 0],
    ["not on its own controls", "type press control", 0],
    ["not on its list of completions", "type press completion", 0],
    ["not on other keys, nor before a click is complete", "type key release", 0],
    ["not at the end of the drag that opened it", "type click", 0],
    ["not while text is selected elsewhere", "type selectOut press click", 0],
    ["although its own text is selected", "type selectIn press click", 1],
    ["not while it is hidden", "type hide tab", 0],
    ["not after it has gone", "type unmount tab", 0],
  ])("%s", (_, steps, saves) => {
    let selection: object = { isCollapsed: true };
    const { page, find, fire } = openPage(
      `<form aria-controls="links"></form><ul id="links"></ul><button></button><input type="checkbox">`,
      {
        getSelection: () => selection,
      },
    );
    const root = Object.assign(find("form"), { checkVisibility: (): boolean => true });
    const control = find("button");
    const field = { hasDraft: true, save: vi.fn(), controls: { current: control } };
    const { unmount } = mountHook(() => useAutosave({ current: root }, field));
    const acts: Record<string, () => unknown> = {
      type: () => fire("input", root),
      focus: () => fire("focusin", root),
      focusOut: () => fire("focusin"),
      clickIn: () => fire("click", root, { detail: 1 }),
      control: () => fire("click", control, { detail: 1 }),
      completion: () => fire("click", "ul", { detail: 1 }),
      press: () => fire("pointerdown"),
      release: () => fire("pointerup"),
      checkbox: () => fire("pointerup", "input"),
      click: () => fire("click", "body", { detail: 1 }),
      keyClick: () => fire("click", "body", { detail: 0 }),
      tab: () => fire("keyup", "body", { key: "Tab" }),
      key: () => fire("keyup", "body", { key: "Alt" }),
      selectOut: () => (selection = { isCollapsed: false, anchorNode: page }),
      selectIn: () => (selection = { isCollapsed: false, anchorNode: root }),
      noDraft: () => (field.hasDraft = false),
      hide: () => (root.checkVisibility = () => false),
      unmount,
    };
    for (const step of steps.split(" ")) acts[step]!();
    expect(field.save).toHaveBeenCalledTimes(saves);
  });
});

it.each([
  ["undoes a change to a note", {}, true, true, [["Undo"]]],
  ["redoes it with Shift", { shiftKey: true }, true, true, [["Redo"]]],
  ["is left to a text field", { target: "textarea" }, true, true, []],
  ["is left alone if there is nothing to undo", {}, false, true, []],
  ["is left to the text that is active", {}, true, false, []],
  ["needs Ctrl", { ctrlKey: false }, true, true, []],
])("Ctrl+Z %s", (_, { target, ...event }: { target?: string; [field: string]: unknown }, can, isActive, calls) => {
  const { fire } = openPage("<textarea></textarea>");
  const step = vi.fn();
  enableUndoKeys({ can: () => can, step } as never, () => isActive);
  const isTaken = fire("keydown", target, { key: "z", ctrlKey: true, ...event });
  expect([isTaken, step.mock.calls]).toEqual([calls.length > 0, calls]);
});

describe("a note's command, arriving after the selection has changed", () => {
  it.each([
    ["highlights the earlier selection, and restores the later", "Ctrl+k h", "highlight", "earlier", "later"],
    ["opens a question on the earlier selection", "Cmd+k q", "question", "earlier", "earlier"],
    ["ignores the shortcut of another kind", "Ctrl+k h", "todo", "later", "later"],
    ["ignores a chord without Ctrl", "k n", "note", "later", "later"],
    ["ignores another chord", "Ctrl+j n", "note", "later", "later"],
    ["ignores a second key with Ctrl", "Ctrl+k Ctrl+n", "note", "later", "later"],
    ["ignores a second key with Cmd", "Cmd+k Cmd+n", "note", "later", "later"],
    ["ignores a chord that has ended", "Ctrl+k x n", "note", "later", "later"],
  ] as const)("%s", (_, keys, kind, used, left) => {
    let words = "earlier";
    const rangeOf = (text: string) => ({ startContainer: text, toString: () => text });
    const selection = {
      rangeCount: 1,
      getRangeAt: () => ({ cloneRange: () => rangeOf(words) }),
      setBaseAndExtent: (start: string) => (words = start),
    };
    const { fire } = openPage("", { getSelection: () => selection });
    const run = trackShortcutSelection();
    for (const key of keys.split(" "))
      fire("keydown", "body", { key: key.at(-1), ctrlKey: key.startsWith("Ctrl"), metaKey: key.startsWith("Cmd") });
    const seen: string[] = [];
    words = "later";
    run(kind, () => seen.push(words));
    seen.push(words);
    words = "last";
    run(kind, () => seen.push(words));
    expect(seen).toEqual([used, left, "last"]);
  });
});

describe("selecting a guide's text by keyboard", () => {
  function start() {
    const steps: string[] = [];
    const selection = {
      isCollapsed: true,
      collapse: () => steps.push("block"),
      collapseToEnd: () => steps.push("end"),
      collapseToStart: () => steps.push("start"),
      removeAllRanges: () => (selection.isCollapsed = true),
      modify: (...words: string[]) => {
        steps.push(words.join(" "));
        selection.isCollapsed = false;
      },
    };
    const { page, fire } = openPage("<textarea></textarea>", { getSelection: () => selection });
    enableKeyboardSelection(() => page);
    const press = (key: string, rest: object = {}, target = "body") =>
      fire("keydown", target, { key, ...rest }) && steps.splice(0).join(", ");
    return { press, selection };
  }
  const shiftKey = true;

  it("begins with Shift and an arrow, moves by word or line, and ends with Escape", () => {
    const { press } = start();
    expect([press("ArrowDown"), press("Escape"), press("a", { shiftKey })]).toEqual([false, false, false]);
    expect(press("ArrowDown", { shiftKey })).toBe("block, extend forward word");
    expect(press("ArrowUp", { shiftKey })).toBe("extend backward line");
    expect(press("ArrowRight")).toBe("end, move forward word, move backward word, extend forward word");
    expect(press("ArrowLeft")).toBe("start, move backward word, extend forward word");
    expect(press("ArrowDown")).toBe("end, move forward line, extend forward word");
    expect([press("a"), press("Escape"), press("ArrowDown")]).toEqual([false, "", false]);
  });

  it("does not break the page when Escape leaves nothing to scroll to", () => {
    const { press, selection } = start();
    const crashed = vi.fn();
    watchForCrashes(crashed, () => {});
    press("ArrowDown", { shiftKey });
    press("Escape");
    expect([selection.isCollapsed, crashed.mock.calls]).toEqual([true, []]);
  });

  it("leaves shortcuts, controls and a selection by mouse alone", () => {
    const { press, selection } = start();
    const held = ["ctrlKey", "metaKey", "altKey", "defaultPrevented"].map((name) => ({ [name]: true }));
    for (const other of held) expect(press("ArrowDown", { shiftKey, ...other })).toBe(false);
    expect(press("ArrowDown", { shiftKey }, "textarea")).toBe(false);
    selection.isCollapsed = false;
    expect(press("ArrowDown", { shiftKey })).toBe(false);
  });
});

it("says once of each note that it has moved, even after a reload", () => {
  const { page } = openPage();
  const said = (notice: MovedNotesNotice, ...ids: string[]) => {
    page.replaceChildren();
    notice.announce(ids);
    return /\S+ notes? now/.exec(statusText())?.[0];
  };
  const notice = new MovedNotesNotice();
  expect([said(notice, "a", "b"), said(notice, "b")]).toEqual(["2 notes now", undefined]);
  expect(said(new MovedNotesNotice(), "a", "b", "c")).toBe("One note now");
});

it.each<[Partial<Note>, string]>([
  [{ kind: "highlight" }, "highlight"],
  [{ kind: "highlight", colour: "pink" }, "pink"],
  [{ kind: "question" }, "plain question"],
  [{ kind: "note", colour: "yellow" }, "highlight note"],
  [{ kind: "todo", colour: "blue", done: true }, "done"],
  [{ kind: "highlight", colour: "blue", author: "mei" }, "theirs"],
])("paints the passage of %j as %j", (note, styles) => expect(stylesOf(note as Note).join(" ")).toBe(styles));

describe("the status line", () => {
  const noteOf = (fields: Partial<Note>) => ({ kind: "note", body: "", ...fields }) as Note;
  const group = { audience: "group" } as const;

  it.each<[Partial<Note>, Partial<Note>, string, string]>([
    [{}, group, "sharing a note", "Note shared with the group."],
    [group, { audience: "personal" }, "unsharing a note", "Moved to your personal folder."],
    [group, { body: "B" }, "editing a note", "Note saved."],
    [{}, { done: true }, "ticking a note", ""],
    [{}, { done: false }, "unticking a note", ""],
    [{ kind: "highlight" }, { colour: "blue" }, "recolouring a highlight", "Colour changed."],
    [{ kind: "highlight" }, { body: "B" }, "editing a highlight", "Highlighted."],
    [{ kind: "question" }, {}, "adjusting a question", "Question adjusted."],
  ])("after a note %j gets %j calls that %j", (before, fields, name, status) => {
    const change = { kind: "edit", id: "a", fields } as never;
    const wording = describeChange({ change, before: noteOf(before), after: noteOf({ ...before, ...fields }) });
    expect([wording.name, wording.status.split(" Earlier")[0]]).toEqual([name, status]);
  });

  it.each<[Partial<Note>, string]>([
    [{ body: "A" }, "Note deleted."],
    [{ body: "A %% B %%" }, "Note and its hidden comment deleted."],
    [{ kind: "highlight" }, "Highlight deleted."],
    [{ kind: "highlight", body: "A" }, "Highlight and its text deleted."],
  ])("after deleting %j says %j", (note, status) => {
    const change = { kind: "delete", id: "a" } as const;
    expect(describeChange({ change, before: noteOf(note), after: undefined }).status).toBe(status);
  });
});
