// Gives a guide's cast to the simulations that it shows.
import { useEffect, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { Study } from "#simulator/lab-kit/charts/study";
import type { Lab } from "#simulator/lab-kit/lab";
import type { Casts } from "#reading/model/scene";
import { guideLab } from "./code/cast-lab";
import { loadLab, onNewVersion } from "./code/lab-code";

const loadedLabs = new Map<string, Lab | Study>();

/** Rejects with a user-facing message. */
export async function loadGuideLab(id: string, casts: Casts): Promise<Lab | Study> {
  const lab = await loadLab(id);
  loadedLabs.set(id, lab);
  return lab.kind === "study" ? lab : guideLab(lab, casts);
}

interface Loaded {
  readonly lab?: Lab | Study | undefined;
  readonly error?: string | undefined;
}

/** Returns a simulation that was loaded before without delay, so that the stage is not empty between two scenes. */
export function useGuideLab(id: string, casts: Casts): Loaded {
  const [outcome, setOutcome] = useState<{ readonly id: string; readonly error?: string }>();
  useEffect(() => {
    const load = (): void =>
      void loadGuideLab(id, casts).then(
        () => setOutcome({ id }),
        (error: unknown) => setOutcome({ id, error: errorMessage(error) }),
      );
    load();
    return onNewVersion((changed) => changed === id && load());
  }, [id]);
  const lab = loadedLabs.get(id);
  if (outcome?.id === id && outcome.error !== undefined) return { error: outcome.error };
  return { lab: !lab || lab.kind === "study" ? lab : guideLab(lab, casts) };
}
