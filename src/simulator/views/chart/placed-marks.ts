// Computes the absolute positions of a chart's texts, click targets and sliders.
import type { Box } from "../draw/geometry";
import { flattenMarks, type Marks, type SliderMark, type TargetMark, textBox } from "../draw/marks";
import { plainText } from "../draw/rich-text";
import { defaultFontSize } from "../draw/text-metrics";

type PlacedMark =
  | TargetMark
  | SliderMark
  | (Box & { readonly kind: "text"; readonly text: string; readonly size: number });

/** Returns the visible texts, the targets and the sliders, in the chart's own coordinates. */
export function placeMarks(marks: Marks, x = 0, y = 0, scale = 1): readonly PlacedMark[] {
  const place = (box: Box): Box => ({
    x: x + box.x * scale,
    y: y + box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
  });
  return flattenMarks(marks).flatMap((mark): readonly PlacedMark[] => {
    if (mark.kind === "target") return [{ ...mark, ...place(mark) }];
    if (mark.kind === "slider") {
      const stops = mark.stops.map((stop) => ({ ...stop, x: (mark.isUpright ? y : x) + stop.x * scale }));
      return [{ ...mark, ...place(mark), stops, track: mark.track === undefined ? undefined : y + mark.track * scale }];
    }
    if ((mark.opacity ?? 1) < 0.01) return [];
    if (mark.kind === "group")
      return placeMarks(mark.marks, x + (mark.x ?? 0) * scale, y + (mark.y ?? 0) * scale, scale * (mark.scale ?? 1));
    if (mark.kind !== "text" || plainText(mark.text).trim() === "") return [];
    const size = (mark.size ?? defaultFontSize) * scale;
    return [{ kind: "text", text: plainText(mark.text), size, ...place(textBox(mark)) }];
  });
}
