// Changes a text file that another window or an editor may be changing too. A change is an idempotent function of the
// text. It is applied to the current content, and retried until the file reflects it.
import { readWhenStable, replaceIfUnchanged, type SharedFile } from "./atomic-write";
import { errorWithRemedy, isFileInUse } from "../../base/save-error";

/** Maps a file's text to its new text. Receives an empty string if the file does not exist. */
export type Change = (text: string) => string | Promise<string>;

/** The file as it is open in an editor, with unsaved edits. */
export interface DirtyDocument {
  text(): string;
  replace(text: string): Promise<boolean>;
  save(): Promise<boolean>;
}

export interface ChangeTarget extends SharedFile {
  dirtyDocument(): DirtyDocument | undefined;
  /** Called with the file's content on disk after every read and write. */
  onRead(text: string): void;
}

const attemptsMax = 60;
/**
 * The number of refused edits or saves after which to give up. Refusals are brief during a reload or typing, but
 * persist during a conflict.
 */
const refusalsMax = 5;
/** How long to wait before verifying a write, so as to detect writers that ignore the lock. */
const settleMs = 50;

/** The waits between attempts while a virus scanner or a sync program holds the file, as they do on Windows. */
const inUseWaitsMs = [100, 200, 400, 800, 1600];

/** Repeats an idempotent step for as long as its file may be held only briefly. */
export async function retryWhileInUse<T>(file: Pick<SharedFile, "sleep">, step: () => Promise<T>): Promise<T> {
  for (const waitMs of inUseWaitsMs) {
    try {
      return await step();
    } catch (error) {
      if (!isFileInUse(error)) throw error;
      await file.sleep(waitMs);
    }
  }
  return step();
}

export function applyChange(file: ChangeTarget, change: Change): Promise<void> {
  return retryWhileInUse(file, () => changeUntilApplied(file, change));
}

async function changeUntilApplied(file: ChangeTarget, change: Change): Promise<void> {
  let written: string | undefined;
  let refusals = 0;
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const document = file.dirtyDocument();
    if (document) {
      const outcome = await changeDocument(document, change);
      if (outcome === "saved") return file.onRead(document.text());
      if (outcome === "outdated") continue;
      if (++refusals === refusalsMax)
        throw errorWithRemedy(
          "The file has unsaved edits that could not be saved. Save it in its editor, then try again.",
        );
      await file.sleep(settleMs * refusals);
      continue;
    }
    // After a write, this read verifies it and reports the new content.
    const before = await readWhenStable(file);
    file.onRead(before);
    if (before === written) return;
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

const backoffMs = (): number => (crypto.getRandomValues(new Uint8Array(1))[0] ?? 0) / 8;

/** Replacing a file that has unsaved edits would cause a save conflict, so the change is saved with those edits. */
async function changeDocument(document: DirtyDocument, change: Change): Promise<"saved" | "outdated" | "refused"> {
  const before = document.text();
  const after = await change(before);
  if (document.text() !== before) return "outdated";
  return (after === before || (await document.replace(after))) && (await document.save()) ? "saved" : "refused";
}
