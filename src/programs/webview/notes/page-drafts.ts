// Connects a draft store to the browser: its storage, the other tabs, and a warning while text is not stored.
import type { DraftRecord } from "#programs/wire/drafts/draft";
import { DraftStore } from "#programs/wire/drafts/draft-store";
import { DraftJournal, type JournalOptions } from "../platform/draft-journal";
import { htmlElement, quietButton } from "../platform/html-element";
import { watch } from "../platform/store";
import { localStorageIfAllowed } from "../platform/stored";
import { recoverAllDrafts } from "./compat/recover-drafts";

interface PageOptions extends Pick<JournalOptions, "send"> {
  /** Set for a paper: the scope of its drafts. */
  readonly paper?: string;
}

export interface PageDrafts {
  readonly store: DraftStore;
  /** Loads the stored drafts, given those that the host has and the `drafts` of the panel's saved state. */
  readonly open: (fromHost: readonly DraftRecord[], fromPanel?: unknown) => void;
}

export function pageDrafts({ send, paper }: PageOptions): PageDrafts {
  const journalOf = (name: string): DraftJournal =>
    new DraftJournal({
      storage: localStorageIfAllowed(),
      page: (document.body.dataset["text"] ?? "") + name,
      isOnPaper: paper !== undefined,
      send,
    });
  const journal = journalOf(paper === undefined ? "" : `paper:${paper}`);
  const store = new DraftStore(journal.write);
  warnWhileUnstored(store);
  if (!send) {
    addEventListener("storage", ({ key }) => journal.ownsKey(key ?? "") && store.refresh(journal.recover([])));
    addEventListener("beforeunload", (event) => store.state.failure !== undefined && event.preventDefault());
  }
  const open: PageDrafts["open"] = (fromHost, fromPanel) =>
    store.open(recoverAllDrafts({ journal, journalOf, paper, hasHost: send !== undefined }, fromHost, fromPanel));
  return { store, open };
}

function warnWhileUnstored(store: DraftStore): void {
  const warning = htmlElement("p", { className: "banner draft-warning", role: "alert" });
  const retry = quietButton("Try again", () => store.retry());
  const dismiss = quietButton("Dismiss", () => warning.remove());
  watch(
    store,
    ({ failure }) => failure,
    (failure) => {
      if (failure === undefined) return warning.remove();
      warning.replaceChildren(
        `Your draft is not stored, so copy it before you close this page. ${failure} `,
        retry,
        dismiss,
      );
      document.body.append(warning);
    },
  );
}
