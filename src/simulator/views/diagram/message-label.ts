// Chooses the label of a message in a diagram.
import type { Packet } from "#simulator/kernel/world";
import { wrapLines } from "../draw/text-metrics";
import type { Presenter } from "../presenter";

/** The maximum length of a label, in characters. Longer ones are truncated. */
const LABEL_MAX = 22;

/** Returns a message's label. It prefers the plain wording, because the narration already uses the paper's term. */
export function messageLabel({ message }: Packet<unknown>, presenter: Presenter): string {
  const { term, detail, says } = presenter.message(message);
  const fullLabel = says ?? `${presenter.word(term)} ${detail}`.trim();
  if (fullLabel.length <= LABEL_MAX) return fullLabel;
  const [start] = wrapLines(fullLabel, 100);
  // A message's name is a complete label, so it needs no ellipsis.
  return start === presenter.word(term) ? start : `${start} …`;
}
