// `npm run bench invent` plays “Invent it” with every choice of cards, and measures the CPU time that the checker takes
// to find each attack. Stored counterexamples are only replayed, so they are reported apart from the searches.
import { runToEnd } from "#base/generators";
import { flawsOf } from "#simulator/lab-kit/invent/design";
import { playOutage } from "#simulator/lab-kit/invent/outage";
import { searchAttack } from "#simulator/lab-kit/invent/search-attack";
import { labs } from "#simulations/index";
import { checkerOf, walkGames } from "#test/simulations/invent";

function timed<T>(work: () => T): readonly [result: T, seconds: number] {
  const before = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(before);
  return [result, (user + system) / 1e6];
}

function summary(times: readonly number[]): string {
  const sorted = times.toSorted((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)] ?? 0;
  return `${sorted.length}, median ${median.toFixed(2)} s, slowest ${(sorted.at(-1) ?? 0).toFixed(2)} s`;
}

const searched: number[] = [];
const stored: number[] = [];
const outages: number[] = [];
const final: number[] = [];
for (const lab of labs.filter(({ invention }) => invention)) {
  const answer = checkerOf(lab, 1);
  const seen = new Set<unknown>();
  const own: number[] = [];
  const games = walkGames(lab, (game) => {
    const [result, seconds] = timed(() => answer(game));
    if (result.attack && !seen.has(result)) (result.attack.isStored ? stored : own).push(seconds);
    seen.add(result);
    return result;
  });
  const positions = [...games];
  const rounds = positions.length;
  for (const { phase, design } of positions)
    if (phase.kind === "outage") outages.push(timed(() => playOutage(lab, phase.outage, design))[1]);
  const design = flawsOf(lab).map(({ rule }) => rule.id);
  const [, seconds] = timed(() => runToEnd(searchAttack(lab, { design })));
  searched.push(...own);
  final.push(seconds);
  console.log(`${lab.id}: ${rounds} positions; searches: ${summary(own)}; last search ${seconds.toFixed(2)} s`);
}
console.log(`Attacks that were searched for: ${summary(searched)} (targets: 0.2 and 2)`);
console.log(`Stored attacks: ${summary(stored)}`);
console.log(`Outages: ${summary(outages)}`);
console.log(`Last searches, of the papers' designs: ${summary(final)}`);
