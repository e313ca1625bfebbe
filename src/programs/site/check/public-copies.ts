// Recognises a public copy of a file that the members-only folder holds as wholly private.
import { lettersAndDigits } from "#base/text";
import { findFrontMatter, propertyIn } from "#reading/markdown/front-matter";
import { movedTextFileOf } from "#reading/publishing/audience";
import { hasPrivateTag, withoutPrivateTags } from "#reading/publishing/privacy";
import { isPrivateFile } from "#reading/publishing/private-files";
import type { SessionFile } from "#reading/session/session-file";

/** A shorter line may recur by chance. */
const lineLettersMin = 12;

const untaggedLetters = (text: string): string => lettersAndDigits(withoutPrivateTags(text));

function isCopyOf(file: SessionFile, { fileName, source }: SessionFile): boolean {
  const hasTaggedName = hasPrivateTag(fileName);
  if (!hasTaggedName && !isPrivateFile(source)) return false;
  const id = propertyIn(source, "id");
  if (id && id === propertyIn(file.source, "id")) return true;
  const namesake = movedTextFileOf(file.fileName);
  if (hasTaggedName) return untaggedLetters(fileName) === lettersAndDigits(namesake);
  if (fileName !== namesake) return false;
  if (findFrontMatter(source)) return true;
  // A passage that was pasted there by hand may start with a tag too, but has left the public file.
  const lines = new Set(source.split("\n").map(untaggedLetters));
  return file.source
    .split("\n")
    .map(lettersAndDigits)
    .some((line) => line.length >= lineLettersMin && lines.has(line));
}

/** Returns the wholly private file among `ignored` that has the name or the id of `file`. */
export const privateOriginalOf = (file: SessionFile, ignored: readonly SessionFile[]): SessionFile | undefined =>
  file.fileName === "season.md" || ignored.includes(file) ? undefined : ignored.find((each) => isCopyOf(file, each));
