// Renders a component without a DOM, and presses its controls. Effects do not run, and hooks keep no state.
import { type ComponentChildren, isValidElement, options, toChildArray, type VNode } from "preact";
import { renderToString } from "preact-render-to-string";
import { isAtRest } from "#simulator/lab-kit/play/turn";
import { PlayerView, type PlayerViewProps } from "#programs/webview/player/player-view.tsx";
import { isPlaying } from "#programs/webview/player/state/playback";
import { isTurn, type PlayerState } from "#programs/webview/player/state/player-state";
import { update } from "#programs/webview/player/turn/state";

interface Control {
  readonly children?: ComponentChildren;
  readonly class?: string;
  readonly checked?: boolean;
  readonly "aria-label"?: string;
  readonly "aria-current"?: unknown;
  readonly "aria-disabled"?: boolean;
  readonly onClick?: (event: object) => void;
  readonly onChange?: (event: object) => void;
}

const textOf = (children: ComponentChildren): string =>
  toChildArray(children)
    .map((child) => (isValidElement(child) ? textOf(child.props.children) : String(child)))
    .join("");

export function screenOf(view: VNode) {
  const controls: (Control & { readonly name: string })[] = [];
  const before = { diffed: options.diffed };
  options.diffed = ({ type, props }: VNode<Control>) => {
    if (type === "button" || type === "input")
      controls.push({ ...props, name: props["aria-label"] ?? textOf(props.children).trim() });
  };
  try {
    const html = renderToString(view);
    const names = (isListed: (one: Control) => unknown = () => true) =>
      controls.filter(isListed).map(({ name }) => name);
    return {
      html,
      names,
      current: names((one) => one["aria-current"]),
      disabled: names((one) => one["aria-disabled"]),
      main: names((one) => one.class?.includes("primary")),
      press: (name: string): void => {
        const control = controls.find((one) => one.name === name);
        if (!control) throw new Error(`“${name}” is not among ${names().join(", ")}.`);
        (control.onClick ?? control.onChange)?.({});
      },
    };
  } finally {
    Object.assign(options, before);
  }
}

export const playerScreen = (state: PlayerState, props: Partial<PlayerViewProps> = {}) =>
  screenOf(<PlayerView state={state} setState={() => {}} fit="page" {...props} />);

/** Returns the state after pressing the player's controls in order. */
export function press(start: PlayerState, ...names: readonly string[]): PlayerState {
  let state = start;
  const setState: PlayerViewProps["setState"] = (change) => void (state = change(state));
  for (const name of names) playerScreen(state, { setState }).press(name);
  return state;
}

/** Lets a turn's clock run until it stops. */
export function runOn(start: PlayerState, stepsMax = 200): PlayerState {
  let state = start;
  for (let step = 0; step < stepsMax && isTurn(state) && isPlaying(state) && !isAtRest(state.mode.turn); step++)
    state = update(state, { kind: "due", turn: state.mode.turn });
  return state;
}
