// Streams Vitest's results to a file, one line per event. Its JSON reporter writes nothing if a worker hangs.
import { appendFileSync, writeFileSync } from "node:fs";
import type { SerializedError } from "vitest";
import type { Reporter, TestCase, TestModule } from "vitest/node";
import { type Entry, lineOf } from "./results.ts";

const messageOf = ({ message, stack }: { readonly message: string; readonly stack?: string | undefined }): string =>
  stack?.includes(message) === true ? stack : `${message}\n${stack ?? ""}`;

const subjectOf = ({ fullName, module: { relativeModuleId: file } }: TestCase) => ({
  title: `${fullName} (${file})`,
  file,
});

export class ResultsReporter implements Reporter {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  onInit(): void {
    writeFileSync(this.#file, "");
  }

  onTestModuleQueued({ relativeModuleId: file }: TestModule): void {
    this.#write({ is: "started", title: file, file });
  }

  onTestCaseReady(test: TestCase): void {
    this.#write({ is: "started", ...subjectOf(test) });
  }

  onTestCaseResult(test: TestCase): void {
    const { state, errors = [] } = test.result();
    if (state === "failed") this.#write({ is: state, ...subjectOf(test), message: errors.map(messageOf).join("\n") });
    else this.#write({ is: state === "passed" ? state : "skipped", ...subjectOf(test) });
  }

  /** An error outside any test, during loading or in a hook, counts as one more failure. */
  onTestModuleEnd(module: TestModule): void {
    const file = module.relativeModuleId;
    const errors = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) this.#write({ is: "failed", title: file, file, message: errors.map(messageOf).join("\n") });
    const { setupDuration, collectDuration, duration } = module.diagnostic();
    this.#write({
      is: "over",
      title: file,
      file,
      seconds: Math.round(setupDuration + collectDuration + duration) / 1000,
    });
  }

  onTestRunEnd(_: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    for (const error of unhandled)
      this.#write({ is: "failed", title: "outside of every test", message: messageOf(error) });
    this.#write({ is: "ended" });
  }

  #write(entry: Entry): void {
    appendFileSync(this.#file, lineOf(entry));
  }
}
