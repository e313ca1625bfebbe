// `npm run bench progress` compares our liveness verdicts with SPIN's on well-known and random systems, and times each
// simulation's liveness check.
import { packModel } from "#simulator/checker/encoding/pack-model";
import { searchLiveness, missesGoal } from "#simulator/checker/liveness/search-liveness";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { Model } from "#simulator/kernel/model";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { labs } from "#simulations/index";
import { progressModels } from "#test/simulations/oracles/progress-models";
import { hasSpin } from "#test/simulations/oracles/spin";
import { spinReachesGoal, spinTable } from "#test/simulations/oracles/spin-progress";
import { splitVote, splitVotePromela } from "#test/simulations/oracles/split-vote";
import { randomSystem } from "#test/simulator/checker/random-system";

const randomSystems = 20;

function finished<T>(search: Generator<unknown, T, void>): T {
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

function reachesGoal<S>(model: Model<S, string>): boolean {
  const { goals } = finished(searchLiveness(packModel(model), { ...defaultSearchBounds, bytesMax: 2 ** 24 }));
  return !goals.some(missesGoal);
}

const said = (reaches: boolean): string => (reaches ? "always reached" : "not always reached");

if (hasSpin()) {
  const spinSays = <S>(model: Model<S, string>): boolean => spinReachesGoal(spinTable(model));
  for (const { title, model } of progressModels)
    console.log(`${title}: ${said(reachesGoal(model))}; SPIN: ${said(spinSays(model))}`);
  const election = finished(
    searchLabLiveness(splitVote, { setup: modelCheckingSetup(splitVote), bounds: defaultSearchBounds }),
  );
  console.log(
    `${splitVote.title}: ${said(!election.goals.some(missesGoal))}; SPIN: ${said(spinReachesGoal(splitVotePromela))}`,
  );
  const seeds = Array.from({ length: randomSystems }, (_, at) => at + 1);
  const other = seeds.filter((seed) => reachesGoal(randomSystem(seed)) !== spinSays(randomSystem(seed)));
  const reached = seeds.filter((seed) => reachesGoal(randomSystem(seed))).length;
  console.log(
    `${randomSystems} random systems, ${reached} of which always reach their goal: SPIN says otherwise of ${other.length}`,
  );
} else console.log("SPIN is not installed");

for (const lab of labs.filter(({ liveness }) => liveness)) {
  const started = performance.now();
  const setup = modelCheckingSetup(lab, lab.liveness);
  const { states } = finished(searchLabLiveness(lab, { setup, bounds: defaultSearchBounds }));
  console.log(
    `${lab.title}: ${((performance.now() - started) / 1000).toFixed(1)} s, ${states.toLocaleString("en")} states`,
  );
}
