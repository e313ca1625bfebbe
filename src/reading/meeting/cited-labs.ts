// Finds the simulations of the papers that an unguided paper builds on.
import { lettersAndDigits } from "../../base/text";
import { firstLook, mostCited } from "../papers/first-look";
import type { ReadPaper } from "./spots";

interface GuidedPaper {
  readonly title: string;
  readonly name: string;
  readonly lab?: string | undefined;
}

export const citedLabs = (
  { passages }: ReadPaper,
  guided: readonly GuidedPaper[],
): readonly { readonly id: string; readonly title: string }[] =>
  mostCited(firstLook(passages.paper)).flatMap(({ text }) => {
    const found = guided.find(({ title }) => lettersAndDigits(text).includes(lettersAndDigits(title)));
    return found?.lab === undefined ? [] : { id: found.lab, title: found.name };
  });
