// Diagnostics for the workspace's simulations. Each shows only one problem, since the first often causes the others.
import * as vscode from "vscode";
import type { UserLabProblem } from "#programs/wire/lab";
import { toDiagnostic } from "../../platform/diagnostic";

export class UserLabDiagnostics implements vscode.Disposable {
  readonly #collection = vscode.languages.createDiagnosticCollection("idsrg-simulations");
  readonly #problems = new Map<string, UserLabProblem>();

  /** `file` is the simulation's main file. Pass undefined to clear its problem. */
  set(file: vscode.Uri, problem: UserLabProblem | undefined): void {
    if (problem) this.#problems.set(file.toString(), problem);
    else if (!this.#problems.delete(file.toString())) return;
    this.#show();
  }

  dispose(): void {
    this.#collection.dispose();
  }

  #show(): void {
    const byFile = new Map<string, vscode.Diagnostic[]>();
    for (const [name, { reason, place }] of this.#problems) {
      const file = vscode.Uri.parse(name, true);
      const at = place ? vscode.Uri.joinPath(file, "..", place.path).toString() : name;
      const diagnostic = toDiagnostic({ line: (place?.line ?? 1) - 1, message: reason, severity: "error" });
      byFile.set(at, [...(byFile.get(at) ?? []), diagnostic]);
    }
    this.#collection.clear();
    for (const [name, diagnostics] of byFile) this.#collection.set(vscode.Uri.parse(name, true), diagnostics);
  }
}
