// The player's hooks for following links, opening menus and managing focus.
import { useContext, useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { Presenter } from "#simulator/views/presenter";
import type { RunIndex } from "#simulator/views/run-index";
import { type InteractionHandlers, highlightsOf, type SelectionTarget } from "#simulator/views/selection";
import type { LabTarget } from "#programs/wire/run";
import { revealableSteps } from "./asking/asking";
import { TextColumn } from "./frame/text-column";
import { type ContextMenuState, highlightedSelection } from "./state/gestures";
import { followLink } from "./state/opening";
import { type FoundRun, type PlayerState, recordingOf, type SetState, storyIn } from "./state/player-state";
import { playFinding } from "./story/playback";
import { prefersReducedMotion } from "../platform/reduced-motion";

type Root = { readonly current: HTMLElement | null };

/** Holds the picture's context menu. Closing it returns the focus to the item that opened it. */
export function useContextMenu() {
  const [menu, setMenu] = useState<ContextMenuState>();
  const close = (): void => {
    if (menu?.opener instanceof HTMLElement) menu.opener.focus();
    setMenu(undefined);
  };
  return { menu, setMenu, close };
}

/** Keeps the focus inside the player when the control that has it disappears. */
export function useKeepFocus(root: Root): void {
  const column = useContext(TextColumn);
  const focused =
    root.current &&
    (root.current.querySelector<HTMLElement>(":focus") ?? column?.querySelector<HTMLElement>(".outcome :focus"));
  const attempt = focused?.closest(".outcome");
  useLayoutEffect(() => {
    if (!focused || focused.isConnected || document.activeElement !== document.body) return;
    // The text about an attempt comes just before the buttons that have replaced this one.
    const text = attempt?.isConnected ? attempt.querySelector<HTMLElement>("[aria-live]") : undefined;
    const next = column && attempt?.isConnected ? attempt.querySelector<HTMLElement>("button.primary") : undefined;
    (next ?? text ?? root.current)?.focus({ preventScroll: true });
    const { thing } = focused.dataset;
    if (thing === undefined) return;
    // A new picture gets its items once it has been measured.
    requestAnimationFrame(() => {
      const item = (selector: string) => root.current?.querySelector<HTMLElement>(`:scope:focus .stage ${selector}`);
      (item(`[data-thing="${CSS.escape(thing)}"]`) ?? item("[data-thing][tabindex='0']"))?.focus();
    });
  });
}

export function useRenderContext(
  state: PlayerState,
  presenter: Presenter,
  index: RunIndex,
  gestures: InteractionHandlers,
  hovered: SelectionTarget | undefined,
): RenderContext {
  const focus = hovered ?? highlightedSelection(state);
  const recording = recordingOf(state);
  return useMemo(
    () => ({ presenter, tints: index.tints, gestures, highlights: highlightsOf(focus, recording.events, index) }),
    [presenter, index, gestures, focus, recording, state.length],
  );
}

/** Returns the state with its run truncated before the next unanswered question. */
export function useRevealedState(state: PlayerState): PlayerState {
  const upTo = revealableSteps(state, recordingOf(state));
  return useMemo(() => (upTo < state.length ? { ...state, length: upTo } : state), [state, upTo]);
}

/** Follows a new `target` in a player that is already open. */
export function useFollowTarget(target: LabTarget, setState: SetState): void {
  const first = useRef(target);
  useEffect(() => {
    if (first.current === target) return;
    first.current = target;
    setState((prev) => followLink(prev, target));
  }, [target]);
}

/** Plays each counterexample that the checker finds, once, up to its failure. */
export function useFindingPlayback(state: PlayerState, setState: SetState): void {
  const found = storyIn(state)?.found;
  const played = useMemo(() => new WeakSet<FoundRun>(), []);
  useLayoutEffect(() => {
    if (!found || played.has(found)) return;
    played.add(found);
    setState((prev) => playFinding(prev, prefersReducedMotion()));
  }, [found]);
}
