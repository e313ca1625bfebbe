// Changes a text file that another window or an editor may be changing too. A change is an idempotent function of the
// text. It is applied to the current content, and retried until the file reflects it.
import { readWhenStable, replaceIfUnchanged, retryWhileInUse, type SharedFile, whileLocked } from "./atomic-write";
import { errorWithRemedy } from "#base/save-error";

/** Maps a file's text to its new text. Receives an empty string if the file does not exist. */
export type Change = (text: string) => string | Promise<string>;

/** The file as it is open in an editor. */
export interface OpenDocument {
  text(): string;
  /** Returns false, changing nothing, if the user has typed since `text` was last called. */
  replace(text: string): Promise<boolean>;
  save(): Promise<boolean>;
}

export interface ChangeTarget extends SharedFile {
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

export function applyChange(file: ChangeTarget, change: Change): Promise<void> {
  return retryWhileInUse(file, () => changeUntilApplied(file, change));
}

async function changeUntilApplied(file: ChangeTarget, change: Change): Promise<void> {
  let written: string | undefined;
  let refusals = 0;
  let refused: string | undefined;
  let flushed: string | undefined;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    // After a write, this read verifies it and reports the new content.
    const before = file.dirtyDocument() ? undefined : await readWhenStable(file);
    if (before !== undefined) file.onRead(before);
    if (before !== undefined && before === written) return;
    const visible = file.visibleDocument();
    // An editor that has not caught up with the disk could not save.
    const document = file.dirtyDocument() ?? (visible?.text() === before ? visible : undefined);
    if (document) {
      const outcome = await whileLocked(file, before, () => changeDocument(file, document, change));
      if (outcome === undefined) await file.sleep(backoffMs() * (attempt + 1));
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
      await file.sleep(settleMs * refusals);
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
    const isReplaced = await replaceIfUnchanged(file, before, after);
    // Without jitter, two windows with conflicting changes would keep undoing each other's writes.
    const jitterMs = written === undefined ? 0 : backoffMs() * 4;
    written = isReplaced ? after : undefined;
    // Randomised backoff, which grows until it outlasts a slow writer.
    await file.sleep(isReplaced ? settleMs + jitterMs : backoffMs() * (attempt + 1));
  }
  throw errorWithRemedy("Another program keeps changing this file. Close that program, then try again.");
}

/** Verifies an editor's save. Later typing or a formatter may have changed the `saved` text. */
async function isOnDisk(file: ChangeTarget, document: OpenDocument, saved: string): Promise<boolean> {
  if (file.dirtyDocument()) return true;
  const text = await readWhenStable(file);
  return text === saved || text === document.text();
}

const backoffMs = (): number => (crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) / 8;

/**
 * Replacing a file under unsaved edits, or just before the first of them, would cause a save conflict. The change is
 * therefore made in the editor, and saved with those edits.
 */
async function changeDocument(
  file: ChangeTarget,
  document: OpenDocument,
  change: Change,
): Promise<{ readonly saved: string } | "outdated" | "refused"> {
  const before = document.text();
  const after = await change(before);
  if (document.text() !== before) return "outdated";
  if (after !== before && !(await document.replace(after))) return document.text() === before ? "refused" : "outdated";
  const saved = document.text();
  // A save that a keystroke overtakes reports a failure, although it has written the text.
  return (await document.save()) || (await readWhenStable(file)) === saved ? { saved } : "refused";
}
