// The position of the animation in the run. It changes on every frame, so it is kept outside the player's state.
import { createStore, type Store } from "../platform/store";

/** In steps, with a fraction. Undefined when nothing is animating and the current step is shown. */
type Position = number | undefined;

export type Playhead = Store<Position, Position>;

export const createPlayhead = (): Playhead => createStore<Position, Position>(undefined, (_, position) => position);
