// Measures the CPU time of a process tree, from Linux's /proc.
import { readdirSync, readFileSync } from "node:fs";

/** Linux reports times in these ticks, whatever the kernel's own clock rate. */
const TICKS_PER_SECOND = 100;
const SAMPLING_MS = 500;

interface Usage {
  readonly pid: number;
  readonly parent: number;
  /** User and system time, including that of the children that the process has waited for. */
  readonly seconds: number;
}

function usageOf(pid: string): readonly Usage[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    // The program's name, in brackets, may contain spaces. The fields are listed in proc_pid_stat(5).
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
    return [{ pid: Number(pid), parent: Number(fields[1]), seconds: ticks / TICKS_PER_SECOND }];
  } catch {
    return []; // It has just exited.
  }
}

/** Returns a function that gives the tree's total so far. It reads a process outside the tree only once. */
function treeReader(root: number): () => number {
  let outsiders = new Set<string>();
  return () => {
    const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
    const all = pids.filter((pid) => !outsiders.has(pid)).flatMap(usageOf);
    const tree = all.filter(({ pid }) => pid === root);
    for (const { pid } of tree) tree.push(...all.filter(({ parent }) => parent === pid));
    outsiders = new Set(pids.filter((name) => !tree.some(({ pid }) => pid === Number(name))));
    return tree.reduce((sum, { seconds }) => sum + seconds, 0);
  };
}

/**
 * Starts measuring a process and its descendants, and returns a function that stops and gives their CPU seconds
 * (undefined outside Linux). It samples, because a process that outlives its parent, as esbuild does, takes its time
 * out of the tree. The last half second of such a process, and of the root, is therefore missed.
 */
export function measureCpu(root: number): () => number | undefined {
  if (process.platform !== "linux") return () => undefined;
  const treeSeconds = treeReader(root);
  let last = treeSeconds();
  let used = 0;
  const sample = (): number => {
    const now = treeSeconds();
    used += Math.max(0, now - last);
    last = now;
    return used;
  };
  const timer = setInterval(sample, SAMPLING_MS).unref();
  return () => {
    clearInterval(timer);
    return sample();
  };
}
