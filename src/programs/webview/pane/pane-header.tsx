// The row at the top of anything that the pane shows.
import type { ComponentChildren, JSX } from "preact";

interface HeaderProps {
  readonly heading: ComponentChildren;
  /** The controls at the end of the row. */
  readonly children?: ComponentChildren;
}

export const PaneHeader = ({ heading, children }: HeaderProps): JSX.Element => (
  <header class="beside-heading">
    <h2>{heading}</h2>
    {children}
  </header>
);
