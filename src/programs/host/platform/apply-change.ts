// Changes a text file that another window or an editor may be changing too. A change is an idempotent function of the
// text. It is applied to the current content, and retried until the file reflects it.
import { errorWithRemedy } from "#base/save-error";
import { tryChange } from "#programs/writer/change-files";
import { type Disk, perform, runAsync } from "#programs/writer/disk";
import { whileLocked } from "#programs/writer/temp-files";

/** Maps a file's text to its new text. Receives an empty string if the file does not exist. */
export type Change = (text: string) => string | Promise<string>;

/** The file as it is open in an editor. */
export interface OpenDocument {
  text(): string;
  /** Returns false, changing nothing, if the user has typed since `text` was last called. */
  replace(text: string): Promise<boolean>;
  save(): Promise<boolean>;
}

export interface ChangeTarget {
  readonly disk: Disk;
  readonly path: string;
  /** Ignores unsaved edits. Empty if the file does not exist. */
  read(): Promise<string>;
  dirtyDocument(): OpenDocument | undefined;
  /** The file's document if it is on screen, where the user may start typing at any moment. */
  visibleDocument(): OpenDocument | undefined;
  /** Called with the file's content on disk after every read and write. */
  onRead(text: string): void;
}

const attemptsMax = 60;
/**
 * The number of refused edits or saves after which to give up. Refusals are brief during a reload, but persist during
 * a conflict.
 */
const refusalsMax = 5;
/** How long to wait before verifying a write, so as to detect writers that ignore the lock. */
const settleMs = 50;

export async function applyChange(file: ChangeTarget, change: Change): Promise<void> {
  const { disk, path } = file;
  let written: string | undefined;
  let refusals = 0;
  let refused: string | undefined;
  let flushed: string | undefined;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    // After a write, this read verifies it and reports the new content.
    const before = file.dirtyDocument() ? undefined : await file.read();
    if (before !== undefined) file.onRead(before);
    if (before !== undefined && before === written) return;
    const visible = file.visibleDocument();
    // An editor that has not caught up with the disk could not save.
    const document = file.dirtyDocument() ?? (visible?.text() === before ? visible : undefined);
    if (document) {
      const outcome = await changeDocument(file, document, change, before);
      if (outcome === undefined) await disk.sleep(backoffMs() * (attempt + 1));
      if (outcome === undefined || outcome === "outdated") continue;
      if (outcome !== "refused") {
        if (await isOnDisk(file, document, outcome.saved)) return file.onRead(document.text());
        continue;
      }
      // A keystroke also refuses an edit or a save, so only the refusals of one and the same text add up.
      if (document.text() !== refused) [refused, refusals] = [document.text(), 0];
      if (++refusals === refusalsMax)
        throw errorWithRemedy(
          "The file has unsaved edits that could not be saved. Save it in its editor, then try again.",
        );
      await disk.sleep(settleMs * refusals);
      continue;
    }
    if (before === undefined) continue;
    // A document counts as clean after a save even if a keystroke arrived during it. Saving again tells that case from
    // an editor that is behind, which has nothing to save.
    if (visible && visible.text() !== flushed) {
      flushed = visible.text();
      await visible.save();
      continue;
    }
    const after = await change(before);
    if (after === before) return;
    const isReplaced = (await runAsync(tryChange(disk, [{ path, before, after }]))) === undefined;
    // Without jitter, two windows with conflicting changes would keep undoing each other's writes.
    const jitterMs = written === undefined ? 0 : backoffMs() * 4;
    written = isReplaced ? after : undefined;
    // Randomised backoff, which grows until it outlasts a slow writer.
    await disk.sleep(isReplaced ? settleMs + jitterMs : backoffMs() * (attempt + 1));
  }
  throw errorWithRemedy("Another program keeps changing this file. Close that program, then try again.");
}

/** Verifies an editor's save. Later typing or a formatter may have changed the `saved` text. */
async function isOnDisk(file: ChangeTarget, document: OpenDocument, saved: string): Promise<boolean> {
  if (file.dirtyDocument()) return true;
  const text = await file.read();
  return text === saved || text === document.text();
}

const backoffMs = (): number => (crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) / 8;

/**
 * Replacing a file under unsaved edits, or just before the first of them, would cause a save conflict. The change is
 * therefore made in the editor, and saved with those edits. Returns undefined if another writer holds the lock, or if
 * `onDisk` is given and the file no longer contains it.
 */
async function changeDocument(
  file: ChangeTarget,
  document: OpenDocument,
  change: Change,
  onDisk: string | undefined,
): Promise<Outcome | undefined> {
  const { disk, path } = file;
  const before = document.text();
  const after = await change(before);
  const save = async (): Promise<Outcome | undefined> => {
    if (onDisk !== undefined && (await file.read()) !== onDisk) return undefined;
    if (document.text() !== before) return "outdated";
    if (after !== before && !(await document.replace(after)))
      return document.text() === before ? "refused" : "outdated";
    const saved = document.text();
    // A save that a keystroke overtakes reports a failure, although it has written the text.
    return (await document.save()) || (await file.read()) === saved ? { saved } : "refused";
  };
  // A temp file would recreate the folder of a missing file, which the editor may yet refuse to do.
  if ((await runAsync(perform(disk, () => disk.stat(path)))) === undefined) return save();
  // The editor saves in place, and does not notice a short write, so the disk must have room for the text.
  const size = new TextEncoder().encode(`\uFEFF${after}`).length;
  return (await runAsync(whileLocked(disk, await disk.resolve(path), { size }, () => perform(disk, save))))?.result;
}

type Outcome = { readonly saved: string } | "outdated" | "refused";
