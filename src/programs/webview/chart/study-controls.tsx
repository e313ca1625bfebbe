// The settings of a study, each a native control: a choice, a switch, or a slider over round values.
import type { ComponentChildren, JSX } from "preact";
import { sum } from "#base/numbers";
import type { ParameterValue } from "#simulator/kernel/model";
import type { Parameter } from "#simulator/lab-kit/lab";
import { formatParameterValue } from "#simulator/lab-kit/charts/measure-chart";
import { clampParameters, choiceDescription } from "#simulator/lab-kit/settings";
import { axisValues } from "#simulator/lab-kit/charts/study-curves";
import { Select } from "../ui/select";
import { useUniqueId } from "../ui/use-unique-id";
import { changeSetting, type StudyState } from "./study-state";

/** The number of steps on a slider. */
const sliderSteps = 60;

const listedOptionsMax = 4;

/** A line of the card under a chart holds about this many characters, of which each option's frame takes some. */
const lineLength = 44;
const optionFrameLength = 6;

/** Returns whether the controls are a single choice, whose options fit side by side in a narrow pane. */
export const fitOneLine = ([first, second]: readonly Parameter[]): boolean =>
  first?.kind === "choice" &&
  !second &&
  sum(first.options.map(({ title }) => title.length + optionFrameLength)) <= lineLength;

interface ControlsProps {
  readonly parameters: readonly Parameter[];
  readonly state: StudyState;
  readonly setState: (state: StudyState) => void;
  /** Whether there is room to show the first control's options as a list. */
  readonly listsChoices?: boolean;
  /** An additional control. */
  readonly children?: ComponentChildren;
}

export function StudyControls({
  parameters,
  state,
  setState,
  listsChoices,
  children,
}: ControlsProps): JSX.Element | null {
  const counted = clampParameters(state.study.parameters, state.settings);
  return parameters.length === 0 && !children ? null : (
    <div class="study-controls">
      {parameters.map((parameter, at) => {
        const control = {
          value: counted[parameter.id],
          change: (value: ParameterValue) => setState(changeSetting(state, parameter.id, value)),
        };
        const isListed =
          listsChoices && at === 0 && parameter.kind === "choice" && parameter.options.length <= listedOptionsMax;
        return isListed ? (
          <ChoiceList key={parameter.id} parameter={parameter} {...control} />
        ) : (
          <Control key={parameter.id} parameter={parameter} {...control} />
        );
      })}
      {children}
    </div>
  );
}

interface ControlProps {
  readonly parameter: Parameter;
  readonly value: ParameterValue | undefined;
  readonly change: (value: ParameterValue) => void;
}

function ChoiceList({
  parameter,
  value,
  change,
}: ControlProps & { readonly parameter: { readonly kind: "choice" } }): JSX.Element {
  const name = useUniqueId();
  return (
    <fieldset class="answer-choices">
      <legend>{parameter.title}</legend>
      {parameter.options.map((option) => (
        <label key={option.value} class="answer-choice" title={option.says}>
          <input type="radio" name={name} checked={option.value === value} onChange={() => change(option.value)} />
          {option.title}
        </label>
      ))}
    </fieldset>
  );
}

function Control({ parameter, value, change }: ControlProps): JSX.Element {
  const { title, help } = parameter;
  const description = choiceDescription(parameter, value);
  switch (parameter.kind) {
    case "choice":
      return (
        <label title={description ?? help}>
          <span>{title}</span>
          <Select
            value={String(value)}
            options={parameter.options.map(({ value: id, title }) => ({ id, title }))}
            choose={change}
          />
          {description !== undefined && <span class="hint">{description}</span>}
        </label>
      );
    case "switch":
      return (
        <label title={help} class="study-switch">
          <input type="checkbox" checked={value === true} onChange={(event) => change(event.currentTarget.checked)} />
          <span>{title}</span>
        </label>
      );
    case "integer":
    case "number":
      return (
        <label title={help}>
          <Slider parameter={parameter} value={value} change={change} />
        </label>
      );
  }
}

/** A wide range on both sides of zero goes in steps of 1, 2 and 5, so that small numbers can be reached too. */
function sliderValues(parameter: Parameter, value: ParameterValue | undefined): readonly ParameterValue[] {
  if (parameter.kind !== "integer" || parameter.min > -1000) return axisValues(parameter, value, sliderSteps);
  const { min, max, initial } = parameter;
  const round = Array.from({ length: 10 }, (_, power) => [1, 2, 5, -1, -2, -5].map((digit) => digit * 10 ** power));
  const all = new Set([min, max, 0, initial, Number(value ?? initial), ...round.flat()]);
  return [...all].filter((each) => each >= min && each <= max).toSorted((a, b) => a - b);
}

/** The contents of a slider's label: its name, its value and the input. */
function Slider({ parameter, value, change }: ControlProps): JSX.Element {
  const values = sliderValues(parameter, value);
  return (
    <>
      <span>
        {parameter.title} <b>{formatParameterValue(parameter, value)}</b>
      </span>
      <input
        type="range"
        min={0}
        max={values.length - 1}
        value={values.indexOf(value ?? "")}
        style={{ "--filled": `${(100 * values.indexOf(value ?? "")) / Math.max(values.length - 1, 1)}%` }}
        aria-valuetext={formatParameterValue(parameter, value)}
        onInput={(event) => change(values[event.currentTarget.valueAsNumber] ?? parameter.initial)}
      />
    </>
  );
}
