// An error message that screen readers announce.
import type { JSX } from "preact";

/**
 * Renders nothing if `text` is empty. A "banner" spans the page; a "problem" appears next to the control it is about.
 */
export const Alert = ({
  kind,
  text,
}: {
  readonly kind: "banner" | "problem";
  readonly text: string | undefined;
}): JSX.Element | null =>
  text === undefined ? null : (
    <p class={kind} role="alert">
      {text}
    </p>
  );
