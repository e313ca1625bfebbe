// The best way to reach a cited paper: the reader's copy, its guide, its link, or else a search.
import type { JSX } from "preact";
import { Button } from "../../ui/button";
import { useLoaded } from "../../ui/use-loaded";
import { type CitedEntry, waysToOpen } from "./citation-card";
import type { ReaderHost } from "../../platform/connection";

interface Props {
  readonly work: CitedEntry;
  readonly host: ReaderHost;
}

export function CitedLink({ work, host }: Props): JSX.Element | null {
  const [best] = useLoaded(() => waysToOpen(work, host), work.text).value ?? [];
  return best ? (
    <Button variant="link" title={best.href} onClick={best.open}>
      {best.label}
    </Button>
  ) : null;
}
