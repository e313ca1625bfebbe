import type { SpannerTypes } from "../../../src/labs/protocols/spanner/state";
import type { Claim, Facts } from "./claims";

const nowIn = ({ steps }: Facts<SpannerTypes>): number => steps.at(-1)?.at ?? 0;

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
    /^order ([AB]\d+\.\S+): .*\| at (\d+)/,
    ({ steps, operations }, id, at) =>
      operations.some(({ process, input, output }) => process === id && (input === +at || output === +at)) ||
      steps.some(({ states }) =>
        Object.values(states).some(({ log }) => log.entries.some((entry) => entry.id === id && entry.at === +at)),
      ),
    { picture: true },
  ],
];
