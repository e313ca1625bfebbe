// The ⋯ menu in the header of a protocol or a chart.
import { type ComponentChildren, createContext, type JSX, type TargetedFocusEvent } from "preact";
import { useContext, useRef, useState } from "preact/hooks";
import { Icon } from "#simulator/views/icon.tsx";
import type { MenuItem } from "../../ui/menu";
import { Popover } from "../../ui/popover";

/** Renders an entry that closes the menu and then acts. */
export type RenderOption = (label: string, choose: () => void) => JSX.Element;

/** The entries that a session's pane adds to the menu. */
export const ExtraRunOptions = createContext<readonly MenuItem[]>([]);

/** Shows the options in a popup. It closes on a click or focus outside, so that it never covers the focused element. */
export function OptionsMenu({
  children,
}: {
  readonly children: (option: RenderOption) => ComponentChildren;
}): JSX.Element {
  const [open, setOpen] = useState(false);
  const fromPane = useContext(ExtraRunOptions);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  const option: RenderOption = (label, choose) => (
    <button
      type="button"
      onClick={() => {
        close();
        choose();
      }}
    >
      {label}
    </button>
  );
  const onFocusOut = ({ currentTarget, relatedTarget: next }: TargetedFocusEvent<HTMLElement>): void => {
    // In Safari, a click on a button focuses the player around it.
    if (next instanceof Node && !currentTarget.contains(next) && !next.contains(currentTarget)) setOpen(false);
  };
  return (
    <div onFocusOut={onFocusOut}>
      <button
        type="button"
        class="icon-button"
        ref={button}
        aria-label="Options"
        title="Options"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <Icon name="options" />
      </button>
      {open && button.current && (
        <Popover class="menu" anchor={button.current} placement="bottom-end" onDismiss={() => setOpen(false)}>
          <div class="player-options" role="group" aria-label="Options">
            {children(option)}
            {fromPane.map(({ title, choose }) => option(title, choose))}
          </div>
        </Popover>
      )}
    </div>
  );
}
