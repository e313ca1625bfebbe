// Names a drafted simulation after its paper and its code. This is a stored format.
import { hashText } from "../hash";
import { withLineFeeds } from "../lossless";

const nameWordsMax = 3;

const hashCode = (code: string): string => hashText(withLineFeeds(code).trim());

/** Saved runs and wins refer to a simulation by its id, so different code never has the same one. */
export function simulationId(paperTitle: string, code: string): string {
  const words = paperTitle
    .replace(/:.*/s, "")
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? ["paper"];
  return [...words.slice(0, nameWordsMax), hashCode(code)].join("-");
}

/** Marks a simulation's description if its id was made from this code, which has therefore not been edited. */
export const uneditedFlag = (id: string, code: string): { readonly isUneditedDraft?: true } =>
  id.endsWith(`-${hashCode(code)}`) ? { isUneditedDraft: true } : {};
