// `npm run bench simulate` measures events per second, headless and with a recording: ping-pong and a single-server
// queue against simjs, and the Synod with two presidents and three priests. Each contender runs in several processes of
// its own, because JIT state carries over between workloads and varies between processes. The contenders alternate, so
// that background load affects them equally.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { Simulator } from "#simulator/kernel/simulator";
import type { NetworkModel } from "#simulator/kernel/network";
import { Recording } from "#simulator/kernel/recording";
import { zeroFaultRates, type Timing } from "#simulator/kernel/timing";
import { paxos } from "#simulations/index";
import { setupFor } from "#simulator/lab-kit/settings";
import { pingPong, queue } from "./simulate-models";
import { simjsPingPong, simjsQueue } from "./simulate-simjs";

const processes = 5;
const rounds = 9;

/** Runs one round and returns the number of events. */
type Round = () => number;
/** Prepares a round. Called only in the process that measures it, because building a model also affects the JIT. */
type Work = () => Round;

interface Race {
  readonly name: string;
  readonly simjs: Work;
  readonly headless: Work;
  readonly traced: Work;
}

type Rival = (events: number) => number;

function race<S, M, I>(
  name: string,
  make: () => NetworkModel<S, M, I>,
  timing: Timing<I>,
  events: number,
  rival: Rival,
): Race {
  return {
    name,
    simjs: () => () => rival(events),
    headless: () => {
      const model = make();
      return () => new Simulator(model, timing, 1).run(events);
    },
    traced: () => {
      const model = make();
      return () => {
        const recording = new Recording(model, timing, 1);
        recording.run(events);
        return recording.length;
      };
    },
  };
}

const steady = (each: number): Timing<never> => ({
  latency: { kind: "constant", each },
  faults: zeroFaultRates,
  plan: [],
});
const races = [
  race(
    "ping-pong",
    () => pingPong(2),
    steady(1),
    500_000,
    (events) => simjsPingPong(2, events),
  ),
  race(
    "ping-pong of 1,000 pairs",
    () => pingPong(2000),
    steady(1),
    500_000,
    (events) => simjsPingPong(2000, events),
  ),
  race("M/M/1 at 0.8", queue, steady(0), 300_000, simjsQueue),
];

// The Synod workload, in which each seed runs to completion.
function synod() {
  const scenario = paxos.scenarios[0];
  if (!scenario) throw new Error("The Synod has no scenario.");
  const setup = setupFor(paxos, scenario, { parameters: { priests: 3, presidents: 2, ballotMax: 999 } });
  const asks = ["A", "B"].map(
    (node, index) => ({ at: index, action: { type: "input", node, input: { decree: "αβ"[index] ?? "" } } }) as const,
  );
  return { model: paxos.build(setup), timing: { ...paxos.timing(setup), plan: asks } };
}

const seeds = Array.from({ length: 5000 }, (_, index) => index);

const synodHeadless: Work = () => {
  const { model, timing } = synod();
  return () => {
    const live = new Simulator(model, timing, 0);
    return seeds.reduce((sum, seed) => sum + live.start(seed).run(1000), 0);
  };
};
const synodRead: Work = () => {
  const { model, timing } = synod();
  return () =>
    seeds.reduce((sum, seed) => {
      const recording = new Recording(model, timing, seed);
      recording.run(1000);
      return sum + recording.events.length;
    }, 0);
};

const works = [...races.flatMap(({ simjs, headless, traced }) => [simjs, headless, traced]), synodHeadless, synodRead];

/** Returns the best events per second over several rounds in this process. */
function rate(work: Work): number {
  const round = work();
  return Math.max(
    ...Array.from({ length: rounds }, () => {
      const started = performance.now();
      return round() / ((performance.now() - started) / 1000);
    }),
  );
}

/** The median and the best rate across processes. */
interface Rates {
  readonly median: number;
  readonly best: number;
}

function ratesOf(...contenders: readonly Work[]): readonly Rates[] {
  const measured = contenders.map((): number[] => []);
  for (let turn = 0; turn < processes; turn++)
    for (const [place, work] of contenders.entries()) {
      const env = { ...process.env, BENCH_WORK: String(works.indexOf(work)) };
      measured[place]?.push(
        Number(execFileSync(process.execPath, [fileURLToPath(import.meta.url)], { env, encoding: "utf8" })),
      );
    }
  return measured.map((list) => {
    const sorted = list.toSorted((a, b) => a - b);
    return { median: sorted[processes >> 1] ?? NaN, best: sorted.at(-1) ?? NaN };
  });
}

const millions = (perSecond: number): string => (perSecond / 1e6).toFixed(2);
const said = ({ median, best }: Rates): string =>
  `${millions(median)} million events a second (best ${millions(best)})`;
const beside = (ours: Rates, theirs: Rates, target: number): string =>
  `${said(ours)}, ${(ours.median / theirs.median).toFixed(2)} times as fast (best beside best ${(ours.best / theirs.best).toFixed(2)}; target ${target})`;

function compare(): void {
  console.log(
    `Medians of ${processes} processes for each contender, which take turns; each process at its best of ${rounds} rounds.`,
  );
  const none: Rates = { median: NaN, best: NaN };
  for (const { name, simjs, headless, traced } of races) {
    const [theirs = none, without = none, withLog = none] = ratesOf(simjs, headless, traced);
    console.log(
      `${name}: simjs ${said(theirs)}\n  ours headless ${beside(without, theirs, 1.5)}\n  ours with its trace ${beside(withLog, theirs, 1)}`,
    );
  }
  const [headless = none, read = none] = ratesOf(synodHeadless, synodRead);
  console.log(`the Synod, 2 presidents, 3 priests, headless: ${said(headless)} (target 1 million)`);
  console.log(`the same with its trace, every event read:    ${said(read)} (target 0.3 million)`);
}

const asked = works[Number(process.env["BENCH_WORK"] ?? NaN)];
if (asked) console.log(rate(asked));
else compare();
