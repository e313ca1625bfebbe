// The player's keyboard shortcuts. They apply only inside the player and its card, and do not take keys from a text
// field, slider, list or menu.
import { useContext, useEffect, useRef } from "preact/hooks";
import { shortcutKey } from "../../platform/shortcuts";
import { endComparison, swapComparedRuns, toggleComparison } from "../compare/comparing";
import { TextColumn } from "../frame/text-column";
import { playToNextPause, stepBack, stepOn } from "../story/playback";
import { play } from "./animation";
import { prefersReducedMotion } from "../../platform/reduced-motion";
import { toggleSelection } from "./gestures";
import { goToPreviousMoment, seek } from "./moves";
import { isPlaying, pause } from "./playback";
import { hidesPicture, isTurn, type PlayerState, runView } from "./player-state";
import { type TurnEvent, update } from "../turn/state";
import type { Turn } from "#simulator/lab-kit/play/turn";

export type PlayerCommand =
  | "toggle"
  | "step"
  | "back"
  | "start"
  | "end"
  | "next moment"
  | "previous moment"
  | "select event"
  | "dismiss"
  | "compare"
  | "swap";

export interface KeyPress {
  readonly key: string;
  readonly keyCode: number;
  readonly plain: boolean;
  /** The focused element's tag, role and, for an input, type. */
  readonly tag: string;
  readonly role: string;
  readonly type: string;
  /** Whether the element has the focus only because it was clicked. */
  readonly wasClicked?: boolean;
}

export function commandForKey(press: KeyPress): PlayerCommand | undefined {
  const { plain, tag, role, type, wasClicked } = press;
  const key = shortcutKey(press);
  if (!plain || role === "menuitem" || tag === "TEXTAREA" || tag === "SELECT") return undefined;
  if (key === "escape") return "dismiss";
  if (tag === "INPUT" && type !== "checkbox") return undefined;
  switch (key) {
    // Space activates a control that the keyboard has focused, and toggles playback everywhere else.
    case " ":
      return ["BUTTON", "INPUT", "A", "SUMMARY"].includes(tag) && !wasClicked ? undefined : "toggle";
    case "arrowright":
      return "step";
    case "arrowleft":
      return "back";
    case "home":
      return "start";
    case "end":
      return "end";
    case "n":
      return "next moment";
    case "p":
      return "previous moment";
    case "e":
      return "select event";
    case "c":
      return "compare";
    case "x":
      return "swap";
    default:
      return undefined;
  }
}

function toKeyPress(event: KeyboardEvent): KeyPress {
  const target = event.target instanceof HTMLElement ? event.target : undefined;
  return {
    key: event.key,
    keyCode: event.keyCode,
    plain: !event.ctrlKey && !event.altKey && !event.metaKey && !event.shiftKey,
    tag: target?.tagName ?? "",
    role: target?.getAttribute("role") ?? "",
    type: target?.getAttribute("type") ?? "",
  };
}

/** Returns the event for a command that moves through a turn. N and P stop at the lines of its history. */
function turnEventFor({ journal, cursor, from, length }: Turn, command: PlayerCommand): TurnEvent | undefined {
  if (command === "toggle" || command === "step" || command === "back") return { kind: command };
  const stops: Partial<Record<PlayerCommand, number>> = {
    start: from,
    end: length,
    "next moment": journal.find((entry) => entry.cursor > cursor)?.cursor ?? length,
    "previous moment": journal.findLast((entry) => entry.cursor < cursor)?.cursor ?? from,
  };
  const stop = stops[command];
  return stop === undefined ? undefined : { kind: "go to", cursor: stop };
}

/** Pauses at another step of a story or a turn. */
export const goTo = (state: PlayerState, cursor: number): PlayerState =>
  isTurn(state) ? update(state, { kind: "go to", cursor }) : pause(seek(state, cursor));

export const canDismiss = ({ side, selected, compared, view }: PlayerState): boolean =>
  Boolean(side ?? selected ?? compared) || view.kind === "tool";

export function applyCommand(state: PlayerState, command: PlayerCommand): PlayerState {
  const event = isTurn(state) && turnEventFor(state.mode.turn, command);
  if (event && isTurn(state)) return update(state, event);
  switch (command) {
    case "toggle":
      // Pausing lets the current animation finish, so the diagram never stops between two states.
      return isPlaying(state) ? pause(state) : play(state);
    case "step":
      return stepOn(state);
    case "back":
      return stepBack(state);
    case "start":
      return pause(seek(state, 0));
    case "end":
      return pause(seek(state, state.length));
    case "next moment":
      return playToNextPause(state, prefersReducedMotion());
    case "previous moment":
      return goToPreviousMoment(state);
    case "select event":
      return state.cursor === 0 ? state : toggleSelection(state, { kind: "event", event: state.cursor - 1 });
    case "dismiss":
      if (state.side && !hidesPicture(state)) return { ...state, side: undefined };
      if (state.selected && (state.compared || state.view.kind === "run")) return { ...state, selected: undefined };
      return state.compared ? endComparison(state) : { ...state, view: runView };
    case "compare":
      return toggleComparison(state);
    case "swap":
      return swapComparedRuns(state);
  }
}

const focusKeys: ReadonlySet<string> = new Set(["Tab", "Enter", "ArrowUp", "ArrowDown", "PageUp", "PageDown"]);

/** Installs the shortcuts: on the whole document, or with `needsFocus` only on `root` and the text column. */
export function useShortcuts(
  root: { readonly current: HTMLElement | null },
  needsFocus: boolean,
  takes: (command: PlayerCommand) => boolean,
  run: (command: PlayerCommand) => void,
): void {
  const latest = useRef({ takes, run });
  latest.current = { takes, run };
  // True from a press of the pointer inside the player until a key moves the focus.
  const wasClicked = useRef(false);
  // The card is a portal in this column, so its events do not bubble to the root.
  const column = useContext(TextColumn);
  useEffect(() => {
    const targets = needsFocus ? [root.current, column] : [document];
    const onPointerDown = ({ target: pressed }: Event): void => {
      wasClicked.current = pressed instanceof Node && [root.current, column].some((part) => part?.contains(pressed));
    };
    const onKeyDown = (event: Event): void => {
      if (event instanceof KeyboardEvent && focusKeys.has(event.key)) wasClicked.current = false;
      if (!(event instanceof KeyboardEvent) || event.defaultPrevented) return;
      const command = commandForKey({ ...toKeyPress(event), wasClicked: wasClicked.current });
      if (!command || !latest.current.takes(command)) return;
      event.preventDefault();
      latest.current.run(command);
    };
    for (const target of targets) {
      target?.addEventListener("keydown", onKeyDown);
      target?.addEventListener("pointerdown", onPointerDown);
    }
    return () => {
      for (const target of targets) {
        target?.removeEventListener("keydown", onKeyDown);
        target?.removeEventListener("pointerdown", onPointerDown);
      }
    };
  }, [root, column, needsFocus]);
}
