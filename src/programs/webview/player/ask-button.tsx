// The button that opens the question box for the run on screen.
import type { JSX } from "preact";
import { Button } from "../ui/button";

export const AskButton = ({ ask }: { readonly ask: () => void }): JSX.Element => (
  <Button variant="quiet" class="ask-run" aria-label="Ask about this run" title="Ask about this run" onClick={ask}>
    Ask
  </Button>
);
