// Reads the drafts that earlier releases kept in a page's localStorage and in its panel's state.
import { isObject } from "#base/json";
import type { DraftRecord } from "#programs/wire/drafts/draft";
import type { BrowserKey, RetiredPageValue } from "#programs/wire/stored-keys";
import { releasedIdPrefix, releasedMinutes, releasedNotes, releasedPoints } from "./draft-formats";
import { planDraftMigration } from "./drafts";

interface EarlierPage {
  readonly page: string;
  readonly isOnPaper: boolean;
  readonly keys: readonly BrowserKey[];
  /** Returns the parsed value of a key. */
  readonly get: (key: BrowserKey) => unknown;
}

/** `superseded` has the ids of the host's migrated drafts for which the page's journal was newer. */
function releasedPageDrafts(
  { page, isOnPaper, keys, get }: EarlierPage,
  fromHost: readonly DraftRecord[],
): { readonly records: readonly DraftRecord[]; readonly superseded: readonly string[] } {
  const journals = keys
    .filter((key) => key.startsWith(`idsrg.drafts ${page} `))
    .map((name) => {
      const journal = get(name);
      const { drafts, dropped } = isObject(journal) ? journal : {};
      const records = releasedNotes(name, drafts, isOnPaper);
      const draftKeys: unknown[] = [
        ...records.map(({ draft }) => draft?.key),
        ...(Array.isArray(dropped) ? dropped : []),
      ];
      return { records, prefixes: draftKeys.map((key) => releasedIdPrefix(String(key))) };
    });
  const journaled = journals.flatMap(({ records }) => records);
  const isSuperseded = ({ id }: DraftRecord): boolean =>
    journals.some(({ prefixes }) => prefixes.some((prefix) => id.startsWith(prefix))) &&
    !journaled.some((record) => record.id === id);
  const stored = (name: RetiredPageValue): unknown => get(`idsrg ${page} ${name}`);
  return {
    records: [
      ...releasedNotes(page, stored("drafts"), isOnPaper).filter((record) => !isSuperseded(record)),
      ...journaled,
      ...releasedMinutes(page, stored("meeting minutes")),
      ...releasedPoints(page, stored("meeting questions")),
    ],
    superseded: fromHost.filter(isSuperseded).map(({ id }) => id),
  };
}

interface PageMigration {
  /** Hide the host's drafts for which the page had newer ones. They need not be stored. */
  readonly tombstones: readonly DraftRecord[];
  readonly records: readonly DraftRecord[];
  /** To be stored once all the records are. Undefined if there is nothing to store. */
  readonly ledger: { readonly key: BrowserKey; readonly value: object } | undefined;
}

/** `stored` has the page's own records, and `converted` those that other migrations found for it. */
export function planPageMigration(
  source: EarlierPage,
  fromHost: readonly DraftRecord[],
  stored: readonly DraftRecord[],
  converted: readonly DraftRecord[],
): PageMigration {
  const found = releasedPageDrafts(source, fromHost);
  const key: BrowserKey = `idsrg.migrated ${source.page}`;
  const plan = planDraftMigration([...found.records, ...converted], [...fromHost, ...stored], [source.get(key)]);
  return {
    tombstones: found.superseded.map((id) => ({ id, at: 0, replaces: [id] })),
    records: plan?.records ?? [],
    ledger: plan && { key, value: plan.ledger },
  };
}

/** Returns the open note editors that a panel's state held, except where the host has a newer draft. */
export const releasedPanelDrafts = (drafts: unknown, isOnPaper: boolean, fromHost: readonly DraftRecord[]) =>
  releasedNotes("panel", drafts, isOnPaper).filter(
    (old) => !fromHost.some(({ draft }) => draft?.key === old.draft?.key),
  );
