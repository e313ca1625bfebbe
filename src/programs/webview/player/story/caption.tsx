// A story's fixed-size caption.
import type { ComponentChildren, JSX } from "preact";

export type CaptionKind = "poster" | "opening" | "beat" | "key" | "question" | "answer" | "violation" | "conclusion";

interface CaptionProps {
  readonly kind: CaptionKind;
  /** A word or two above the headline. */
  readonly label?: ComponentChildren;
  readonly headline: ComponentChildren;
  readonly detail?: ComponentChildren;
  /** Uses a smaller font. */
  readonly isLong?: boolean;
  /** Buttons below the text. */
  readonly children?: ComponentChildren;
}

export const Caption = ({ kind, label, headline, detail, isLong = false, children }: CaptionProps): JSX.Element => (
  <section class={`caption is-${kind}${isLong ? " is-long" : ""}`} aria-label="Caption" tabIndex={0}>
    <p class="caption-label">{label}</p>
    <h2>{headline}</h2>
    <p class="caption-detail">{detail}</p>
    <div class="caption-actions">{children}</div>
  </section>
);
