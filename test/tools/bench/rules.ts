// `npm run bench rules` turns off each rule in its simulation's most adversarial setup and times the search for a
// violation. Exhaustive and random search alternate, as in the panel. For comparison it prints the shortest
// counterexample in the rule's own small configuration; more nodes need more steps (28 more for two transactions when 8
// of 15 replicas must reply instead of one).
import {
  interpretAblation,
  searchSafety,
  earlyRandomSearchRound,
  type SafetyRequest,
  ablationRequest,
} from "#simulator/lab-kit/checks/ablation";
import { adversarialSetup } from "#simulator/lab-kit/checks/sharded-random-search";
import { labs } from "#simulations/index";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";

/** The target and the timeout, in CPU seconds. */
const target = 3;
const patience = 8;
const bounds = { statesMax: 10_000_000, bytesMax: 300 * 2 ** 20 };

interface Found {
  readonly by: "all states" | "random runs" | "not found";
  readonly seconds: number;
  readonly steps: number | undefined;
}

function broken(lab: Lab, rule: ProtocolRule, question: SafetyRequest): Found {
  const before = process.cpuUsage();
  const spent = (): number => {
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1e6;
  };
  const search = searchSafety(lab, question);
  for (let step = search.next(); spent() < patience; step = search.next())
    if (step.done) {
      const seconds = spent();
      const steps = interpretAblation(lab, rule, question, step.value).run?.length;
      return {
        by: steps === undefined ? "not found" : step.value.byChance ? "random runs" : "all states",
        seconds,
        steps,
      };
    }
  return { by: "not found", seconds: spent(), steps: undefined };
}

const columns = (...texts: readonly string[]): string =>
  texts.map((text, at) => (at < 3 ? text.padEnd(17) : text.padStart(9))).join("");

const all: (readonly [Found, number | undefined])[] = [];
console.log(columns("lab", "rule", "found by", "seconds", "steps", "shortest"));
for (const lab of labs)
  for (const rule of lab.rules) {
    const found = broken(lab, rule, {
      setup: adversarialSetup(lab, [rule.id]),
      bounds,
      until: rule.protects,
      huntAfter: earlyRandomSearchRound,
    });
    const shortest = broken(lab, rule, ablationRequest(lab, rule, bounds)).steps;
    all.push([found, shortest]);
    console.log(
      columns(lab.id, rule.id, found.by, found.seconds.toFixed(2), String(found.steps ?? ""), String(shortest ?? "")),
    );
  }
const soon = all.filter(([{ steps, seconds }]) => steps !== undefined && seconds <= target);
const short = soon.filter(([{ steps = 0 }, shortest = 0]) => steps <= 2 * shortest);
console.log(
  `${soon.length} of ${all.length} within ${target} CPU seconds (target: all), ${short.length} at most twice as long as the shortest with few nodes`,
);
