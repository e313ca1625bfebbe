// The few settings that affect a turn's picture. Changing one replays the user's moves.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Parameter } from "#simulator/lab-kit/lab";
import type { Turn } from "#simulator/lab-kit/play/turn";
import { type Count, isSmallCount, settingsOnOffer } from "#simulator/lab-kit/play/turn-settings";
import { narrowRange } from "#simulator/lab-kit/settings";
import { changeSetting } from "../state/opening";
import type { SetState } from "../state/player-state";
import { ParameterControl, settingTitle } from "../tools/settings-tool";
import { settingsInForce } from "./rule-status";

interface FieldProps<Setting> {
  readonly setting: Setting;
  readonly values: RunSetup["parameters"];
  readonly change: (value: ParameterValue) => void;
}

function Stepper({ setting, values, change }: FieldProps<Count>): JSX.Element {
  const { id, title, help, min, max, most } = setting;
  const value = Number(values[id]);
  const step = (by: number, isAtLimit: boolean): JSX.Element => (
    <button
      type="button"
      aria-label={`${title}: ${by > 0 ? "more" : "fewer"}`}
      aria-disabled={isAtLimit}
      onClick={() => isAtLimit || change(value + by)}
    >
      {by > 0 ? "+" : "−"}
    </button>
  );
  return (
    <div class="stepper" role="group" aria-label={title} title={help}>
      {title}
      <span>
        {step(-1, value <= min)}
        <output>{value}</output>
        {step(1, value >= Math.min(max, most?.(values) ?? max))}
      </span>
    </div>
  );
}

function Field({ setting, values, change }: FieldProps<Parameter>): JSX.Element {
  if (isSmallCount(setting)) return <Stepper {...{ setting, values, change }} />;
  return (
    <label title={setting.help}>
      {settingTitle(setting)}
      <ParameterControl
        parameter={narrowRange(setting, values)}
        value={values[setting.id] ?? setting.initial}
        change={change}
      />
    </label>
  );
}

/** Rendering the fields on every step would overwrite a number that is being typed. */
export const TurnSettings = ({ turn, setState }: { readonly turn: Turn; readonly setState: SetState }): JSX.Element =>
  useMemo(() => {
    const remark = turn.lab.play.remark?.(turn.setup);
    return (
      <div class="turn-settings">
        {settingsInForce(turn, settingsOnOffer(turn)).map((setting) => (
          <Field
            key={setting.id}
            setting={setting}
            values={turn.setup.parameters}
            change={(value) => setState((prev) => changeSetting(prev, setting, value))}
          />
        ))}
        {remark && <b>{remark}</b>}
      </div>
    );
  }, [turn.setup, turn.challenge]);
