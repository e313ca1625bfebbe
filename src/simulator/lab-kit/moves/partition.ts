// Recognises a network partition in a set of cut links.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Link } from "#simulator/kernel/world";

type Side = readonly NodeId[];

/**
 * Returns the two groups, smaller first, if `links` are exactly those between two groups of two or more nodes. Nodes
 * that no link touches, such as clients, belong to neither.
 */
export function sidesOf(nodes: readonly NodeId[], links: readonly Link[]): readonly [Side, Side] | undefined {
  const isListed = (a: NodeId, b: NodeId): boolean => links.some((link) => link.includes(a) && link.includes(b));
  const [first, ...rest] = nodes.filter((node) => links.some((link) => link.includes(node)));
  if (first === undefined) return undefined;
  const far = rest.filter((node) => isListed(first, node));
  const near = [first, ...rest.filter((node) => !far.includes(node))];
  const isComplete = links.length === near.length * far.length && near.every((a) => far.every((b) => isListed(a, b)));
  if (!isComplete || near.length < 2 || far.length < 2) return undefined;
  return near.length <= far.length ? [near, far] : [far, near];
}
