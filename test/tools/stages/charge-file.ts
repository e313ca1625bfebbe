// Records the CPU time of each test file, with the programs and the browser that its worker has started.
import { afterAll } from "vitest";
import { measureCpu } from "./cpu-time";

declare module "vitest" {
  interface TaskMeta {
    cpuSeconds?: number | undefined;
  }
}

const stop = measureCpu(process.pid);
// oxlint-disable-next-line no-empty-pattern -- Vitest requires a destructuring pattern here.
afterAll(({}, file) => {
  file.meta.cpuSeconds = stop();
});
