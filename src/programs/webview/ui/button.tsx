// The buttons of every page. A bare `button` element is unstyled, for rows and hit targets that have a look of their
// own.
import type { ComponentProps, JSX } from "preact";
import { Icon, type IconName } from "#simulator/views/icon.tsx";

type ButtonVariant = "primary" | "secondary" | "quiet" | "link";

interface ButtonProps extends Omit<ComponentProps<"button">, "class" | "ref"> {
  readonly variant?: ButtonVariant;
  readonly class?: string;
}

export const Button = ({ variant = "secondary", class: extra, ...props }: ButtonProps): JSX.Element => (
  <button type="button" class={extra ? `${variant} ${extra}` : variant} {...props} />
);

interface IconButtonProps {
  readonly name: string;
  /** The keyboard shortcut, for the tooltip. */
  readonly keys?: string;
  readonly icon: IconName;
  readonly press: () => void;
  /** Disables the button but leaves it focusable, so that stepping back to the start does not lose the focus. */
  readonly off?: boolean;
  /** For a button that shows and hides something. */
  readonly isExpanded?: boolean | undefined;
}

export const IconButton = ({ name, keys, icon, press, off = false, isExpanded }: IconButtonProps): JSX.Element => (
  <button
    type="button"
    class="icon-button"
    data-tool={icon}
    aria-label={name}
    title={keys === undefined ? name : `${name} (${keys})`}
    aria-disabled={off}
    aria-expanded={isExpanded}
    onClick={() => {
      if (!off) press();
    }}
  >
    <Icon name={icon} />
  </button>
);
