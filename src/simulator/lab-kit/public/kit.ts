// Runs a user's compiled file, supplying the module that it imports as "./lab-kit".
import { setupFor, validateSetup } from "../settings";
import type { AnyDefinition } from "./any-types";
import type { HideCaches } from "./caches";
import { UserCodeGuard, type Watchdog } from "./call-guard";
import { validateDefinition } from "./validate-definition";
import type * as Contract from "../contract/contract";
import { labFromDefinition } from "./definition-lab";
import { DeterministicDate, deterministicMath, rejectDynamicRegExp } from "./globals";
import { guardDefinition } from "./guard-definition";
import { type FunctionSites, type ReportAbsent, type ScriptGuards, scriptGuards } from "./script-guards";
import type { NameSite } from "./outer-state";
import type { Sandbox, UserCodeObservations, UserLab } from "../user-lab";
import { type ProtocolSource, withRuleSources } from "./rule-source";
import { SourceError, type SourceFile } from "../source-error";

/** The names that a compiled file expects in its scope (`lab-kit/compiler/compile.ts`). */
export interface ScriptScope extends ScriptGuards {
  readonly $loop: UserCodeGuard["loop"];
  readonly $each: UserCodeGuard["each"];
  readonly $call: UserCodeGuard["call"];
  readonly Math: Math;
  readonly Date: typeof DeterministicDate;
  readonly RegExp: typeof rejectDynamicRegExp;
}

/** What a sandbox needs besides, because it builds a scope of its own. */
interface HostScope extends ScriptScope {
  readonly define: (definition: AnyDefinition, sites: FunctionSites) => Contract.Simulation;
  readonly reportAbsent: ReportAbsent;
  readonly reportCache: (hide: HideCaches) => void;
  readonly reportChange: (site: NameSite) => void;
}

/**
 * A compiled file. It requests its scope, giving its files and its rules' code, and returns its default export. A
 * sandbox passes every call through `enter`, because the engine calls some functions, such as a cue's, unguarded.
 */
export interface CompiledScript {
  (
    scopeFor: (files: readonly SourceFile[], source: ProtocolSource) => HostScope,
    enter?: UserCodeGuard["enter"],
  ): unknown;
  /** Absent if the code is trusted, and runs directly. */
  readonly sandbox?: Sandbox;
}

/** Throws a `SourceError` if the file is invalid. */
export function loadUserLab(id: string, script: CompiledScript, watch?: Watchdog): UserLab {
  const calls = new UserCodeGuard(watch, script.sandbox);
  const defined = new Set<unknown>();
  const protocol = (definition: AnyDefinition, source: ProtocolSource): Contract.Simulation => {
    validateDefinition(definition);
    const observations: UserCodeObservations = {
      responseSites: new WeakMap(),
      evaluated: new Set(),
      pendingKinds: new Map(),
      sandbox: script.sandbox,
    };
    const { unreadFields, strayValue } = source.spelling ?? {};
    if (strayValue) calls.reject(new SourceError(strayValue.reason, strayValue.place));
    const guarded = guardDefinition(definition, calls, observations, new Set(unreadFields));
    const lab: UserLab = {
      ...withRuleSources(labFromDefinition(guarded, id, calls, observations), source),
      thrown: () => calls.thrown,
      thrownCount: () => calls.thrownCount,
      halted: () => calls.halted,
      defect: () => calls.defect,
      errorIn: (name, reason) => new SourceError(reason, calls.positionOf(name)),
      hasEvaluated: (invariant) => observations.evaluated?.has(`invariants.${invariant}.holds`) === true,
      hasResponded: () => observations.hasResponded === true,
      pendingKinds: () => new Map(observations.pendingKinds),
      changeCount: () => observations.changes ?? 0,
      warning: () => calls.warning,
      goalError: () => observations.goalError,
      readClock: () => observations.readClock === true,
      ...(definition.exercise && { exercise: definition.exercise }),
    };
    defined.add(lab);
    return lab;
  };
  const exported = calls.run(() =>
    script((files, source) => {
      calls.files = files;
      const define: HostScope["define"] = (definition, sites) => {
        calls.sites = sites;
        return protocol(definition, source);
      };
      const { reportAbsent, reportCache, reportChange } = calls;
      const guards = scriptGuards(define as Parameters<typeof scriptGuards>[0], reportAbsent, reportCache);
      calls.outer = guards.$outer;
      return {
        ...guards,
        define,
        reportAbsent,
        reportCache,
        reportChange,
        $loop: calls.loop,
        $each: calls.each,
        $call: calls.call,
        Math: deterministicMath,
        Date: DeterministicDate,
        RegExp: rejectDynamicRegExp,
      };
    }, calls.enter),
  );
  if (!defined.has(exported))
    throw new SourceError("The file exports no simulation. Write “export default protocol({ … })”.");
  const lab = exported as UserLab;
  const [problem] = scenarioProblems(lab);
  if (problem !== undefined) throw new SourceError(problem);
  if (calls.halted) throw calls.halted;
  if (calls.thrown) throw calls.thrown;
  return lab;
}

/** Finds invalid settings and unknown nodes, which become apparent only once a scenario's model is built. */
function scenarioProblems(lab: UserLab): readonly string[] {
  if (lab.scenarios.length === 0) return ["A simulation needs at least one scenario."];
  return lab.scenarios.flatMap((scenario) => {
    const setup = setupFor(lab, scenario);
    const { init } = lab.build(setup);
    const nodes = scenario.schedule.flatMap(({ action }) => {
      if ("matching" in action) return [action.matching.from, action.matching.to];
      return "node" in action ? [action.node] : "link" in action ? action.link : [];
    });
    return [
      ...validateSetup(lab, { ...setup, parameters: { ...setup.parameters, ...scenario.parameters } }),
      ...nodes.filter((node) => !Object.hasOwn(init.nodes, node)).map((node) => `There is no node “${node}”.`),
    ].map((problem) => `Scenario “${scenario.title}”: ${problem}`);
  });
}
