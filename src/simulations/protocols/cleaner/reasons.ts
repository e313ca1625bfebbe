// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { joinList, phrase, ruleRef } from "../lab-kit";
import {
  type FileName,
  fileNames,
  filterVersions,
  formatDays,
  type Guarantee,
  guarantees,
  type Here,
  isAmong,
  isRecentlyReplaced,
  lostVersions,
  replacedAt,
  type Rules,
  type State,
  ticksPerDay,
  type VersionId,
  versionName,
} from "./state";

const versionList = (all: readonly VersionId[]): string =>
  fileNames
    .flatMap((of) => {
      const numbers = all.flatMap(({ file, version }) => (file === of ? [version + 1] : []));
      return numbers.length === 0
        ? []
        : [`version${numbers.length > 1 ? "s" : ""} ${joinList(numbers.map(String))} of the ${of}`];
    })
    .join(" and ");

const freedIn = (state: Pick<State, FileName>): readonly VersionId[] =>
  filterVersions(state, ({ saved }) => saved.freed === true);

/** Explains one run of the cleaner. `alone` is what the policy would leave of each file, if they were not grouped. */
function explainCleanerRun(before: State, alone: Pick<State, FileName>, after: State, here: Here): void {
  const { policy } = here.settings;
  const freed = freedIn(after).filter((version) => !isAmong(freedIn(before), version));
  if (freed.length === 0) return explainNoRemoval(before, alone, here);
  const removes = `The cleaner removes ${versionList(freed)}`;
  const broken = guarantees.find((claim) => lostVersions(claim, after, policy).some((one) => isAmong(freed, one)));
  if (broken) {
    const { rule, although } = wrongRemovals[broken];
    here.explain(phrase`${removes} ${although}, because ${ruleRef(rule)} is off.`, { rule });
  } else if (policy === "safe") {
    here.explain(`${removes}. This policy, Keep Safe, retains a replaced version for only a week.`, {
      section: "§3.5",
    });
  } else {
    const sentence = `${removes}. After a month, only the ${here.rules.newest ? "last" : "first"} version from each minute is kept.`;
    here.explain(sentence, { rule: "newest" });
  }
  here.cite("gaps");
  if (!here.rules.gaps) here.explain(phrase`${ruleRef("gaps")} is off, so the history shows no gap.`, { rule: "gaps" });
}

const wrongRemovals: Readonly<Record<Guarantee, { rule: Rules; although: string }>> = {
  undo: { rule: "successor", although: "although it was replaced only today" },
  landmark: { rule: "newest", although: "and keeps the one before it" },
  together: { rule: "group", although: "but keeps the other file from the same time" },
};

/** Explains a run that removed nothing, naming any version that only a rule has spared. */
function explainNoRemoval(before: State, alone: Pick<State, FileName>, here: Here): void {
  const { settings } = here;
  const [young] = filterVersions(before, isRecentlyReplaced(before));
  if (young) {
    const age = formatDays(before.now - (before[young.file][young.version]?.at ?? 0));
    const when = before.now - replacedAt(before[young.file], young.version) < ticksPerDay ? "today" : "this week";
    const sentence = `The cleaner keeps ${versionName(young)}, which is ${age} old but was replaced only ${when}.`;
    return here.explain(sentence, { rule: "successor" });
  }
  const [spared] = freedIn(alone).filter((version) => !isAmong(freedIn(before), version));
  if (!spared)
    return here.explain("No version is due for removal.", { section: settings.policy === "safe" ? "§3.5" : "§3.6" });
  const other = spared.file === "report" ? "budget" : "report";
  const sentence = `The cleaner keeps ${versionName(spared)}, because the ${other} from the same time is kept too.`;
  here.explain(sentence, { rule: "group" });
}

export const why = {
  saves: (count: number, here: Here) =>
    here.explain(`The save creates version ${count + 1} instead of overwriting version ${count}.`, { section: "§3.1" }),
  cleans: explainCleanerRun,
};
