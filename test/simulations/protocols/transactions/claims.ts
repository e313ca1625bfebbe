import { type State, type TransactionTypes, workloads } from "#simulations/protocols/transactions/state";
import type { Claim, Facts } from "../../play/claims";

const stateIn = ({ stateOf }: Facts<TransactionTypes>): State => stateOf("Database");
const of = (facts: Facts<TransactionTypes>, who: string) => stateIn(facts)[who as "Ann"];
const statuses = (facts: Facts<TransactionTypes>): readonly string[] =>
  ["Ann", "Ben"].map((who) => of(facts, who).status);
const stored = (facts: Facts<TransactionTypes>, row: number): number => stateIn(facts).rows[row]!.at(-1)!.value;

export const claims: readonly Claim<TransactionTypes>[] = [
  [/Both have committed/, (facts) => statuses(facts).every((status) => status === "committed")],
  [
    /Only (\w+) has committed/,
    (facts, who) => of(facts, who).status === "committed" && new Set(statuses(facts)).size > 1,
  ],
  [/Only (\w+) has started/, (facts, who) => of(facts, who).status !== "idle" && statuses(facts).includes("idle")],
  [/are deadlocked/, (facts) => statuses(facts).every((status) => status === "waiting")],
  [/(\w+) was aborted/, (facts, who) => of(facts, who).status === "aborted"],
  [
    /as if (\w+) had run before (\w+)/,
    (facts, first, second) => of(facts, first).read.every((one) => one?.by !== second),
  ],
  [
    /(\w+) waits for (.+), which (\w+) has locked/,
    (facts, waiter, rows, holder) =>
      of(facts, waiter).status === "waiting" &&
      workloads[facts.settings.workload].names.every(
        (name, row) => !rows.includes(name) || of(facts, holder).locks[row],
      ),
  ],
  [
    /^store verdict: (\w+) on call/,
    (facts, count) => stored(facts, 0) + stored(facts, 1) === (Number(count) || 0),
    { picture: true },
  ],
  [/^row (\d): £(\d+)/, (facts, row, value) => stored(facts, +row) === +value, { picture: true }],
  [/^result 2: £(\d+)/, (facts, value) => stored(facts, 0) === +value, { picture: true }],
  [
    /^result ([01]): £(\d+)/,
    (_, order, value) => +value === [(100 + 50) * 11, 100 * 11 + 500][+order]! / 10,
    { picture: true },
  ],
  [/^(\w+) says (\d): held by/, (facts, who, row) => Boolean(of(facts, who).locks[+row]), { picture: true }],
];
