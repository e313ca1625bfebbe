// Finds illegible text in a chart or a figure.
import { isNarrow } from "#simulator/views/chart/chart-view";
import { findIllegibleText } from "#simulator/views/chart/illegible-text";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import type { Size } from "#simulator/views/draw/geometry";
import type { Marks } from "#simulator/views/draw/marks";

/**
 * Lists the texts that are too small, extend beyond the chart, overlap another, or contain an invalid number such as
 * NaN.
 */
export function findTextProblems(marks: Marks, size: Size, smallestFont = isNarrow(size) ? 12 : 13): readonly string[] {
  const texts = placeMarks(marks).filter((mark) => mark.kind === "text");
  const small = texts.filter((one) => one.size < smallestFont - 0.01);
  return [...small.map((one) => `“${one.text}” is ${one.size} px high`), ...findIllegibleText(marks, size)];
}
