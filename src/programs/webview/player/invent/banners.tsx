// The tray of “Invent it” whenever it has a message and a single way to go on.
import type { ComponentChildren, JSX } from "preact";
import type { Repair } from "#simulator/lab-kit/invent/design";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { Button } from "../../ui/button";

export const attackSearchId = "attack";

interface BannerProps {
  readonly title: string;
  readonly children?: ComponentChildren;
  readonly action: JSX.Element;
  /** The design so far, if there is room to show it. */
  readonly design?: JSX.Element | undefined;
}

export const Banner = ({ title, children, action, design }: BannerProps): JSX.Element => (
  <>
    <div class="invent-message" aria-live="polite">
      <h2 key={title}>{title}</h2>
      {children}
    </div>
    <div class="invent-action">
      {action}
      {design}
    </div>
  </>
);

interface ActionProps {
  readonly label: string;
  readonly press: () => void;
  readonly isMain?: boolean;
}

/** A double click must not also press whatever takes the button's place. */
export const Action = ({ label, press, isMain = true }: ActionProps): JSX.Element => (
  <Button
    variant={isMain ? "primary" : "secondary"}
    class={isMain ? "turn-suggestion" : ""}
    onClick={({ detail }) => detail < 2 && press()}
  >
    {label}
  </Button>
);

export function DesignList({
  repairs,
  presenter,
}: {
  readonly repairs: readonly Repair[];
  readonly presenter: Presenter;
}): JSX.Element | null {
  if (repairs.length === 0) return null;
  return (
    <ul class="invent-design" aria-label="Your design">
      {repairs.map(({ id, title, text }) => (
        <li key={id} title={applyVocabulary(text, presenter)}>
          {applyVocabulary(title, presenter)}
        </li>
      ))}
    </ul>
  );
}
