// Keeps a paper and the pane in step.
import { useLayoutEffect, useRef } from "preact/hooks";
import { useSelected } from "../../platform/store";
import type { PaperProps } from "../step-props";

/** `shown` is the id of the section or the remark that is being read. */
export function usePaneLink({ paper, host: { pane }, progress }: PaperProps, shown: string): void {
  const { state, actions, navigation } = paper;
  const { pressed, listed } = state;
  const runRules = useSelected(pane.store, ({ protocol }) => protocol?.rules);
  useLayoutEffect(() => actions.set({ runRules }), [runRules]);
  useLayoutEffect(() => pressed && actions.set({ listed: undefined }), [pressed]);
  useLayoutEffect(() => pressed && pane.close(), [pressed]);
  useLayoutEffect(() => listed && pane.close(), [listed]);
  // A pressed picture gives way to another passage's, unless its sentence or its figure is still on screen.
  const pressedAt = useRef("");
  useLayoutEffect(() => void (pressedAt.current = shown), [pressed]);
  useLayoutEffect(() => {
    const passages = state.content?.passages;
    if (!pressed || !passages || pressedAt.current === shown) return undefined;
    const line =
      pressed.kind === "rule"
        ? state.rules.find(({ id }) => id === pressed.id)?.firstLine
        : passages.floats.find(({ name }) => name === pressed.figure)?.line;
    const release = (): void => {
      const isVisible = navigation.visibleLines().some((at) => passages.paper.lines[at] === line);
      const isOnPage = pressed.kind === "run" && line?.page === paper.state.currentPage;
      if (!isVisible && !isOnPage) actions.set({ pressed: undefined });
    };
    release();
    paper.elements.scroller.addEventListener("scroll", release, { passive: true });
    return () => paper.elements.scroller.removeEventListener("scroll", release);
  }, [shown, pressed]);
  useLayoutEffect(() => actions.set({ pressed: undefined }), [progress.done.length]);
}
