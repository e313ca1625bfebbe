// Streams the events of a mocha run as result lines. Runs in both extension hosts.
import { type Entry, lineOf } from "#test/tools/stages/results";

/** Calls `write` with one line per event. */
export function tellTests(runner: Mocha.Runner, write: (line: string) => void): void {
  const tell = (entry: Entry): void => write(lineOf(entry));
  runner.on("test", (test) => tell({ is: "started", title: test.fullTitle() }));
  runner.on("pass", (test) => tell({ is: "passed", title: test.fullTitle() }));
  runner.on("pending", (test) => tell({ is: "skipped", title: test.fullTitle() }));
  // A failing hook arrives here too, under its own title.
  runner.on("fail", (test: Mocha.Runnable, error: unknown) => {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    tell({ is: "failed", title: test.fullTitle(), message });
  });
  runner.on("end", () => tell({ is: "ended" }));
}
