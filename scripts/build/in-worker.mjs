// Runs a step of the build on a thread of its own, so that the steps that compute in JavaScript use every core.
import { once } from "node:events";
import { isMainThread, parentPort, Worker, workerData } from "node:worker_threads";

/** Resolves to the result of calling the function `name`, which a module in this folder exports. */
export async function callInWorker(module, name, ...args) {
  // The simulations allocate many short-lived objects, which a large young generation collects more cheaply.
  const resourceLimits = { maxYoungGenerationSizeMb: 384 };
  const worker = new Worker(new URL(import.meta.url), { workerData: { module, name, args }, resourceLimits });
  const [result] = await once(worker, "message");
  await worker.terminate();
  return result;
}

if (!isMainThread) {
  const { module, name, args } = workerData;
  parentPort.postMessage(await (await import(`./${module}`))[name](...args));
}
