// A static space-time diagram with its axis and labels, for figures and exports.
import type { JSX } from "preact";
import { arrowLabels } from "./space-time-labels";
import { type SpaceTimeProps, SpaceTimeView } from "./space-time-view";
import { type AxisId, AxisView, timeTicks } from "./time-axis";

interface SpaceTimePictureProps extends Omit<SpaceTimeProps, "labels"> {
  readonly axis?: AxisId;
}

export const SpaceTimePicture = (props: SpaceTimePictureProps): JSX.Element => {
  const { trace, layout, grid, index, context, axis = "physical" } = props;
  return (
    <SpaceTimeView {...props} labels={arrowLabels(layout, context.presenter, new Set(), index)}>
      {props.children}
      <AxisView ticks={timeTicks(layout, trace, grid, axis, index, context.presenter)} grid={grid} />
    </SpaceTimeView>
  );
};
