// Reads the drafts that earlier releases kept in a page's localStorage and in its panel's state.
import { isObject } from "../base/json";
import type { DraftRecord } from "../wire/drafts/draft";
import { releasedIdPrefix, releasedMinutes, releasedNotes, releasedPoints } from "./draft-formats";

interface EarlierPage {
  readonly page: string;
  readonly isOnPaper: boolean;
  readonly keys: readonly string[];
  /** Returns the parsed value of a key. */
  readonly get: (key: string) => unknown;
}

/** `superseded` has the ids of the host's migrated drafts for which the page's journal was newer. */
export function releasedPageDrafts(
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
  const stored = (name: string): unknown => get(`idsrg ${page} ${name}`);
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

/** Returns the open note editors that a panel's state held, except where the host has a newer draft. */
export const releasedPanelDrafts = (drafts: unknown, isOnPaper: boolean, fromHost: readonly DraftRecord[]) =>
  releasedNotes("panel", drafts, isOnPaper).filter(
    (old) => !fromHost.some(({ draft }) => draft?.key === old.draft?.key),
  );
