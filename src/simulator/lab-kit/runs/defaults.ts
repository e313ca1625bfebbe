// Versions of a simulation's defaults. A saved run may rely on its scenario's steps and settings, so it records the
// version that it was made with, and replays on the scenario as it was then.
import type { Lab, Scenario } from "../lab";
import type { SavedRun } from "./run";

/**
 * Returns the `defaults` field of a saved run: how many times the defaults had changed when it was made. Version 0 is
 * omitted, as it was before runs had the field.
 */
export function defaultsField(lab: Lab, scenario: Scenario): Pick<SavedRun, "defaults"> {
  const defaults = scenario.defaults ?? lab.formerDefaults?.length ?? 0;
  return defaults > 0 ? { defaults } : {};
}

/** Returns a scenario as it was in a version of the defaults. Where several changes apply, the earliest counts. */
export function scenarioInVersion(lab: Lab, scenario: Scenario, version: number): Scenario {
  const changes = (lab.formerDefaults ?? []).slice(version);
  if (changes.length === 0) return scenario;
  const earlier = changes.reduceRight<Scenario>(
    (later, { scenarios }) => ({ ...later, ...scenarios?.[scenario.id] }),
    scenario,
  );
  const initial = changes.reduceRight<Scenario["parameters"]>(
    (later, { parameters }) => ({ ...later, ...parameters }),
    {},
  );
  return { ...earlier, parameters: { ...initial, ...earlier.parameters }, defaults: version };
}

/** Returns the scenario that a run refers to. A plain link to a scenario records nothing, and gets today's defaults. */
export function scenarioOfRun(lab: Lab, scenario: Scenario, { defaults, check, steps }: SavedRun): Scenario {
  const version = defaults ?? (check === undefined && steps === undefined ? undefined : 0);
  return version === undefined ? scenario : scenarioInVersion(lab, scenario, version);
}
