// A guide with its notes in jsdom: the real view, slots and service, with the browser's storage for a host.
import { onTestFinished, vi } from "vitest";
import { SessionNoteSlots } from "#programs/webview/guide/session-slots";
import type { Passage } from "#programs/webview/notes/note-location";
import { NoteService } from "#programs/webview/notes/note-service";
import type { NotesHost } from "#programs/webview/notes/notes-host";
import { NotesView } from "#programs/webview/notes/notes-view.tsx";
import { pageGroup } from "#programs/webview/notes/page-group";
import { indexPageText, toLiveRange } from "#programs/webview/notes/page-text";
import { selectedPassage } from "#programs/webview/notes/selection-note";
import { browserNotes } from "#programs/webview/site/browser-notes";
import { announce } from "#programs/webview/ui/status";
import type { Note, NoteDraft, NoteGroup } from "#programs/wire/note";
import { MemoryStorage, openTab } from "./memory-storage";
import { openUser, provide, settle } from "../user";

const guide = `<h2 id="section-lamps" data-block="0">Lamps</h2>
<p data-block="1">The keeper lights the lamp at dusk. Ships see it from afar.</p>
<details class="folded"><p data-block="2">Oil arrives by ferry on every second Tuesday.</p></details>
<div data-point="fog"><p data-block="3">What happens in fog?</p></div>`;

/** A pixel for each character, on one line, so that a test can tell where a range is. */
function boxesOf(this: Range): DOMRect[] {
  return [new DOMRect(this.startOffset, 100, this.endOffset - this.startOffset, 20)];
}

/** Opens a text that can be selected and painted. */
export function openText(html = guide) {
  const highlights = new Map<string, ReadonlySet<StaticRange>>();
  class Highlight extends Set<StaticRange> {
    constructor(...ranges: readonly StaticRange[]) {
      super(ranges);
    }
  }
  const user = openUser(`<main><div class="body">${html}</div></main>`, {
    Highlight,
    CSS: { escape: String, highlights },
  });
  provide(document.defaultView!.Range.prototype, { getClientRects: boxesOf });
  provide(document, { elementsFromPoint: () => [user.find('[data-block="1"]')], hasFocus: () => true });
  const body = user.find(".body");
  const text = indexPageText(body);
  const spanOf = (words: string) => {
    const start = text.searched.text.indexOf(words);
    return { start, end: start + words.length };
  };
  return {
    ...user,
    body,
    text,
    spanOf,
    passage: (words: string): Passage => text.passageAt(spanOf(words)),
    select: (words: string): Promise<void> =>
      settle(() => {
        const ranges = text.ranges(spanOf(words));
        const first = ranges[0]!;
        const last = ranges.at(-1)!;
        getSelection()!.setBaseAndExtent(first.startContainer, first.startOffset, last.endContainer, last.endOffset);
        user.fire("selectionchange");
      }),
    /** Returns the words that are painted, by style. */
    painted: (): Record<string, string> =>
      Object.fromEntries(
        [...highlights].flatMap(([name, ranges]) => {
          const words = [...ranges].filter(({ startContainer }) => body.contains(startContainer)).map(toLiveRange);
          return words.length > 0 ? [[name.replace("note-", ""), words.join("|")]] : [];
        }),
      ),
  };
}

/** `on` holds the words that the note quotes. */
export type TestNote = Partial<Note> & { readonly on?: string };

interface Options {
  readonly html?: string;
  readonly group?: Partial<NoteGroup>;
  readonly host?: Partial<NotesHost>;
  /** Left by an earlier page. */
  readonly drafts?: readonly NoteDraft[];
}

/** The notes get the ids "n-1", "n-2" and so on. */
export async function openGuide(notes: readonly TestNote[] = [], { html, group, ...options }: Options = {}) {
  const page = openText(html);
  const initial = notes.map(({ on, ...fields }, at): Note => {
    const { kind: _, ...place } = on === undefined ? { kind: "" } : page.passage(on);
    const blank = { kind: "note", done: false, body: "Mine", created: "", modified: "" } as const;
    return { ...blank, id: `n-${at + 1}`, target: { session: "", ...place }, ...fields };
  });
  const disk = new MemoryStorage({ "idsrg page notes": JSON.stringify(initial) });
  const saved = browserNotes("page", () => {}, disk);
  const drafts = openTab(new MemoryStorage());
  for (const draft of options.drafts ?? []) await drafts.put({ ...draft, type: "note" });
  pageGroup.dispatch(group && { defaultAudience: "personal", isOnlyForPaper: false, ...group });
  const service = new NoteService({ drafts, announce, send: async ({ change }) => ({ note: saved.change(change) }) });
  const host = {
    isShown: () => true,
    openFile: vi.fn<(...args: unknown[]) => void>(),
    askGroup: vi.fn<(...args: unknown[]) => void>(),
    asking: { prepare: vi.fn<(...args: unknown[]) => void>(), open: vi.fn<(...args: unknown[]) => void>() },
    openPaper: vi.fn<(...args: unknown[]) => void>(),
    fieldHost: undefined,
    selectedPassage: () => selectedPassage(page.body, page.text),
    ...options.host,
  };
  const view = new NotesView(service, host);
  onTestFinished(() => {
    view.unmount();
    pageGroup.dispatch(undefined);
  });
  const idle = (): Promise<unknown> => settle(() => vi.advanceTimersByTime(10));
  service.start(saved.all());
  await settle(() => view.mount(new SessionNoteSlots(page.body, page.text)));
  await idle();
  return {
    ...page,
    service,
    view,
    host,
    disk,
    drafts,
    idle,
    stored: saved.all,
    quoted: () => saved.all().map(({ target }) => target.quote?.exact),
    card: (id = "n-1") => page.find(`[data-note="${id}"]`),
  };
}
