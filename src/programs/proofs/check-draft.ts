// Checks a simulation that a language model has drafted, by running it. The editor and `idsrg guide` both rely on this,
// and on `reading/guide-check/draft-sources.ts`, which compares the draft's words with the paper.
import { errorMessage } from "#base/errors";
import { mapProgress } from "#base/generators";
import { uniqueBy } from "#base/maps";
import { traceHash } from "#simulator/kernel/recording";
import { describeError, isSourceError } from "#simulator/lab-kit/source-error";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { contradictionOf } from "#reading/model/departures";
import {
  type DraftedLabFinding,
  type DraftedLabProgress,
  type DraftedLabReport,
  type NarratedScene,
  unrunnable,
  type VariedSearch,
} from "#reading/model/drafted-lab-report";
import type { Scene } from "#reading/model/scene";
import { checkRuns } from "./draft-runs";
import { checkScene, missingSwitches } from "./draft-scenes";
import { searchDraft } from "./draft-search";
import { rulesHiddenByOrder, searchVariations } from "./draft-variations";
import { playScenario } from "./played-draft";

const failure = (thrown: unknown): DraftedLabReport =>
  unrunnable(`The simulation does not run: ${isSourceError(thrown) ? describeError(thrown) : errorMessage(thrown)}`);

/** Yields often, so that a watchdog can tell a long check from a hang. Never throws, even if `load` does. */
export function* checkDraftedLab(
  load: () => UserLab,
  scenes: readonly Scene[],
): Generator<DraftedLabProgress, DraftedLabReport, void> {
  let lab: UserLab | undefined;
  let fallback: DraftedLabReport | undefined;
  try {
    lab = load();
    const check = checkLoaded(lab, scenes);
    for (;;) {
      const step = check.next();
      // No new verdict means anything once the code has been stopped.
      if (lab.halted()) return fallback ?? failure(lab.halted());
      if (step.done) return step.value;
      ({ fallback } = step.value);
      yield step.value;
    }
  } catch (thrown) {
    return fallback ?? failure(lab?.halted() ?? thrown);
  }
}

/** The reader's page calls the code in another order than the check does, so its runs must not depend on that. */
const scenarioHashes = (lab: UserLab): string =>
  lab.scenarios.map((scenario) => traceHash(playScenario(lab, scenario).run)).join();

function* checkLoaded(lab: UserLab, scenes: readonly Scene[]): Generator<DraftedLabProgress, DraftedLabReport, void> {
  const runsAtFirst = scenarioHashes(lab);
  const { findings: searched, counterexamples, isSafe, ...facts } = yield* searchDraft(lab);
  const inRuns = yield* checkRuns(lab, counterexamples, searched.length === 0);
  const findings = [...searched, ...missingSwitches(lab, scenes), ...inRuns];
  const hadThrown = (lab.thrown() ?? lab.defect()) !== undefined;
  const narrated: NarratedScene[] = [];
  for (const [at, scene] of scenes.entries()) {
    yield { stage: "pictures", states: 0 };
    const { findings: own, narration } = checkScene(lab, scene);
    findings.push(...own.map((finding) => ({ ...finding, scene: at })));
    narrated.push(narration);
  }
  const thrown = lab.thrown() ?? lab.defect();
  if (thrown && !hadThrown) findings.push({ message: `In a remark's run, the code throws: ${describeError(thrown)}` });
  if (scenarioHashes(lab) !== runsAtFirst)
    findings.push({ message: "The simulation behaves differently each time. Keep no variable outside the nodes." });
  const warning = lab.warning();
  if (warning !== undefined) findings.push({ message: warning, isCosmetic: true });
  const { title, simplifications } = lab;
  const reportWith = (variations: readonly VariedSearch[], advice: readonly string[] = []): DraftedLabReport => {
    const contradictions = simplifications.flatMap((text, at) => {
      const found = contradictionOf(text, variations);
      return found === undefined ? [] : `Simplification ${at + 1} is wrong about safety. ${found}`;
    });
    // These go first, because a model is sent only the first few findings.
    const notes = [...contradictions, ...advice].map((message): DraftedLabFinding => ({ message, isCosmetic: true }));
    return {
      findings: uniqueBy([...notes, ...findings], ({ message, scene, isCosmetic }) =>
        isCosmetic ? message : `${scene} ${message}`,
      ),
      facts: { ...facts, title, simplifications, variations, scenes: narrated },
    };
  };
  // The remaining searches reach runs that the draft rules out, so nothing that happens in them may fail it.
  const variations = findings.every(({ isCosmetic }) => isCosmetic)
    ? yield* mapProgress(searchVariations(lab), ({ searches, ...rest }) => ({
        ...rest,
        fallback: reportWith(searches),
      }))
    : [];
  const fallback = reportWith(variations);
  if (!isSafe) return fallback;
  yield { stage: "rules", states: 0, fallback };
  const advice = yield* mapProgress(rulesHiddenByOrder(lab, counterexamples), (step) => ({ ...step, fallback }));
  return reportWith(variations, advice);
}
