// Lists the reader's stored runs, and reopens one in the pane.
import type { JSX } from "preact";
import { formatCount } from "#base/text";
import type { PathProgress } from "#reading/path/progress";
import { Button } from "../ui/button";
import type { Pane } from "./pane";
import { countMoves } from "./state";
import { storedRuns } from "./stored-runs";

interface Props {
  readonly pane: Pane;
  readonly progress: PathProgress;
}

export function YourRuns({ pane, progress }: Props): JSX.Element | null {
  const runs = storedRuns(progress);
  if (runs.length === 0) return null;
  return (
    <section class="your-runs">
      <h2>Your runs</h2>
      <ul>
        {runs.map(({ id, title, target }) => (
          <li key={id} class="path-meta">
            <Button variant="link" onClick={() => pane.reopen(id, target)}>
              {title}
            </Button>{" "}
            {formatCount(countMoves(target), "move")}
          </li>
        ))}
      </ul>
    </section>
  );
}
