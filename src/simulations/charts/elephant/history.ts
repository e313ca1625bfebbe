// The history of one file: two years of saves that end in a mistake.
import { type Choose, sampleExponential } from "../chart-kit";
import { minuteInDays, type RetentionSettings, type VersionLifetime } from "../../protocols/cleaner/state";

export type Settings = RetentionSettings & { readonly noticed: number };

/** The present, in days since the file was created. */
export const now = 730;

/** Generates two years of saves, in bursts of minutes separated by weeks. The last version is the mistake. */
export function historyOf({ noticed }: Settings, choose: Choose): readonly VersionLifetime[] {
  const corruptedAt = now - noticed;
  const saveTimes = [0];
  for (let day = sampleExponential(20, choose); day < corruptedAt; day += sampleExponential(20, choose)) {
    for (
      let left = 1 + Math.floor(sampleExponential(8, choose));
      left > 0 && day < corruptedAt;
      left--, day += sampleExponential(minuteInDays / 2, choose)
    )
      saveTimes.push(day);
  }
  return [...saveTimes, corruptedAt].map((day, index, all) => ({ made: day, replaced: all[index + 1] ?? Infinity }));
}
