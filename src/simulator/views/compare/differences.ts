// Computes the differences between two states, in node fields and in-flight messages.
import { nodeStatus } from "#simulator/kernel/world";
import { joinList } from "#base/text";
import { packetTitle } from "../narration";
import type { World } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Presenter, StateField } from "../presenter";
import { fieldChanges } from "../state-view";

type AnyWorld = World;

export interface FieldDifference {
  readonly label: string;
  /** Undefined if the state has no such field. */
  readonly here: StateField | undefined;
  readonly there: StateField | undefined;
}

interface NodeDifference {
  readonly node: NodeId;
  readonly lines: readonly FieldDifference[];
}

export interface MessageDifference {
  readonly title: string;
  readonly here: number;
  readonly there: number;
}

export interface WorldDifferences {
  readonly nodes: readonly NodeDifference[];
  readonly messages: readonly MessageDifference[];
}

export function diffWorlds(
  here: AnyWorld,
  there: AnyWorld,
  nodes: readonly NodeId[],
  presenter: Presenter,
): WorldDifferences {
  return {
    nodes: nodes
      .map((node) => ({ node, lines: linesOf(here, there, node, presenter) }))
      .filter(({ lines }) => lines.length > 0),
    messages: messagesOf(here, there, presenter),
  };
}

function linesOf(here: AnyWorld, there: AnyWorld, node: NodeId, presenter: Presenter): readonly FieldDifference[] {
  const fieldsIn = ({ nodes }: AnyWorld): readonly StateField[] => {
    const held = nodes[node];
    if (!held) return [];
    return [
      { label: "is", value: nodeStatus({ nodes }, node), kept: "memory" },
      ...presenter.node(held.state, node).lines,
    ];
  };
  const hereFields = fieldsIn(here);
  const thereFields = fieldsIn(there);
  return fieldChanges(hereFields, thereFields).flatMap(({ line, old, gone }): readonly FieldDifference[] => {
    if (old === undefined) return [];
    const same = thereFields.find(({ label, kept }) => label === line.label && kept === line.kept);
    return [{ label: line.label, here: gone ? undefined : line, there: same }];
  });
}

function messagesOf(here: AnyWorld, there: AnyWorld, presenter: Presenter): readonly MessageDifference[] {
  const count = ({ packets }: AnyWorld): ReadonlyMap<string, number> => {
    const counts = new Map<string, number>();
    for (const packet of packets)
      counts.set(packetTitle(packet, presenter), (counts.get(packetTitle(packet, presenter)) ?? 0) + 1);
    return counts;
  };
  const hereCounts = count(here);
  const thereCounts = count(there);
  return [...new Set([...hereCounts.keys(), ...thereCounts.keys()])]
    .map((title) => ({ title, here: hereCounts.get(title) ?? 0, there: thereCounts.get(title) ?? 0 }))
    .filter((each) => each.here !== each.there);
}

/** Summarises the differences, for the table's heading and for screen readers. */
export function summarizeDifferences({ nodes, messages }: WorldDifferences): string {
  const parts = [
    ...(nodes.length === 0 ? [] : [`at ${joinList(nodes.map(({ node }) => node))}`]),
    ...(messages.length === 0 ? [] : ["in the messages in transit"]),
  ];
  return parts.length === 0 ? "The two states are identical." : `The two states differ ${parts.join(", and ")}.`;
}
