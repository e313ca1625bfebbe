// A sentence for each action, and a table of the files at each point in time.
import type { Table, TableCell } from "../lab-kit";
import { showsTrueVersionAt, versionShownAt } from "./protocol";
import {
  type Config,
  type FileName,
  guarantees,
  isAmong,
  lostVersions,
  saveTimesAndNow,
  type State,
  ticksPerDay,
  versionIndexAt,
} from "./state";

export const actionTexts = {
  report: { event: "You save the report.", command: "Save the report" },
  budget: { event: "You save the budget.", command: "Save the budget" },
  month: { event: "A month passes.", command: "Let a month pass" },
  clean: { event: "The cleaner runs.", command: "Run the cleaner" },
} as const;

export function historyTable(state: State, config: Config): readonly Table[] {
  const missed = guarantees.flatMap((claim) => lostVersions(claim, state, config.settings.policy));
  const cell = (file: FileName, at: number): TableCell => {
    const found = versionShownAt(state[file], at, config);
    const text = found === "freed" ? "removed" : found < 0 ? "no file" : `version ${found + 1}`;
    if (!showsTrueVersionAt(state[file], at, config)) return { text, mark: "bad", says: "wrong version" };
    if (found !== "freed") return text;
    return isAmong(missed, { file, version: versionIndexAt(state[file], at) })
      ? { text, mark: "bad", says: "should have been kept" }
      : { text, mark: "faint" };
  };
  const moments = saveTimesAndNow(state);
  return [
    {
      title: "The files at each point in time",
      columns: ["When", "Report", "Budget"],
      rows: moments.map((at, index) => {
        const isNow = index === moments.length - 1;
        const before = moments[index - 1];
        const today = `day ${Math.floor(at / ticksPerDay)}`;
        return [
          isNow ? `now, ${today}` : before !== undefined && at - before < ticksPerDay ? "a moment later" : today,
          cell("report", at),
          cell("budget", at),
        ];
      }),
    },
  ];
}
