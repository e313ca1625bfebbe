// Works out which of a reading's web pages and pictures the user's saved files are.
import { lettersAndDigits } from "#base/text";
import { safeDecodeUri } from "../model/anchor";

interface SavedArticle {
  readonly fileName: string;
  readonly title: string;
  /** The address that the file states for its original. */
  readonly url: string | undefined;
}

/** Returns the letters of the last name in a path, without its extension. */
const stemOf = (path: string): string =>
  lettersAndDigits(
    path
      .replace(/[?#].*/s, "")
      .split("/")
      .findLast((name) => name !== "" && !name.startsWith("index."))
      ?.replace(/\.\w+$/, "") ?? "",
  );

/** Returns the address among `pages` of which the file is a copy. */
export function pageOf({ fileName, title, url = "" }: SavedArticle, pages: readonly string[]): string | undefined {
  const named = pages.filter((page) => stemOf(page) !== "");
  return (
    pages.find((page) => page === url) ??
    named.find((page) => stemOf(page) === stemOf(url || fileName)) ??
    named.find((page) => lettersAndDigits(title).startsWith(stemOf(page)))
  );
}

/** Returns the uploaded picture at an address. Pages may each have a picture of one name, so its folder decides. */
export function pictureAt<File extends { readonly name: string }>(
  url: string,
  files: readonly File[],
): File | undefined {
  const path = safeDecodeUri(url.replace(/[?#].*/s, ""));
  const endOf = (name: string, depth: number): string => name.split("/").slice(-depth).join("/");
  const [namesake, another] = files.filter(({ name }) => endOf(name, 1) === endOf(path, 1));
  // A picture that lies beside its page has no folder of its own to be compared.
  const isUnplaced = namesake && !another && namesake.name.split("/").length <= 2;
  return isUnplaced ? namesake : files.find(({ name }) => endOf(name, 2) === endOf(path, 2));
}
