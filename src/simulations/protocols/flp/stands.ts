// What each process has said in each phase of a run.
import type { NodeId, Trace } from "../lab-kit";
import { type Config, type FlpTypes, type Message, type Process, type Value, valueName } from "./state";

/** A process's preference, vote or decision. */
export interface Stand {
  readonly node: NodeId;
  /** Counts phases from 0. Even stages hold preferences and decisions, and odd ones hold votes. */
  readonly stage: number;
  readonly kind: Message["type"];
  readonly value: Value | null;
  /** The peers whose messages from the previous stage had arrived. */
  readonly heard: readonly NodeId[];
  /** For a decision that was adopted without counting votes: the process that announced it. */
  readonly toldBy: NodeId | undefined;
}

export const stageOf = (round: number, phase: Process["phase"]): number => 2 * (round - 1) + Number(phase === "Vote");

export function standingOf({ phase, preference, vote, decision }: Process): string {
  if (decision !== null) return `decides ${valueName(decision)}`;
  if (phase !== "Vote") return `prefers ${valueName(preference)}`;
  return vote === null ? "abstains" : `votes ${valueName(vote)}`;
}

export const idOf = ({ node, stage }: Pick<Stand, "node" | "stage">): string => `${node} stage ${stage}`;

/** Reads the stands from the steps, because one step can take a process through several phases. */
export function standsIn({ nodes, initial, steps }: Config & Trace<FlpTypes>): readonly Stand[] {
  const stands = new Map<string, Stand>();
  const arrivals = new Map<string, readonly NodeId[]>();
  const add = (node: NodeId, stage: number, kind: Stand["kind"], value: Value | null, toldBy?: NodeId): void => {
    const key = `${node} ${stage}`;
    const heard = arrivals.get(`${node} ${stage - 1}`) ?? [];
    if (!stands.has(key)) stands.set(key, { node, stage, kind, value, heard, toldBy });
  };
  for (const node of nodes) add(node, 0, "Preference", initial.stateOf(node).preference);
  for (const { node, envelope, message, sent, stateOf, previous } of steps) {
    if (node === undefined) continue;
    if (envelope && message && message.type !== "Decision") {
      const key = `${node} ${stageOf(message.round, message.type)}`;
      arrivals.set(key, [...new Set([...(arrivals.get(key) ?? []), envelope.from])]);
    }
    for (const { message: said } of sent)
      if (said.type !== "Decision") add(node, stageOf(said.round, said.type), said.type, said.value);
    const { round, phase, preference, decision } = stateOf(node);
    if (decision === null && phase === "Preference") add(node, stageOf(round, phase), phase, preference);
    if (decision === null || previous.stateOf(node).decision !== null) continue;
    add(node, 2 * round, "Decision", decision, message?.type === "Decision" ? envelope?.from : undefined);
  }
  return [...stands.values()];
}
