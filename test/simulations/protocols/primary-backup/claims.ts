import type { BackupTypes } from "#simulations/protocols/primary-backup/state";
import { articleA, type Claim, type Facts, namesIn } from "../../play/claims";

const isServing = ({ stateOf, down }: Facts<BackupTypes>, node: string): boolean =>
  !down.includes(node) && /primary|alone/.test(`${stateOf(node).role}`);
const wasTold = ({ steps }: Facts<BackupTypes>, item: string): boolean =>
  steps.some(({ message }) => message?.type === "Saved" && message.item === item);

export const claims: readonly Claim<BackupTypes>[] = [
  articleA,
  [/^There is no primary/, (facts) => !isServing(facts, "A") && !isServing(facts, "B")],
  [/^(A|B) is the primary/, (facts, node) => isServing(facts, node) && !isServing(facts, node === "A" ? "B" : "A")],
  [/A still believes that it is the primary/, (facts) => isServing(facts, "A") && isServing(facts, "B")],
  [/(A|B) has (milk[a-z, ]*)\./, ({ stateOf }, node, list) => namesIn(list).join() === stateOf(node).list.join()],
  [/waiting for B to confirm the ([a-z ]+)\./, (facts, list) => !namesIn(list).some((item) => wasTold(facts, item))],
  [/B can take over/, ({ stateOf, down }) => stateOf("B").role === "backup" && !down.includes("B")],
  [/^Ann \d: (\w+) \| saved/, wasTold, { picture: true }],
  [/^(A|B): (?:primary|epoch)/, isServing, { picture: true }],
  [/^(A|B): \w \((?:primary|live)/, isServing, { picture: true }],
  [
    /^A reply: At A: reply held/,
    (facts) => !wasTold(facts, facts.stateOf("A").list.at(-1)!) || facts.stateOf("B").role === "alone",
    { picture: true },
  ],
  [
    /^(\w+) \d: (\w+) \| missing/,
    (facts, node, item) => wasTold(facts, item) && !facts.stateOf(node).list.includes(item),
    { picture: true },
  ],
  [
    /flag set by (A|B)/,
    ({ steps }, node) => steps.find(({ message }) => message?.type === "TestAndSet")?.envelope?.from === node,
    { picture: true },
  ],
];
