// The checker's verdict on a proposal: the stored one, or else the result of a search.
import { useEffect, useState } from "preact/hooks";
import type { ProposalResult } from "#simulator/lab-kit/check-results";
import type { Lab, LabProposal } from "#simulator/lab-kit/lab";
import { panelSearchBounds } from "../search/searches";
import { type SearchController, useSearch } from "../search/use-search";

export interface VerdictSearch {
  /** Undefined until the checker has been asked, and while a first search is running. */
  readonly result: ProposalResult | undefined;
  /** The duration of the search, if `result` comes from one that ran here. */
  readonly seconds: number | undefined;
  readonly search: SearchController;
  readonly repeat: () => void;
}

/** `asked` is undefined for as long as the verdict must stay hidden. */
export function useVerdict(lab: Lab, asked: LabProposal | undefined): VerdictSearch {
  const [last, setLast] = useState<Pick<VerdictSearch, "result" | "seconds"> & { readonly on: LabProposal }>();
  const search = useSearch(lab, "");
  const repeat = (): void =>
    asked &&
    search.start(asked.id, { proposal: asked.id, bounds: panelSearchBounds }, (result, seconds) =>
      setLast({ on: asked, result, seconds }),
    );
  const found = last?.on === asked ? last : undefined;
  const result = found?.result ?? asked?.result;
  useEffect(() => (result ? undefined : repeat()), [asked]);
  return { result, seconds: found?.seconds, search, repeat };
}
