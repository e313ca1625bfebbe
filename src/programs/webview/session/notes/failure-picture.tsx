// A picture of what the reader broke.
import type { JSX } from "preact";
import { StaticFigureView } from "../../figures/figure-parts";
import { PICTURE_HEIGHT } from "./key-picture";
import type { CrossedOut } from "./mishaps";

export const FailurePicture = ({ lab, rule, presenter, failure }: CrossedOut): JSX.Element => (
  <section>
    <h2 class="path-label">{`Without “${presenter.rule(rule.id)}”`}</h2>
    <div class="brief-picture">
      {failure && (
        <StaticFigureView {...{ lab, presenter }} target={failure.run} view="picture" height={PICTURE_HEIGHT} />
      )}
    </div>
  </section>
);
