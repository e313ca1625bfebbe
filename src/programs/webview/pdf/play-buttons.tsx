// A play button on every figure that a simulation reproduces.
import type { JSX } from "preact";
import { canonicalFloatName } from "#reading/papers/references/reference";
import { Icon } from "#simulator/views/icon.tsx";
import { Button } from "../ui/button";
import type { OpenPaper } from "./paper-actions";

export const PlayButtons = ({ paper: { state, viewer, actions } }: { readonly paper: OpenPaper }): JSX.Element => (
  <>
    {state.content?.passages.floats.map(({ name, line, captionLines }) => {
      const scenario = state.mentions.find(
        ({ place, leadsTo }) =>
          leadsTo.kind === "lab" && leadsTo.target.scenario !== undefined && canonicalFloatName(place) === name,
      );
      if (!scenario) return null;
      // The button sits at the drawing's lower right corner, just above the end of the caption.
      const right = Math.max(...captionLines.map((each) => each.right));
      const { left, top } = viewer.map.rectangle(line.page, {
        ...line,
        left: right - 1,
        right,
        bottom: line.top - line.height,
      });
      return (
        <Button
          class="play-figure"
          style={{ left: `${left}px`, top: `${top}px` }}
          aria-label={`Simulate ${name}`}
          title={`Simulate: ${scenario.title}`}
          onClick={() => actions.followMention(scenario)}
        >
          <Icon name="play" />
        </Button>
      );
    })}
  </>
);
