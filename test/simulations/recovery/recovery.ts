// What single-fault.slow.test.ts needs to know about a protocol: its workloads, when a run has finished, and the faults
// that its paper does not promise to survive.
import type { NodeId } from "#simulator/kernel/protocol";
import type { Packet, World } from "#simulator/kernel/world";
import type { Settings } from "#simulator/lab-kit/public/any-types";
import type { SetupOverrides } from "#simulator/lab-kit/settings";

/** "crash" is permanent. "restart" is a crash from which the node returns, either immediately or after an outage. */
export type Fault<M = unknown> =
  | { readonly kind: "crash" | "restart"; readonly node: NodeId }
  | { readonly kind: "drop"; readonly packet: Packet<M> };

/** A scenario id, alone or with other settings. All rules are on unless `off` names some. */
export type Workload = string | ({ readonly scenario: string } & SetupOverrides);

export interface Recovery<S = unknown, M = unknown> {
  /**
   * The main scenarios. After the injected fault, their remaining requests and repairs still happen, but their
   * remaining faults do not.
   */
  readonly scenarios: readonly Workload[];
  /** Whether the protocol has done its job, usually as far as the nodes that are up are concerned. */
  finished(world: World<S, M>, settings: Settings): boolean;
  /** How many steps a run may take to finish after the fault. Defaults to 300. */
  readonly steps?: number;
  /** Cases in which a run may fail to finish. Safety is still checked, and each case must occur. */
  readonly blocks?: readonly {
    /** Cites the section of the paper that concedes this, or whose assumption the fault breaks. */
    readonly reason: string;
    /** An invariant that depends on the broken assumption, and may therefore be violated. */
    readonly violates?: string;
    when(fault: Fault<M>, last: World<S, M>, settings: Settings): boolean;
  }[];
}

/** Type-checks an entry against its protocol's state and message types. */
export const recovery = <S, M>(entry: Recovery<S, M>): Recovery => entry;

export const liveStates = <S, M>({ nodes }: World<S, M>): readonly S[] =>
  Object.values(nodes).flatMap(({ up, state }) => (up ? [state] : []));
