// The guide's layout, for the screens around it: words on the left, and a stage on the right.
import type { ComponentChildren, JSX, Ref } from "preact";

interface SplitProps {
  readonly class: string;
  /** Without it, the words are centred. */
  readonly stage: ComponentChildren;
  /** Receives the element in which the words scroll. */
  readonly textRef?: Ref<HTMLDivElement>;
  readonly children: ComponentChildren;
}

export const Split = ({ class: name, stage, textRef, children }: SplitProps): JSX.Element => (
  <div class={`split ${name}`}>
    <div class="split-text" ref={textRef ?? null}>
      {children}
    </div>
    {stage && (
      <section class="split-stage" aria-label="Picture">
        {stage}
      </section>
    )}
  </div>
);
