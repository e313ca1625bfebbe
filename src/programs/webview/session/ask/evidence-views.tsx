// What answers and remarks both show of a claim's evidence: its sentence, and the way back from it.
import type { JSX } from "preact";
import { Icon } from "#simulator/views/icon.tsx";
import { useStore } from "../../platform/store";
import { Popover } from "../../ui/popover";
import type { EvidenceVisit } from "./evidence-visit";

interface CardProps {
  readonly anchor: Element;
  readonly sentence: string;
  /** Such as "p. 7". */
  readonly page: string;
  readonly dismiss: () => void;
}

export const EvidenceCard = ({ anchor, sentence, page, dismiss }: CardProps): JSX.Element => (
  <Popover class="evidence-card" anchor={anchor} onDismiss={dismiss}>
    <q>{sentence}</q> <small>{page}</small>
  </Popover>
);

export function WayBack({ visit }: { readonly visit: EvidenceVisit }): JSX.Element | null {
  const way = useStore(visit.wayBack);
  if (!way) return null;
  return (
    <button type="button" class="answer-way-back" aria-keyshortcuts="Escape" onClick={() => visit.goBack()}>
      <Icon name="back" />
      {way.label}
    </button>
  );
}
