// Where the user was: the last session and simulation of this workspace, and each session's scroll positions and open
// folds. The positions are in the progress file. The workspace's state has those in a PDF that has only been viewed,
// and those that releases up to 0.13 stored. Other windows share both stores, so every access reads the stored value.
// Entries are validated one by one, and a write preserves those that it does not replace.
import * as z from "zod/mini";
import { isObject, type JsonObject } from "#base/json";
import { paperViewportSchema, type PaperViewport } from "#programs/wire/paper-viewport";
import { readingPositionSchema, type ReadingPosition } from "#programs/wire/reader";
import { savedLabSchema, type SavedLab } from "#programs/wire/run";
import type { RetiredStateKey, StateKey } from "#programs/wire/stored-keys";
import { isSameJson } from "./progress-document";

/** The subset of vscode.Memento in use. */
export interface StateStore {
  get(key: StateKey | RetiredStateKey): unknown;
  update(key: StateKey, value: unknown): PromiseLike<void>;
}

export type ListableStore = StateStore & { keys(): readonly string[] };

/** The stored lists, whose rows are [session URI, value], most recent last. `papers` has a reading id in between. */
type Table = "places" | "unfolded" | "papers";

/** The progress file, which has a record of positions for each session. */
interface PositionStore {
  readonly store: StateStore;
  /** The extension's folder, whose name changes with each release. */
  readonly extensionUri: string;
  /** Whether a session may leave a trace in the personal folder. */
  readonly accepts: (session: string) => boolean;
}

const tables: readonly Table[] = ["places", "unfolded", "papers"];
const storageKey = "idsrg.progress";
const maxRows = 100;
const anchorsSchema = z.array(z.string());

const hasKey = (row: unknown, key: readonly string[]): row is readonly unknown[] =>
  Array.isArray(row) && key.every((part, index) => row[index] === part);

const recordKey = ({ extensionUri }: PositionStore, [session = ""]: readonly string[]): StateKey =>
  `idsrg.position ${session.startsWith(`${extensionUri}/`) ? session.slice(extensionUri.length + 1) : session}`;

const entryName = (table: Table, key: readonly string[]): string => [table, ...key.slice(1)].join(" ");

export class ReadingProgress {
  readonly #memory: StateStore;
  readonly #sceneListeners = new Set<() => void>();
  readonly #onWriteFailed: ((error: unknown) => void) | undefined;
  readonly #positions: PositionStore | undefined;

  constructor(memory: StateStore, onWriteFailed?: (error: unknown) => void, positions?: PositionStore) {
    this.#positions = positions;
    this.#memory = memory;
    this.#onWriteFailed = onWriteFailed;
  }

  get session(): string | undefined {
    return z.string().safeParse(this.#stored["session"]).data;
  }

  /** The last simulation. It is always restored beside its session, so there is no record of which had the focus. */
  get lab(): SavedLab | undefined {
    return savedLabSchema.safeParse(this.#stored["lab"]).data;
  }

  placeIn(session: string): ReadingPosition | undefined {
    return this.#find("places", [session], readingPositionSchema);
  }

  opened(session: string): void {
    if (this.session !== session) this.#save({ session });
  }

  reached(session: string, at: ReadingPosition): void {
    const isOtherScene = this.placeIn(session)?.scene !== at.scene;
    this.opened(session);
    this.#put("places", [session], at);
    if (isOtherScene) for (const listener of this.#sceneListeners) listener();
  }

  forgetFurthest(session: string): void {
    const place = this.placeIn(session);
    if (place) this.#put("places", [session], { ...place, furthest: "" });
  }

  onDidReachScene(listener: () => void): { dispose(): void } {
    this.#sceneListeners.add(listener);
    return { dispose: () => void this.#sceneListeners.delete(listener) };
  }

  paperView(session: string, reading: string): PaperViewport | undefined {
    return this.#find("papers", [session, reading], paperViewportSchema);
  }

  reachedInPaper(session: string, reading: string, view: PaperViewport): void {
    this.#put("papers", [session, reading], view);
  }

  unfoldedIn(session: string): readonly string[] {
    return this.#find("unfolded", [session], anchorsSchema) ?? [];
  }

  unfolded(session: string, anchors: readonly string[]): void {
    this.#put("unfolded", [session], anchors);
  }

  ran(lab: SavedLab): void {
    this.#save({ lab });
  }

  /**
   * Returns the run stored here if it is newer than the webview's, saved at time `savedAt`, or if the webview has none
   * (null).
   */
  laterLab(id: string, savedAt: number | null): SavedLab | undefined {
    const { lab } = this;
    return lab?.setup.lab === id && (savedAt === null || (lab.keptAt ?? 0) > savedAt) ? lab : undefined;
  }

  /** Forgets a simulation that the user closed, so that it is not restored. */
  closedLab(id: string): void {
    if (this.lab?.setup.lab === id) this.#save({ lab: undefined });
  }

  /** Copies to the progress file those positions in the workspace's state that it lacks. */
  migrate(): void {
    for (const table of tables)
      for (const row of this.#rows(table).filter(Array.isArray)) {
        const key = row.slice(0, table === "papers" ? 2 : 1).map(String);
        if (this.#record(key)[entryName(table, key)] === undefined) this.#putInFile(table, key, row[key.length], {});
      }
  }

  get #stored(): JsonObject {
    const stored = this.#memory.get(storageKey);
    return isObject(stored) ? stored : {};
  }

  #rows(table: Table): readonly unknown[] {
    const rows = this.#stored[table];
    return Array.isArray(rows) ? rows : [];
  }

  #find<Value>(table: Table, key: readonly string[], schema: z.ZodMiniType<Value>): Value | undefined {
    const inFile = this.#record(key)[entryName(table, key)];
    return schema.safeParse(inFile ?? this.#rows(table).find((each) => hasKey(each, key))?.[key.length]).data;
  }

  #put(table: Table, key: readonly string[], value: unknown): void {
    // Of two computers' records, a merge prefers the later.
    if (this.#putInFile(table, key, value, { movedAt: Date.now() })) return;
    const others = this.#rows(table).filter((row) => !hasKey(row, key));
    this.#save({ [table]: [...others, [...key, value]].slice(-maxRows) });
  }

  /** Returns false if the position does not belong in the file. */
  #putInFile(table: Table, key: readonly string[], value: unknown, fields: JsonObject): boolean {
    if (!this.#positions?.accepts(key[0] ?? "")) return false;
    const record = this.#record(key);
    const name = entryName(table, key);
    if (!isSameJson(record[name], value))
      void this.#positions.store
        .update(recordKey(this.#positions, key), { ...record, [name]: value, ...fields })
        .then(undefined, this.#onWriteFailed);
    return true;
  }

  #record(key: readonly string[]): JsonObject {
    const record = this.#positions?.store.get(recordKey(this.#positions, key));
    return isObject(record) ? record : {};
  }

  #save(fields: JsonObject): void {
    const next = { ...this.#stored, ...fields };
    void this.#memory.update(storageKey, next).then(undefined, this.#onWriteFailed);
  }
}
