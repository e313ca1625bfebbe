// Key steps and queries that several scenarios share.
import type { Moment, NodeId, Scenario, Step } from "../lab-kit";
import { findRivals } from "./properties";
import { type RaftWorld, serverAt, serversIn } from "./servers";
import type { Message, RaftTypes } from "./state";

export type RaftScenario = Scenario<RaftTypes>;
export type RaftMoment = Moment<RaftTypes>;

export const isLeader = (world: RaftWorld, id: NodeId): boolean => serverAt(world, id)?.role === "leader";
export const logLength = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.log.length ?? 0;
export const commitIndex = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.executed.length ?? 0;
export const termOf = (world: RaftWorld, id: NodeId): number => serverAt(world, id)?.term ?? 0;

/** Returns the terms of a server's entries as the paper's figures show them: "1 2 4". */
export const logTerms = (world: RaftWorld, id: NodeId): string =>
  serverAt(world, id)
    ?.log.map(({ term }) => term)
    .join(" ") ?? "";

export const isKind =
  (kind: Step<RaftTypes>["kind"]): RaftMoment["when"] =>
  (step) =>
    step.kind === kind;

export const isDeliveryOf =
  (type: Message["type"], from: NodeId, to: NodeId): RaftMoment["when"] =>
  ({ message, envelope }) =>
    message?.type === type && envelope?.from === from && envelope.to === to;

export const elected = (id: NodeId): RaftMoment => ({
  title: `${id} becomes leader`,
  when: (step) => isLeader(step, id) && !isLeader(step.previous, id),
});

export const twoLeaders: RaftMoment = {
  title: "Two servers lead the same term",
  when: (step) => findRivals(serversIn(step)) !== undefined,
};
