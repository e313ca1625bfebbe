// Counts the host's reports that a drafted commentary has changed, so that whatever shows one requests it again.
import { createStore } from "../platform/store";

export const commentaryChanges = createStore<number, void>(0, (count) => count + 1);
