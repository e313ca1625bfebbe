import type { Cell, F4Types, KeyStore, Router } from "#simulations/protocols/f4/state";
import type { Claim, Facts } from "../../play/claims";

type F4 = Facts<F4Types>;

function intact(facts: F4): readonly boolean[] {
  const { volumes, away } = (facts.stateOf("Cell A") as Cell).disk;
  return (volumes.A ?? []).map((bytes, at) => bytes !== null && away.every(({ blocks }) => !blocks.includes(at)));
}
const left = (facts: F4): number => intact(facts).filter(Boolean).length;
const keys = (facts: F4): number =>
  facts.nodes.filter((id) => id.startsWith("Keys") && (facts.stateOf(id) as KeyStore).disk.keys["moon"]).length;
const lastRead = (facts: F4) => (facts.stateOf("Router") as Router).disk.last;

export const claims: readonly Claim<F4Types>[] = [
  [/(\d+) blocks? (?:is|are) left/, (facts, count) => left(facts) === Number(count)],
  [/any (\d+)/i, ({ rules, settings }, count) => rules.anyTen && settings.data === Number(count)],
  [/can rebuild/, (facts) => left(facts) >= facts.settings.data && !facts.down.includes("Cell A")],
  [/no longer rebuild/, (facts) => !facts.rules.anyTen || left(facts) < facts.settings.data],
  [/disk is working/, (facts) => intact(facts)[0] === true && !facts.down.includes("Cell A")],
  [/(?:from|took) (\d+) block/, (facts, count) => lastRead(facts)?.blocks === Number(count)],
  [/The photo was/, (facts) => lastRead(facts)?.text === lastRead(facts)?.blob],
  [/read has failed/, (facts) => lastRead(facts)?.text === null],
  [/survives in (\d)/, (facts, count) => keys(facts) === Number(count)],
  [/No copy of|key is gone/, (facts) => keys(facts) === 0],
  [/both other datacentres/, ({ rules, down }) => rules.thirdDatacentre && !down.some((id) => /Cell [BX]/.test(id))],
  [
    /survives in (\d) key stores?\./,
    ({ nodes, connected }, count) =>
      nodes.filter((id) => id.startsWith("Keys") && connected("Router", id)).length >= Number(count),
  ],
  [
    /^(Cell \w) block (\d+): ×/,
    ({ stateOf, down }, id, block) => {
      const { volumes, away } = (stateOf(id) as Cell).disk;
      return (
        down.includes(id) ||
        away.some(({ blocks }) => blocks.includes(+block)) ||
        Object.values(volumes).some((blocks) => blocks[+block] === null)
      );
    },
    { picture: true },
  ],
  [/^Router: User \| No photo/, (facts) => lastRead(facts)?.text === null, { picture: true }],
  [/^Backoff A.*has \d+ of (\d+)/, ({ settings }, needed) => settings.data === +needed, { picture: true }],
];
