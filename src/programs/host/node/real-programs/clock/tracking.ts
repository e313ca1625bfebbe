// Parses the output of `chronyc -c tracking` (see chronyc(1)), for example:
// 7F000001,127.0.0.1,2,1797832613.650780709,0.000006263,0.000005980,0.000005980,
// -1.054,0.002,26.787,0.000008687,0.000224392,2.0,Normal
import type { ClockReading } from "#simulator/lab-kit/charts/clock-reading";

/** The reference id of chrony's local mode, which has no external source. */
const localReference = "7F7F0101";

/**
 * Parses one line of tracking data. `at` is the current Unix time in seconds. Throws a descriptive error if the output
 * gives no error bound.
 */
export function parseChronyTracking(line: string, at: number): ClockReading {
  const fields = line.trim().split(",");
  const [source, , , corrected, offset, , , , , , delay, dispersion, , leap] = fields;
  const numbers = [corrected, offset, delay, dispersion].map((field) =>
    /^-?\d+\.\d+$/.test(field ?? "") ? Number(field) : NaN,
  );
  if (fields.length !== 14 || numbers.some(Number.isNaN)) throw new Error("Could not read the answer of chronyc.");
  if (leap === "Not synchronised")
    throw new Error(
      "chrony is running but has no time source yet, so the accuracy of this clock is unknown. Try again later.",
    );
  if (source === localReference)
    throw new Error("chrony has no external time source, so the accuracy of this clock is unknown.");
  const [correctedAt = 0, offsetSeconds = 0, rootDelay = 0, rootDispersion = 0] = numbers;
  return { at, corrected: correctedAt, offset: offsetSeconds, dispersion: rootDispersion, delay: rootDelay };
}
