// A partition, or its end, takes one step for each link. It is told and played as one event.
import type { Recording } from "#simulator/kernel/recording";

/** Returns whether the step at an index cuts or restores a link together with the step before it. */
export function continuesLinkChange({ steps }: Recording, index: number): boolean {
  const previous = steps[index - 1];
  const step = steps[index];
  const type = step?.action.type;
  return (type === "cut" || type === "heal") && previous?.action.type === type && previous.at === step?.at;
}
