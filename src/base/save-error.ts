// Turns a file system error into a message that tells the user what to do.
import { errorMessage } from "./errors";

const remedyCode = "HasRemedy";

/** Returns an error whose message already says what to do. */
export const errorWithRemedy = (message: string): Error => Object.assign(new Error(message), { code: remedyCode });

/** VS Code passes on the operating system's code only in the message. */
const hasAnyCode = (error: unknown, codes: readonly string[]): boolean =>
  codes.some((code) => fieldOf(error, "code") === code || errorMessage(error).includes(code));

/** Whether another program may be holding the file. Windows reports that as EPERM too and, for a rename, as EACCES. */
const isFileInUse = (error: unknown): boolean =>
  hasAnyCode(error, ["EBUSY", "EPERM"]) || (fieldOf(error, "syscall") === "rename" && hasAnyCode(error, ["EACCES"]));

/** The waits between attempts while a virus scanner or a sync program holds a file, as they do on Windows. */
const inUseWaitsMs = [100, 200, 400, 800, 1600];

/** Returns how long to wait before repeating a failed step, or undefined to give up. `attempt` counts from 0. */
export const retryWaitMs = (error: unknown, attempt: number): number | undefined =>
  isFileInUse(error) ? inUseWaitsMs[attempt] : undefined;

/**
 * Explains a failed save to the user. `location` is the file's display path, and `what` names the thing being saved.
 * `setting` is the one that chooses its folder, if any.
 */
export function describeSaveError(error: unknown, location: string, what = "file", setting?: string): string {
  const code = fieldOf(error, "code");
  const message = errorMessage(error);
  if (code === remedyCode) return `Could not save the ${what} in ${location}. ${message}`;
  const hasCode = (...codes: readonly string[]): boolean => hasAnyCode(error, codes);
  const elsewhere = setting === undefined ? "choose another folder" : `change the setting \`${setting}\``;
  if (isFileInUse(error)) {
    return (
      `Could not save the ${what}: another program is using ${location}${hasCode("EBUSY") ? "" : ", or it is read-only"}. ` +
      `Try again in a moment.`
    );
  }
  if (hasCode("ENOSPC", "EDQUOT", "EFBIG")) {
    return `Could not save the ${what}: no disk space left for ${location}. Free some space, then save the ${what} again.`;
  }
  if (hasCode("EROFS", "NoPermissions", "EACCES", "read-only", "readonly")) {
    return (
      `Could not save the ${what}: ${location} is read-only. ` +
      `Make it writable or ${elsewhere}, then save the ${what} again.`
    );
  }
  if (hasCode("FileNotADirectory", "ENOTDIR", "FileExists", "EEXIST", "FileIsADirectory", "EISDIR")) {
    return (
      `Could not save the ${what}: ${location} is blocked by another file or folder. ` +
      `Move it or ${elsewhere}, then save the ${what} again.`
    );
  }
  if (hasCode("ENOENT"))
    return `Could not save the ${what}: the folder for ${location} does not exist. Create it, then save the ${what} again.`;
  if (hasCode("Unavailable")) {
    return `Could not save the ${what}: ${location} is not available. Try again later.`;
  }
  return `Could not save the ${what} in ${location}: ${message.trim().replace(/[.!]*$/, "")}. Fix the problem, then save the ${what} again.`;
}

function fieldOf(error: unknown, name: string): unknown {
  return typeof error === "object" && error !== null && name in error
    ? (error as Record<string, unknown>)[name]
    : undefined;
}
