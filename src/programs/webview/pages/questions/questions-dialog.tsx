// The organiser's dialog: the paste box, for all of the workspace's sessions.
import type { JSX } from "preact";
import type { Additions } from "#programs/wire/meeting";
import { PasteBox } from "../../meeting/paste/paste-box";
import { type ReadableStore, useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import type { Actions } from "./actions";
import type { State } from "./state";

interface PageProps {
  readonly store: ReadableStore<State>;
  readonly actions: Actions;
}

export function QuestionsDialog({ store, actions }: PageProps): JSX.Element {
  const { sessions, failure, ...paste } = useStore(store);
  const buttons = (additions: Additions | undefined, label: string): JSX.Element => (
    <>
      <Button onClick={actions.cancel}>Cancel</Button>
      <Button aria-disabled={!additions} onClick={() => additions && actions.add(additions, false)}>
        {label}
      </Button>
      <Button variant="primary" aria-disabled={!additions} onClick={() => additions && actions.add(additions, true)}>
        Add and update the site
      </Button>
    </>
  );
  return (
    <div class="questions">
      <h1>Paste questions or a recap</h1>
      <PasteBox {...{ paste, sessions, failure, buttons }} change={actions.change} />
    </div>
  );
}
