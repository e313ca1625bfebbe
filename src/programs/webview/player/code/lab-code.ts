// Loads a simulation's code, which is a separate file, when the simulation is opened.
import type { LabBundle, StudyBundle } from "#simulations/bundle";
import { scenarioIds, studyIds, studyParts } from "#simulations/descriptions";
import type { Lab } from "#simulator/lab-kit/lab";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import type { Study } from "#simulator/lab-kit/charts/study";
import { withParts } from "#simulator/lab-kit/charts/study-parts";
import { ignoring } from "#programs/wire/failures";
import type { UserLabCode } from "#programs/wire/user-lab-code";
import { importBundle } from "../../platform/import-with-retry";
import type * as EngineModule from "./lab-worker";
import { type CompiledDraft, type UserLabPort, runUserCode, workerScript } from "./user-code";
import { toTrialProblem } from "./trial-problem";
import type { WorkHandler } from "./worker-messages";

/**
 * The code that protocols share: the kit, the worker's entry points and the runtime for workspace simulations.
 */
type Engine = typeof EngineModule;

/**
 * The build (`build/labs.mjs`) wraps the engine and each simulation in a function, whose source can be given to a
 * worker.
 */
interface EngineFile {
  readonly default: () => Engine;
}
interface LabFile {
  readonly default: LabBundle;
}
interface StudyFile {
  readonly default: StudyBundle;
}

const loaded = new Map<string, Promise<Lab | Study>>();
let engine: Promise<Engine> | undefined;

/** The code of the workspace simulations that have been loaded, by id. */
const userLabCode = new Map<string, UserLabCode>();
let userLabPort: UserLabPort | undefined;

/** Enables the page to load simulations from the workspace. */
export function enableUserLabs(port: UserLabPort): void {
  userLabPort = port;
}

/** Has the host compile a model's simulation, which is not a file yet. The code runs only in the sandbox. */
export function compileDraft(lab: string, text: string): Promise<CompiledDraft> {
  return userLabPort?.compile?.(lab, text) ?? Promise.reject(new Error("Only the editor can check a simulation."));
}

/** Returns whether a simulation can be rendered: it is built in, or it has already run in this page. */
export const isLabRenderable = (id: string): boolean => isShipped(id) || userLabCode.has(id);

/** Returns whether a language model wrote a simulation that this page has loaded. */
export const isDraftedLab = (id: string): boolean => userLabCode.get(id)?.isDraft === true;

/** Asks the host, because the file may have been tagged since this page loaded it. */
export const isPrivateLab = async (id: string): Promise<boolean> =>
  !isShipped(id) && (await userLabPort?.codeOf(id))?.isPrivate === true;

const isShipped = (id: string): boolean => Object.hasOwn(scenarioIds, id);
const isWorkspaceLab = (id: string): boolean => userLabPort !== undefined && !isShipped(id);

/**
 * Runs a new version of a workspace simulation and replaces the old one. If it fails, keeps the old one and rejects
 * with a user-facing message.
 */
export async function loadNewVersion(code: UserLabCode): Promise<UserLab> {
  if (!userLabPort) throw new Error(`Simulation “${code.lab}” not found.`);
  const file = await importBundle<EngineFile>("engine.js");
  const { timeLimitedLab, likelyOriginal, asCopyOf } = await engineFrom(file);
  const own = await runUserCode(code, { text: String(file.default), timeLimitedLab }, userLabPort);
  const originalId = likelyOriginal(own, scenarioIds);
  // A copy is still usable if its original cannot be loaded.
  const original =
    originalId === undefined
      ? undefined
      : await loadLab(originalId).catch(ignoring("a copy runs without its original"));
  const lab = asCopyOf(own, original?.kind === "study" ? undefined : original);
  userLabCode.set(code.lab, code);
  loaded.set(code.lab, Promise.resolve(lab));
  for (const listener of versionListeners) listener(code.lab);
  return lab;
}

const versionListeners = new Set<(id: string) => void>();

/** Calls `listener` whenever a workspace simulation has been replaced. Returns a function that unsubscribes. */
export function onNewVersion(listener: (id: string) => void): () => void {
  versionListeners.add(listener);
  return () => void versionListeners.delete(listener);
}

/** Reports, once per version, an error that did not occur during the trial run of the scenarios. */
export function reportRuntimeError(lab: UserLab): void {
  const code = userLabCode.get(lab.id);
  const error = lab.thrown();
  if (!code || !error || reported.has(lab)) return;
  reported.add(lab);
  userLabPort?.ran?.({ lab: lab.id, version: code.version, problem: toTrialProblem(error) });
}
const reported = new WeakSet<UserLab>();

/** Loads and caches a simulation. Rejects with a user-facing message if it does not exist. */
export function loadLab(id: string): Promise<Lab | Study> {
  const cached = loaded.get(id);
  if (cached) return cached;
  const lab = isWorkspaceLab(id) ? loadWorkspaceLab(id) : load(id);
  loaded.set(id, lab);
  // Do not cache a failure, so that the next call retries.
  lab.catch(() => loaded.delete(id));
  return lab;
}

const loadWorkspaceLab = async (id: string): Promise<Lab> =>
  loadNewVersion(await (userLabPort as UserLabPort).codeOf(id));

async function load(id: string): Promise<Lab | Study> {
  if (studyIds.includes(id)) return loadStudy(id);
  const [shared, file] = await protocolFiles(id);
  return (await engineFrom(shared)).runBundle(file.default);
}

async function loadStudy(id: string): Promise<Study> {
  const [file, parts] = await Promise.all([studyFile(id), Promise.all((studyParts[id] ?? []).map(loadLab))]);
  return withParts(
    file.default().default,
    parts.filter((part) => part.kind === "study"),
  );
}

/** Instantiates the engine once. Retries on the next call after a failure. */
function engineFrom(file: EngineFile): Promise<Engine> {
  engine ??= Promise.resolve().then(() => file.default());
  engine.catch(() => {
    engine = undefined;
  });
  return engine;
}

/** Loads the function that the simulation's worker runs, for use in the page itself. */
export async function loadWorkHandler(id: string): Promise<WorkHandler<never, unknown, unknown>> {
  const { workHandlerFor } = await engineFrom(await importBundle<EngineFile>("engine.js"));
  return workHandlerFor(await loadLab(id));
}

/**
 * Returns the source of the simulation's worker. For a protocol, `serve` may give the source of a function that takes
 * the `Lab` and serves other requests than the usual ones.
 */
export async function loadWorkerSource(id: string, serve?: string): Promise<string> {
  const code = userLabCode.get(id);
  if (code) {
    const { default: shared } = await importBundle<EngineFile>("engine.js");
    return workerScript(code, String(shared), "serveUserLab", serve);
  }
  if (studyIds.includes(id)) {
    const study = await studyFile(id);
    return `const exported = (${study.default})(); exported.serveStudy(exported.default);`;
  }
  const [shared, lab] = await protocolFiles(id);
  return `const engine = (${shared.default})(); ${serve ?? "engine.serveLab"}(engine.runBundle(${lab.default}));`;
}

const studyFile = (id: string): Promise<StudyFile> => importBundle(`labs/${id}.js`);

async function protocolFiles(id: string): Promise<readonly [EngineFile, LabFile]> {
  // Only known ids may become part of a URL.
  if (!isShipped(id)) throw new Error(`Simulation “${id}” not found.`);
  return await Promise.all([importBundle<EngineFile>("engine.js"), importBundle<LabFile>(`labs/${id}.js`)]);
}
