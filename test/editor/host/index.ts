// The suite that runs in Node's extension host. The editor calls run(); a rejection makes it exit with 1.
import { appendFileSync } from "node:fs";
import { TEST_MS } from "../timeouts";
import { GREP_VARIABLE, RESULTS_VARIABLE } from "../results";
import { tellTests } from "./reporter";
import { IN_BOTH_HOSTS } from "./both-hosts";

/** Loaded lazily, because mocha's globals must be defined first. */
const FILES: readonly (() => Promise<unknown>)[] = [
  ...IN_BOTH_HOSTS,
  () => import("./platform.test"),
  () => import("./saving.test"),
  () => import("./checkouts.test"),
  () => import("./lazy-tree.test"),
];

export async function run(): Promise<void> {
  // Mocha is an ES module, and what `require` returns for it depends on the editor's Node.
  const { default: Mocha } = await import("mocha");
  const mocha = new Mocha({ ui: "bdd", color: false, timeout: TEST_MS });
  mocha.suite.emit("pre-require", globalThis, "", mocha); // defines describe and it
  mocha.grep(new RegExp(process.env[GREP_VARIABLE] ?? ""));
  for (const load of FILES) await load();
  const file = process.env[RESULTS_VARIABLE];
  const failed = await new Promise<number>((done) => {
    tellTests(mocha.run(done), (line) => {
      if (file !== undefined) appendFileSync(file, line);
    });
  });
  if (failed > 0) throw new Error(`${failed} failed`);
}
