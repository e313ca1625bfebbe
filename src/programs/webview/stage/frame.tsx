// The one frame of a guide's stage: a headline that states the point, a picture that fills the stage, a caption and a
// row of controls.
import type { ComponentChildren, JSX } from "preact";
import { LONG_HEADLINE } from "#reading/model/scene";

export interface FrameProps {
  readonly kind: "run" | "pair" | "handles" | "chart" | "drawing" | "turn" | "waiting";
  readonly headline: string;
  /** Smaller words below the headline. */
  readonly detail?: string | undefined;
  /** Takes the place of a headline that the picture does not yet bear out. */
  readonly interim?: string | undefined;
  /** Whether the picture has left the headline's case, so that a screen reader gets the interim title too. */
  readonly isWithdrawn?: boolean | undefined;
  readonly tone?: "failure" | undefined;
  /** Whether a screen reader announces each new headline. */
  readonly isLive?: boolean | undefined;
  readonly children?: ComponentChildren;
}

const classOf = (name: string, text: string, tone?: string): string =>
  [name, tone, text.length > LONG_HEADLINE && "is-long"].filter(Boolean).join(" ");

export const Frame = ({
  kind,
  headline,
  detail,
  interim,
  isWithdrawn,
  tone,
  isLive,
  children,
}: FrameProps): JSX.Element => (
  <div class={`stage-frame shows-${kind}`}>
    <div class="stage-heading" aria-live={isLive ? "polite" : "off"}>
      <div class="stage-title">
        <p
          key={headline}
          aria-hidden={isWithdrawn || undefined}
          class={classOf("stage-headline", headline, interim === undefined ? tone : "pending")}
        >
          {headline}
        </p>
        {interim && (
          <p class={classOf("stage-interim", interim)} aria-hidden={!isWithdrawn}>
            {interim}
          </p>
        )}
      </div>
      {detail && <p class="stage-detail">{detail}</p>}
    </div>
    {children}
  </div>
);

export const Caption = ({ children }: { readonly children?: ComponentChildren }): JSX.Element => (
  <p class="stage-caption">{children}</p>
);
