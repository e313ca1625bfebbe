// Maps node ids to indices. One instance is shared by all worlds and runs of a model.
import type { NodeId } from "./protocol";

export class NodeIndex {
  readonly #indices: ReadonlyMap<NodeId, number>;
  /** Each node's peers, by index, computed on first use. */
  readonly #peers: (readonly NodeId[] | undefined)[] = [];

  constructor(readonly nodes: readonly NodeId[]) {
    this.#indices = new Map(nodes.map((id, index) => [id, index]));
  }

  find(id: NodeId): number | undefined {
    return this.#indices.get(id);
  }

  /** Returns a node's index. Throws if there is no such node. */
  of(id: NodeId): number {
    const index = this.#indices.get(id);
    if (index === undefined) throw new Error(`there is no node ${id}.`);
    return index;
  }

  /** Returns all nodes except the one with this index. */
  peers(index: number): readonly NodeId[] {
    return (this.#peers[index] ??= this.nodes.filter((_, other) => other !== index));
  }
}
