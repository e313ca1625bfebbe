// The fields for settings, and the “All settings” tool. A change replays the run with the same seed.
import type { JSX } from "preact";
import type { ParameterValue, RunSetup } from "#simulator/kernel/model";
import type { Lab, Parameter } from "#simulator/lab-kit/lab";
import { offeredParameters, clampParameters, narrowRange, choiceDescription } from "#simulator/lab-kit/settings";
import { ChoiceField } from "./choice-field";

interface ParametersProps {
  readonly lab: Lab;
  readonly setup: RunSetup;
  readonly change: (parameter: Parameter, value: ParameterValue) => void;
}

export const settingTitle = (parameter: Parameter): string =>
  "unit" in parameter && parameter.unit ? `${parameter.title} (${parameter.unit})` : parameter.title;

function SettingList({ lab, setup, change }: ParametersProps): JSX.Element {
  const counted = clampParameters(lab.parameters, setup.parameters);
  return (
    <>
      {offeredParameters(lab)
        .filter((parameter) => parameter.applies?.(counted) ?? true)
        .map((parameter) => (
          <label key={parameter.id} class="setting-row">
            <b>{settingTitle(parameter)}</b>
            <ParameterControl
              parameter={narrowRange(parameter, counted)}
              value={counted[parameter.id] ?? parameter.initial}
              change={(value) => change(parameter, value)}
            />
            <small>{choiceDescription(parameter, setup.parameters[parameter.id]) ?? parameter.help}</small>
          </label>
        ))}
    </>
  );
}

export const SettingsTool = (props: ParametersProps & { readonly reseed: (seed: number) => void }): JSX.Element => (
  <>
    <p class="hint">A change replays the run with the same seed. The checker's bounds are here too.</p>
    <div class="parameters">
      <SettingList {...props} />
      <label class="setting-row">
        <b>Seed</b>
        <NumberField value={props.setup.seed} min={0} max={999_999} step={1} change={props.reseed} />
        <small>The same seed always gives the same run.</small>
      </label>
    </div>
  </>
);

interface ControlProps {
  readonly parameter: Parameter;
  readonly value: ParameterValue;
  readonly change: (value: ParameterValue) => void;
}

export function ParameterControl({ parameter, value, change }: ControlProps): JSX.Element {
  switch (parameter.kind) {
    case "integer":
      return <NumberField value={Number(value)} min={parameter.min} max={parameter.max} step={1} change={change} />;
    case "number":
      return (
        <NumberField
          value={Number(value)}
          min={parameter.min}
          max={parameter.max}
          step={parameter.step}
          change={change}
        />
      );
    case "choice":
      return <ChoiceField parameter={parameter} value={String(value)} change={change} />;
    case "switch":
      return (
        <input
          type="checkbox"
          role="switch"
          checked={value === true}
          onChange={(event) => change(event.currentTarget.checked)}
        />
      );
  }
}

interface NumberFieldProps {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly change: (value: number) => void;
}

/** Commits a valid value once it has been entered, and reverts an invalid one. */
const NumberField = ({ value, min, max, step, change }: NumberFieldProps): JSX.Element => (
  <input
    type="number"
    value={value}
    min={min}
    max={max}
    step={step}
    onChange={(event) => {
      const field = event.currentTarget;
      const entered = field.valueAsNumber;
      const allowed =
        Number.isFinite(entered) && entered >= min && entered <= max && (step !== 1 || Number.isInteger(entered));
      if (allowed) change(entered);
      else field.value = String(value);
    }}
  />
);
