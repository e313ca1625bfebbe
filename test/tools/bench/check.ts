// `npm run bench check` measures states per second and bytes per state on one core, compared with TLC and, if
// installed, SPIN. It also measures the time to find each rule's shortest counterexample.
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import type { ExplorationResult } from "#simulator/checker/search/exploration";
import { exploreAll } from "#simulator/checker/search/explore";
import { packNetwork } from "#simulator/checker/encoding/pack-network";
import type { PackedModel } from "#simulator/checker/encoding/packed";
import { packPartsModel } from "#simulator/checker/encoding/pack-parts";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { labs, paxos } from "#simulations/index";
import { searchWithoutRule } from "#test/support/searches";
import { mutualExclusion } from "#test/simulations/oracles/mutual-exclusion";
import { hasSpin, runSpin, spinPaxos, spinTwoPhaseCommit } from "#test/simulations/oracles/spin";
import { tlaPaxos } from "#test/simulations/oracles/tla-paxos";
import { twoPhaseCommit } from "#test/simulations/oracles/two-phase-commit";

const rounds = 3;
/** The single-core target, in states per second. */
const asked = 800_000;

const count = (number: number): string => Math.round(number).toLocaleString("en");

interface Row {
  readonly name: string;
  readonly beside: string;
  explore(): ExplorationResult<unknown>;
}

const rows: readonly Row[] = [
  row("Paxos (TLA+), 3 acceptors, 2 values, ballots 0..2", "target 0.3 s; TLC 10.0 to 17 s", () =>
    packPartsModel(tlaPaxos(3, 2, 3)),
  ),
  row("two-phase commit, 7 resource managers", "target 1 s; TLC 5.7 to 8.4 s", () => packPartsModel(twoPhaseCommit(7))),
  row("mutual exclusion, 3 processes, clocks to 4", "target 0.2 s; TLC 2.2 s", () =>
    packPartsModel(mutualExclusion(3, 4)),
  ),
  row("the Synod, 3 priests, 2 presidents, ballots to 2, one departure", `target ${count(asked)} a second`, () =>
    synod(2, 1),
  ),
  row("the Synod, 3 priests, 2 presidents, ballots to 4", `target ${count(asked)} a second`, () => synod(4, 0)),
];

function row<S, A>(name: string, beside: string, pack: () => PackedModel<S, A>): Row {
  return { name, beside, explore: () => exploreAll(pack()) };
}

function synod(ballotMax: number, crashes: number) {
  const setup = modelCheckingSetup(paxos);
  return packNetwork(paxos.build({ ...setup, parameters: { ...setup.parameters, ballotMax, crashes } }));
}

function timed<T>(work: () => T): readonly [T, number] {
  const started = performance.now();
  return [work(), (performance.now() - started) / 1000];
}

const median = (numbers: readonly number[]): number => numbers.toSorted((a, b) => a - b)[numbers.length >> 1] ?? 0;

for (const { name, beside, explore } of rows) {
  const runs = Array.from({ length: rounds }, () => timed(explore));
  const seconds = runs.map(([, time]) => time);
  const [[result]] = runs as [readonly [ExplorationResult<unknown>, number]];
  console.log(
    `${name}\n  ${count(result.states)} states, depth ${result.depth}: median ${median(seconds).toFixed(3)} s, ` +
      `best ${Math.min(...seconds).toFixed(3)} s, ${count(result.states / median(seconds))} a second, ` +
      `${(result.bytes / result.states).toFixed(0)} bytes a state (${beside})`,
  );
}

/** Returns the state count and the CPU seconds that the search took. */
function spent(pack: () => PackedModel<unknown, unknown>): { readonly states: number; readonly seconds: number } {
  const before = process.cpuUsage();
  const { states } = exploreAll(pack());
  const { user, system } = process.cpuUsage(before);
  return { states, seconds: (user + system) / 1e6 };
}

/** Compares CPU seconds with SPIN's, in alternating runs. */
for (const [name, pack, model] of hasSpin()
  ? ([
      ["Paxos, 3 acceptors, 1 value, 4 ballots", () => packPartsModel(tlaPaxos(3, 1, 4)), spinPaxos(3, 4)],
      ["two-phase commit, 8 resource managers", () => packPartsModel(twoPhaseCommit(8)), spinTwoPhaseCommit(8)],
    ] as const)
  : []) {
  const turns = Array.from({ length: rounds }, () => ({
    ...spent(pack as () => PackedModel<unknown, unknown>),
    spin: runSpin(model),
  }));
  const ours = median(turns.map(({ seconds }) => seconds));
  const spins = median(turns.map(({ spin }) => spin.seconds));
  console.log(
    `${name}: ${count(turns[0]?.states ?? 0)} states in ${ours.toFixed(2)} CPU seconds; SPIN, breadth first, ` +
      `${count(turns[0]?.spin.states ?? 0)} in ${spins.toFixed(2)}: ${(spins / ours).toFixed(1)} times its speed (target 4)`,
  );
}

const [large, seconds] = timed(() => exploreAll(synod(5, 0)));
console.log(
  `the Synod, ballots to 5, up to the bound on ${large.end}: ${count(large.states)} states, ${count(large.states / seconds)} a second, ` +
    `${count(large.bytes / 2 ** 20)} MB, resident ${count(process.memoryUsage().rss / 2 ** 20)} MB (target: 10 million in 1,024 MB)`,
);

for (const lab of labs)
  for (const rule of lab.rules) {
    const [{ run, result }, time] = timed(() => {
      const search = searchWithoutRule(lab, rule, defaultSearchBounds);
      let step = search.next();
      while (!step.done) step = search.next();
      return step.value;
    });
    console.log(
      `${lab.id} without ${rule.id}: ${run?.length ?? "no"} steps, ${count(result.states)} states, ${time.toFixed(3)} s (target 2 s)`,
    );
  }
