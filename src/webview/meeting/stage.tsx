// The simulation beside the current question.
import type { JSX, RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "../../base/errors";
import type { Agenda } from "../../reading/meeting/agenda";
import { type LabTarget, labTarget } from "../../wire/run";
import { loadLab } from "../player/code/lab-code";
import { loadPlayers } from "../figures/load-players";

/** Returns a `lab` block for what the simulation shows. */
export type ShownPicture = (() => string) | undefined;

export const targetOf = (reference: NonNullable<Agenda["lab"]>): LabTarget =>
  labTarget.safeParse({ ...("run" in reference && reference.run), ...reference }).data ?? { lab: reference.lab };

interface StageProps {
  readonly labs: Agenda["labs"];
  readonly target: LabTarget | undefined;
  readonly show: (target: LabTarget) => void;
  readonly picture: RefObject<ShownPicture>;
}

export function Stage({ labs, target, show, picture }: StageProps): JSX.Element {
  const label = target ? "Change simulation" : "Show a simulation";
  return (
    <section class="card meeting-stage" aria-label="Simulation">
      <div class="meeting-row">
        <h2>{labs.find(({ id }) => id === target?.lab)?.title ?? "Simulation"}</h2>
        <select aria-label={label} value="" onChange={({ currentTarget }) => show({ lab: currentTarget.value })}>
          <option value="" disabled>
            {label}
          </option>
          {labs.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </div>
      {/* The run continues from one question to the next, unless they have different simulations. */}
      {target && <Simulation key={JSON.stringify(target)} target={target} picture={picture} />}
    </section>
  );
}

function Simulation({ target, picture }: Pick<StageProps, "picture"> & { readonly target: LabTarget }): JSX.Element {
  const container = useRef<HTMLDivElement>(null);
  const unmount = useRef<(() => void) | undefined>(undefined);
  const [error, setError] = useState<string>();
  useEffect(() => {
    Promise.all([loadPlayers(), loadLab(target.lab)])
      .then(([players, lab]) => {
        const element = container.current;
        if (!element) return;
        players.mountPlayer(element, lab, target);
        picture.current = () => players.shownPicture(element, lab, target);
        unmount.current = () => players.unmountPlayer(element);
      })
      .catch((why: unknown) => setError(errorMessage(why)));
  }, []);
  useLayoutEffect(
    () => () => {
      picture.current = undefined;
      unmount.current?.();
    },
    [],
  );
  return error === undefined ? <div class="meeting-player" ref={container} /> : <p role="alert">{error}</p>;
}
