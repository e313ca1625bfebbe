import type { SpannerTypes } from "#simulations/protocols/spanner/state";
import type { Claim, Facts } from "../../play/claims";

const nowIn = ({ steps }: Facts<SpannerTypes>): number => steps.at(-1)?.at ?? 0;

/** Returns the highest timestamp that a node's clock allowed when a transaction began there. */
function latestAtCall({ steps, settings }: Facts<SpannerTypes>, id: string): number {
  const step = steps.find(({ recorded }) => recorded.some(({ type, client }) => type === "call" && client === id))!;
  return Math.ceil((step.clock ?? step.at) + step.states[step.node!]!.ahead + settings.epsilon);
}

const writesOf = ({ operations }: Facts<SpannerTypes>, client: string) =>
  operations.filter(({ process, kind }) => kind !== "read" && process.startsWith(client === "Ann" ? "A" : "B"));

export const claims: readonly Claim<SpannerTypes>[] = [
  [
    /(\w\d+) (?:leads|has taken over) group/,
    ({ stateOf, connected }, id) => stateOf(id).lease !== null && stateOf(id).vote.to === id && connected(id, id),
  ],
  [/Nobody may replace (\w+)/, (facts, id) => facts.rules.leases && facts.stateOf(id).lease!.to > nowIn(facts)],
  [
    /(\w+) (?:has not heard, but|is down, and) its lease has run out/,
    (facts, id) => facts.stateOf(id).lease!.to <= nowIn(facts),
  ],
  [
    /(\w+) holds back/,
    ({ rules, timers }, id) => rules.wait && timers.some(({ node, timer }) => node === id && timer === "commit wait"),
  ],
  [
    /committed at timestamp (\d+)/,
    ({ states }, at) =>
      Object.values(states).some(({ log }) => log.entries.some((entry) => entry.applied && entry.at === Number(at))),
  ],
  [/timestamp (\d+)\. That is later than (\d+)/, (_, at, earlier) => Number(at) > Number(earlier)],
  [
    /Group (\w) has no majority/,
    ({ nodes, connected }, group) => {
      const members = nodes.filter((id) => id.startsWith(group));
      return members.every((a) => 2 * members.filter((b) => connected(a, b)).length <= members.length);
    },
  ],
  [
    /^stamp ([AB]\d+\.\S+): .*\| at (\d+)/,
    ({ steps, operations }, id, at) =>
      operations.some(({ process, input, output }) => process === id && (input === +at || output === +at)) ||
      steps.some(({ states }) =>
        Object.values(states).some(({ log }) => log.entries.some((entry) => entry.id === id && entry.at === +at)),
      ),
    { picture: true },
  ],
  [/That time is still in the future/, (facts) => facts.operations.some(({ output }) => Number(output) > nowIn(facts))],
  [/^wait \w: waits for \d/, ({ rules }) => rules.wait, { picture: true }],
  [
    /^wait (\w): waits$/,
    ({ operations }, group) => operations.some(({ process, kind }) => kind === "read" && process.startsWith(group)),
    { picture: true },
  ],
  [/^waited \w: commit wait: -/, () => false, { picture: true, forbids: true }],
  [
    /^callout: \w+ is told too early \| Timestamp (\d+) is still/,
    (facts, at) => !facts.rules.wait && Number(at) > nowIn(facts),
    { picture: true, seed: 94 },
  ],
  [
    /^callout: .*When (\w+) wrote, the top of .* interval was already past (\d+)/,
    (facts, client, at) => writesOf(facts, client).some(({ process }) => latestAtCall(facts, process) > Number(at)),
    { picture: true },
  ],
  [
    /^row (\w) version \d: (\d+)$/,
    ({ states }, group, at) =>
      Object.entries(states).some(
        ([id, { log }]) => id.startsWith(group) && log.entries.some((entry) => entry.applied && entry.at === +at),
      ),
    { picture: true },
  ],
  [
    /^row (\w) lock: (Ann|Ben)$/,
    ({ states }, group, client) =>
      Object.entries(states).some(
        ([id, { task, holder, log }]) =>
          id.startsWith(group) &&
          [task, holder, ...log.entries.filter(({ applied }) => !applied)].some((one) =>
            one?.id.startsWith(client === "Ann" ? "A" : "B"),
          ),
      ),
    { picture: true },
  ],
];
