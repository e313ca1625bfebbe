// Runs the real software that a study is compared with. A panel runs one program at a time, on the user's request, and
// stops it when the panel closes.
import * as vscode from "vscode";
import type { ProgramRequest, ProgramResults } from "#simulator/lab-kit/charts/program-experiment";
import { lazy } from "../../platform/lazy";

export class RealProgramRunner {
  #stop: (() => void) | undefined;
  #closed = false;

  /** A message explaining why programs cannot be started, or undefined if they can. */
  get problem(): string | undefined {
    if (lazy.programs === undefined) {
      return vscode.l10n.t(
        "VS Code in a browser cannot start programs. Open this simulation in the desktop app to compare it with real software.",
      );
    }
    if (!vscode.workspace.isTrusted) {
      return vscode.l10n.t(
        "Programs are not started in Restricted Mode. Trust this workspace to compare the simulation with real software.",
      );
    }
    return undefined;
  }

  async ask(request: ProgramRequest): Promise<ProgramResults[keyof ProgramResults]> {
    const { problem } = this;
    if (problem !== undefined || lazy.programs === undefined) throw new Error(problem);
    const { startProgram } = await lazy.programs();
    this.stop();
    const running = startProgram(request);
    this.#stop = running.stop;
    if (this.#closed) running.stop();
    return running.result;
  }

  stop(): void {
    this.#stop?.();
  }

  /** Called when the panel is disposed. */
  close(): void {
    this.#closed = true;
    this.stop();
  }
}
