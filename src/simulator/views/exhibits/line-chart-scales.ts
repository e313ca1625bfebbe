// The scales of a line chart: their ranges and ticks.
import { type Scale, buildScale } from "../draw/scales";
import { clamp } from "#base/numbers";
import { measureText } from "../draw/text-metrics";
import type { ExhibitOf } from "./exhibit";
import { valueFormat } from "./value-format";

type Curves = ExhibitOf<"curves">;

/** Fits the axis to the means, with a little headroom. Intervals are cut off at the plot's edges. */
export function verticalScale({ y, lines }: Curves, top: number, bottom: number): Scale {
  const values = lines.flatMap(({ points }) => points.map(([, value]) => value)).filter(Number.isFinite);
  const range = { scale: y.scale, from: bottom, to: top, most: clamp(Math.floor((bottom - top) / 44), 3, 7) };
  const least = Math.min(...values);
  const high = Math.max(0, ...values);
  // Lines that stay far above zero would leave most of the plot empty.
  const low = least > 0.6 * high && least < 0.97 * high ? least - (high - least) / 3 : Math.min(0, least);
  const headroom = values.every(Number.isInteger) && high < 12 ? [] : [high + (high - low) * 0.07];
  const axis =
    y.scale === "log"
      ? buildScale({ ...range, values })
      : buildScale({ ...range, values: y.max === undefined ? [low, high, ...headroom] : [0, y.max], zero: false });
  const { exact } = valueFormat(y);
  return {
    ...axis,
    ticks: values.length === 0 ? [] : axis.ticks.map((tick) => ({ ...tick, text: exact(tick.value) })),
  };
}

/** Formats the values of the x-axis, which are settings and therefore exact. */
export const formatX = ({ x }: Curves, value: number): string =>
  x.ticks?.[value] ?? valueFormat({ ...x, scale: "linear" }).exact(value);

/** Spans the x values exactly, with as many ticks as fit without touching. */
export function horizontalScale(exhibit: Curves, from: number, to: number): Scale {
  const { x, lines } = exhibit;
  const values = x.values ?? lines.flatMap(({ points }) => points.map(([at]) => at));
  const axisWith = (most: number): Scale => {
    const axis = buildScale({ values, scale: x.scale, from, to, most, zero: false });
    const ticks = x.ticks ? Object.keys(x.ticks).map(Number) : axis.ticks.map(({ value }) => value);
    return { ...axis, ticks: ticks.map((value) => ({ value, at: axis.at(value), text: formatX(exhibit, value) })) };
  };
  const fits = ({ ticks }: Scale): boolean =>
    ticks.every(({ at, text: label }, index) => {
      const previous = ticks[index - 1];
      return !previous || at - previous.at >= measureText(label + previous.text) * 0.75 + 10;
    });
  return [10, 7, 5, 4, 3].map(axisWith).find(fits) ?? axisWith(2);
}
