// The fault state of a network: its cut links and remaining fault budget. There are few such states, so the transitions
// of each are computed once. Clock faults are never searched. Their effect on timers is covered anyway, because timers
// may expire at any time, but incorrect clock readings are not.
import { affordableCuts, canCut, cutKind, isCut, withoutCut } from "#simulator/kernel/world";
import type { Cut, FaultBudget, FaultKind, NetAction } from "#simulator/kernel/world";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Interner } from "./interner";

interface FaultState {
  readonly cuts: readonly Cut[];
  readonly budget: FaultBudget;
}

type LinkAction = Extract<NetAction<never>, { readonly type: "cut" | "heal" }>;

export const noTransition = -1;

interface FaultOptions {
  /** Whether a link is cut, indexed by receiver and sender. */
  readonly cut: readonly (readonly boolean[])[];
  /** The fault state after one more fault of each kind, or `noTransition` if the budget is spent. */
  readonly after: Readonly<Record<Exclude<FaultKind, "cut" | "oneWayCut" | "skew" | "drift">, number>>;
  readonly linkChanges: readonly { readonly code: number; readonly faults: number; readonly healed?: Cut }[];
}

export class FaultTransitions {
  readonly #options: FaultOptions[] = [];

  /** `code` assigns a code to an action. */
  constructor(
    readonly nodes: readonly NodeId[],
    readonly interner: Interner<FaultState>,
    readonly code: (action: LinkAction) => number,
  ) {}

  /** Returns the id of the fault state with these cuts, in canonical order. */
  withCuts(faults: Omit<FaultState, "cuts">, cuts: readonly Cut[]): number {
    return this.interner.id({ ...faults, cuts: cuts.toSorted((x, y) => (x.link.join() < y.link.join() ? -1 : 1)) });
  }

  optionsIn(id: number): FaultOptions {
    return (this.#options[id] ??= this.#computeOptions(this.interner.value(id)));
  }

  #computeOptions({ cuts, budget }: FaultState): FaultOptions {
    const world = { cuts };
    const spend = (kind: FaultKind): FaultBudget => ({ ...budget, [kind]: budget[kind] - 1 });
    const after = (kind: FaultKind): number =>
      budget[kind] > 0 ? this.interner.id({ cuts, budget: spend(kind) }) : noTransition;
    const possibleCuts = affordableCuts(this.nodes, budget).filter((cut) => canCut(world, cut));
    return {
      cut: this.nodes.map((to) => this.nodes.map((from) => isCut(world, from, to))),
      after: { crash: after("crash"), drop: after("drop"), duplicate: after("duplicate") },
      linkChanges: [
        ...cuts.map((cut) => ({
          code: this.code({ type: "heal", link: cut.link }),
          healed: cut,
          faults: this.interner.id({ cuts: withoutCut(cuts, cut.link), budget }),
        })),
        ...possibleCuts.map((cut) => ({
          code: this.code({ type: "cut", ...cut }),
          faults: this.withCuts({ budget: spend(cutKind(cut)) }, [...withoutCut(cuts, cut.link), cut]),
        })),
      ],
    };
  }
}
