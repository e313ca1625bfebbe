// The suite for the web extension host, bundled because that host can load only one file.
import { TEST_MS } from "../timeouts";
import { RESULTS_MARK } from "../results";
import { IN_BOTH_HOSTS } from "../host/both-hosts";
import { tellTests } from "../host/reporter";

export async function run(): Promise<void> {
  await import("mocha/mocha"); // defines the global mocha
  mocha.setup({ ui: "bdd", reporter: "spec", color: false, timeout: TEST_MS });
  for (const load of IN_BOTH_HOSTS) await load();
  const failed = await new Promise<number>((done) => {
    tellTests(mocha.run(done), (line) => console.log(RESULTS_MARK + line.trimEnd()));
  });
  if (failed > 0) throw new Error(`${failed} failed`);
}
