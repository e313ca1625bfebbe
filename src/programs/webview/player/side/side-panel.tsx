// The panel that accompanies the picture: the rules or, on request, the run so far.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button, IconButton } from "../../ui/button";
import type { SidePlace } from "../frame/side-place";
import { Notices } from "../notices";
import { type Side, type StateProps, turnIn } from "../state/player-state";
import { RuleList } from "./rule-list";
import { countRulesOff } from "./rule-status";
import { RunJournal } from "./run-journal";
import { FULL_LIFT, SheetGrip } from "./sheet-grip";
import type { SideProps } from "./side-props";
import { TurnSettings } from "./turn-settings";
import { useDrawer } from "./use-drawer";

export const sideTitles: Readonly<Record<Side, string>> = {
  rules: "Rules",
  journal: "The run so far",
};

export function RulesToggle({
  state,
  setState,
  isWithheld,
}: StateProps & { readonly isWithheld?: boolean }): JSX.Element {
  const offCount = countRulesOff(state);
  return (
    <Button
      variant="quiet"
      class="rules-toggle"
      aria-expanded={state.side === "rules"}
      aria-disabled={isWithheld}
      title={isWithheld ? "The rules would give the answer away" : undefined}
      onClick={() => isWithheld || setState((prev) => ({ ...prev, side: prev.side === "rules" ? undefined : "rules" }))}
    >
      {sideTitles.rules} {offCount > 0 && !isWithheld && <small>{offCount} off</small>}
    </Button>
  );
}

/** In a column, the rules are always there. Otherwise the panel opens on request. */
export function SidePanel({ place, ...props }: SideProps & { readonly place: SidePlace }): JSX.Element | null {
  const { state, setState } = props;
  const isColumn = place === "column";
  const side = state.side ?? (isColumn ? "rules" : undefined);
  const [lift, setLift] = useState(0);
  const panel = useRef<HTMLElement>(null);
  const close = (): void => setState((prev) => ({ ...prev, side: undefined }));
  useDrawer(panel, place, close);
  useLayoutEffect(() => {
    if (state.side && panel.current?.closest(".player:focus-within")) panel.current.focus({ preventScroll: true });
  }, [state.side]);
  // A sheet would hide the opening words of another run.
  const scenario = useRef(state.scenario);
  useLayoutEffect(() => {
    if (place === "sheet" && scenario.current !== state.scenario && !turnIn(state)) close();
    scenario.current = state.scenario;
  }, [state.scenario]);
  if (!side) return null;
  const turn = turnIn(state);
  return (
    <section
      class={`side-panel for-${side}`}
      aria-label={sideTitles[side]}
      popover={place === "drawer" ? "manual" : undefined}
      tabIndex={-1}
      ref={panel}
      style={{ "--lift": `${lift}px` }}
    >
      {!(isColumn && side === "rules") && (
        <IconButton name={`Close “${sideTitles[side]}”`} icon="close" press={close} />
      )}
      {place === "sheet" && <SheetGrip {...{ lift, setLift }} />}
      {place === "sheet" && <Notices {...{ state, setState }} />}
      <div key={side}>
        {side === "rules" ? (
          <>
            <RuleList {...props} onUnfold={() => setLift(lift || FULL_LIFT)} />
            {turn && <TurnSettings turn={turn} setState={setState} />}
          </>
        ) : (
          <>
            <h2>{sideTitles[side]}</h2>
            <RunJournal {...props} />
          </>
        )}
      </div>
    </section>
  );
}
