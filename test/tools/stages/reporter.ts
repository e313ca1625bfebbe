// Streams vitest's results to out/results/<name>.jsonl, one line per event.
import { appendFileSync, writeFileSync } from "node:fs";
import type { SerializedError } from "vitest";
import type { Reporter, TestCase, TestModule } from "vitest/node";
import { outPath } from "../../editor/paths.ts";
import { type Entry, type Failure, lineOf } from "./results.ts";

const messageOf = ({ message, stack }: { readonly message: string; readonly stack?: string | undefined }): string =>
  stack?.includes(message) === true ? stack : `${message}\n${stack ?? ""}`;

const titleOf = (test: TestCase): string => `${test.fullName} (${test.module.relativeModuleId})`;

const failureOf = (test: TestCase): Failure => ({
  title: titleOf(test),
  message: (test.result().errors ?? []).map(messageOf).join("\n"),
});

export class ResultsReporter implements Reporter {
  readonly #file: string;

  constructor(name: string) {
    this.#file = outPath("results", `${name}.jsonl`);
  }

  onInit(): void {
    writeFileSync(this.#file, "");
  }

  onTestModuleQueued({ relativeModuleId }: TestModule): void {
    this.#write({ is: "started", title: relativeModuleId });
  }

  onTestCaseReady(test: TestCase): void {
    this.#write({ is: "started", title: titleOf(test) });
  }

  onTestCaseResult(test: TestCase): void {
    const { state } = test.result();
    if (state === "passed") this.#write({ is: "passed", title: titleOf(test) });
    else if (state === "failed") this.#write({ is: "failed", ...failureOf(test) });
    else this.#write({ is: "skipped", title: titleOf(test) });
  }

  /** An error outside any test, during loading or in a hook, counts as one more failure. */
  onTestModuleEnd(module: TestModule): void {
    const title = module.relativeModuleId;
    const outside = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
    const own = outside.length > 0 ? [{ title, message: outside.map(messageOf).join("\n") }] : [];
    this.#write(own[0] ? { is: "failed", ...own[0] } : { is: "over", title });
    const { collectDuration, duration } = module.diagnostic();
    this.#write({
      is: "file",
      path: title,
      seconds: module.meta().cpuSeconds ?? (collectDuration + duration) / 1000,
      passed: [...module.children.allTests("passed")].length,
      skipped: [...module.children.allTests("skipped")].length,
      failures: [...[...module.children.allTests("failed")].map(failureOf), ...own],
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
