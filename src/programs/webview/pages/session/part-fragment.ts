// Reports the part of a session that is on screen, for the fragment of its URL on a website.
import type { ReadableStore } from "../../platform/store";
import { shownPart, type State } from "./state";

/** Several events may arrive together, so only the screen at which they end is reported. */
export function reportParts(store: ReadableStore<State>, report: (fragment: string) => void): void {
  let seen: Partial<Pick<State, "screen" | "progress">> = {};
  const check = (): void => {
    const { screen, progress } = store.state;
    if (!progress || (screen === seen.screen && progress.at === seen.progress?.at)) return;
    seen = { screen, progress };
    report(shownPart(store.state));
  };
  store.subscribe(() => queueMicrotask(check));
}
