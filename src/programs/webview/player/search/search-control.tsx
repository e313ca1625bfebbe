// Shows a search's start button, or its progress with a Cancel button, and the reason if it ended without a result.
import type { ComponentChildren, JSX } from "preact";
import { formatCount } from "#base/text";
import { Button } from "../../ui/button";
import { livenessSearchId } from "./liveness";
import type { CheckProgress } from "./run-search";
import { formatRandomRunCount } from "./searches";
import type { SearchController } from "./use-search";

interface SearchPlaceProps {
  readonly id: string;
  readonly search: SearchController;
  /** The controls that start the search. */
  readonly children: ComponentChildren;
}

export const SearchControl = ({
  id,
  search: { running, failed, stopped, cancel },
  children,
}: SearchPlaceProps): JSX.Element =>
  running?.id === id ? (
    <div class="search-progress">
      <progress aria-label="Searching" />
      <span aria-live="off">{running.progress ? progressText(running.progress) : "Searching"}</span>
      <Button onClick={cancel}>Cancel</Button>
    </div>
  ) : (
    <>
      {children}
      {failed?.id === id && <p role="alert">{failed.why}</p>}
      {stopped?.id === id && <p role="status">{cancelledText(stopped)}</p>}
    </>
  );

function progressText({ states, depth, runs = 0, stage }: CheckProgress): string {
  const count = formatCount(states, "state");
  const random = runs > 0 ? `, and ${formatRandomRunCount(runs)}` : "";
  if (stage === "simplifying") return "Found a violation. Looking for the simplest run that shows it";
  if (stage === "survey") return `Trying the scenarios, other settings and faults: ${count}${random}`;
  return `${count}, up to ${formatCount(depth, "step")}${random}`;
}

/**
 * A safety search ends at its first violation, so a cancelled one has found none so far. The same cannot be said of a
 * liveness search, which may not have looked for violations yet.
 */
function cancelledText({ id, states, stage }: NonNullable<SearchController["stopped"]>): string {
  if (stage === "simplifying") return "A violation was found, but the check was stopped before its run was ready.";
  return `Stopped after ${formatCount(states, "state")}.${id === livenessSearchId ? "" : " No violation was found so far."}`;
}
