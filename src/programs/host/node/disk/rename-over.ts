// The editor's own rename deletes the target first, which closes its tab and shows other programs a deletion.
import { rename } from "node:fs/promises";

/** Replaces `to` atomically. Returns false if `from` or its folder no longer exists. */
export async function renameOver(from: string, to: string): Promise<boolean> {
  try {
    await rename(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw error;
  }
}
