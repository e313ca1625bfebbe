// Holds the minutes as they are typed. Each question's text is a draft until it has been merged into its file. It
// remains one if the page has no file to write to, or may not show what that file holds.
import { errorMessage } from "#base/errors";
import {
  asStored,
  mayBeMinutes,
  mergeMinutes,
  type MinutedQuestion,
  type Minutes,
  type MinutesChange,
  type MinutesEntry,
  noMinutes,
} from "#reading/minutes/minutes";
import type { NoteContent } from "#reading/model/note";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import { Queue } from "#programs/wire/queue";
import { noteToMyself } from "./note-to-myself";

type SaveStatus =
  | { readonly kind: "saved" | "saving" | "draft" }
  | { readonly kind: "failed"; readonly reason: string };

interface StoreOptions {
  readonly drafts: DraftStore;
  /** Undefined if there is no file to write to. Resolves to undefined if the stored minutes are withheld. */
  readonly save: ((changes: MinutesChange[]) => Promise<Minutes | undefined>) | undefined;
  /** Must store the note, or a draft of it, before it returns. */
  readonly addNote: (note: NoteContent) => void;
  readonly onChange: () => void;
}

const isSame = (one: MinutesEntry, other: MinutesEntry): boolean =>
  one.text === other.text && one.answered === other.answered;
const isUnsaved = (draft: MinutesChange): boolean => !isSame(draft, draft.base) && !isSame(asStored(draft), draft.base);

export class MinutesStore {
  readonly #options: StoreOptions;
  #saved: Minutes;
  /** Saved text as it was typed, because a field must not lose the line break that was just typed. */
  readonly #asTyped = new Map<string, MinutesChange>();
  readonly #queue = new Queue();
  #failure: string | undefined;
  #isWithheld = false;

  constructor(saved: Minutes, options: StoreOptions) {
    this.#options = options;
    this.#saved = saved;
    options.drafts.subscribe(options.onChange);
    void options.drafts.opened.then(() => {
      for (const draft of options.drafts.all("minutes").filter(({ text }) => !mayBeMinutes(text))) {
        this.addNote(draft.text, draft.question);
        options.drafts.discard(draft);
      }
      return options.drafts.all("minutes").length > 0 ? this.sync() : undefined;
    });
  }

  entry(id: string): MinutesEntry {
    return this.#change(id) ?? this.#saved[id] ?? noMinutes;
  }

  get status(): SaveStatus {
    const { drafts, save } = this.#options;
    if (this.#failure !== undefined) return { kind: "failed", reason: this.#failure };
    if (save) return { kind: drafts.all("minutes").some(isUnsaved) ? "saving" : "saved" };
    if (drafts.state.failure === undefined) return { kind: "draft" };
    return { kind: "failed", reason: "The draft could not be stored. Copy the minutes before you leave." };
  }

  /** The new text must satisfy `mayBeMinutes`. */
  edit({ id, text }: MinutedQuestion, change: Partial<MinutesEntry>): void {
    const base = this.#change(id)?.base ?? this.#saved[id] ?? noMinutes;
    this.#keep({ ...this.entry(id), ...change, question: { id, text }, base });
    this.#options.onChange();
  }

  /** Saves a text as a personal note, instead of as minutes. */
  addNote(text: string, stop: MinutedQuestion): void {
    this.#options.addNote(noteToMyself(text, stop));
  }

  /** Saves what is unsaved, and takes in outside edits. Never rejects: a failure appears in `status`. */
  sync(): Promise<void> {
    const { save, drafts, onChange } = this.#options;
    return this.#queue.run(async () => {
      await drafts.opened;
      const sent = save ? [...drafts.all("minutes")] : [];
      try {
        const saved = save ? await save(sent) : this.#saved;
        this.#isWithheld = saved === undefined;
        if (saved) this.#rebase(saved, sent);
        else this.#showOnlyDrafts(sent);
        this.#failure = undefined;
      } catch (error) {
        this.#failure = `Not saved. ${errorMessage(error)}`;
      }
      onChange();
    });
  }

  #change(id: string): MinutesChange | undefined {
    return this.#options.drafts.get("minutes", id) ?? this.#asTyped.get(id);
  }

  #keep(change: MinutesChange): void {
    const draft = { ...change, type: "minutes", key: change.question.id } as const;
    if (isUnsaved(change) || this.#isWithheld) {
      this.#asTyped.delete(draft.key);
      void this.#options.drafts.put(draft);
    } else {
      this.#asTyped.set(draft.key, change);
      this.#options.drafts.discard(draft);
    }
  }

  /** Forgets the stored minutes, and records that `sent` is among them. */
  #showOnlyDrafts(sent: readonly MinutesChange[]): void {
    this.#saved = {};
    this.#asTyped.clear();
    for (const change of sent.filter(isUnsaved))
      this.#keep({ ...(this.#change(change.question.id) ?? change), base: asStored(change) });
  }

  /** Reapplies whatever was typed since `sent` to the minutes that are now in the file. */
  #rebase(saved: Minutes, sent: readonly MinutesChange[]): void {
    this.#saved = saved;
    const unsaved = this.#options.drafts.all("minutes").map((draft) => [draft.key, draft] as const);
    for (const [id, draft] of new Map([...this.#asTyped, ...unsaved])) {
      const base = saved[id] ?? noMinutes;
      const change = sent.find(({ question }) => question.id === id);
      if (!change && isSame(base, draft.base)) continue;
      const expected = change ? asStored(change) : draft.base;
      const isSent = isSame(asStored(draft), expected);
      const merged = isSame(base, expected) ? draft : mergeMinutes(expected, isSent ? expected : draft, base);
      this.#keep({ ...draft, ...merged, base });
    }
  }
}
