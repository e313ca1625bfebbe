// Finds the simulations of the papers that an unguided paper builds on.
import { lettersAndDigits } from "#base/text";
import { firstLook, mostCited } from "../papers/plans/first-look";
import { knownPapers } from "../papers/identity/known-papers";
import type { Agenda } from "./agenda";
import type { ReadPaper } from "./spots";

export const citedLabs = ({ passages }: ReadPaper): Agenda["labs"] =>
  mostCited(firstLook(passages.paper)).flatMap((work) => {
    const known = knownPapers.find(({ title }) => lettersAndDigits(title) === lettersAndDigits(work.title));
    const id = known?.labs[0];
    return known && id !== undefined ? { id, title: known.names[0] ?? known.title } : [];
  });
