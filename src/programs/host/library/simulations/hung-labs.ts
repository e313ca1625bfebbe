// Remembers which sandboxed simulations have hung, so that opening a paper does not stall on the same code again.
import * as vscode from "vscode";
import { hashText } from "#reading/hash";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import type { StateStore } from "../progress";

/** A page asks for the code at every picture, so a dismissed offer is not repeated for this long. */
const quietMs = 60_000;

export class HungLabs {
  readonly #state: StateStore;
  /** The time before which each simulation gets no further offer. */
  readonly #quietUntil = new Map<string, number>();

  constructor(state: StateStore) {
    this.#state = state;
  }

  /** An edit makes a simulation run again. */
  has({ lab, code }: UserLabCode): boolean {
    return this.#state.get(`idsrg.hungSimulation ${lab}`) === hashText(code);
  }

  add({ lab, code }: UserLabCode): void {
    void this.#state.update(`idsrg.hungSimulation ${lab}`, hashText(code));
  }

  /** Resolves to whether the user wants to run the simulation again, and then forgets that it hung. */
  async offerRetry(lab: string, message: string): Promise<boolean> {
    if (Date.now() < (this.#quietUntil.get(lab) ?? 0)) return false;
    this.#quietUntil.set(lab, Date.now() + quietMs);
    if (!(await vscode.window.showWarningMessage(message, vscode.l10n.t("Run It Again")))) return false;
    this.#quietUntil.delete(lab);
    await this.#state.update(`idsrg.hungSimulation ${lab}`, undefined);
    return true;
  }
}
