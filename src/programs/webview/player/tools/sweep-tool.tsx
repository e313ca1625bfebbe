// “Sweep a setting”: varies one parameter, with many seeds per value, and plots a measure next to the published value.
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { formatWith } from "#base/format-number";
import { errorMessage } from "#base/errors";
import type { Lab, Measure, Parameter } from "#simulator/lab-kit/lab";
import { offeredParameters, setupFor } from "#simulator/lab-kit/settings";
import { parseAxisValues, defaultAxisValues, formatAxisValues } from "#simulator/lab-kit/sweeps/axis";
import {
  confidenceLabel,
  type Estimate,
  summarizeSamples,
  confidenceIntervalName,
} from "#simulator/lab-kit/sweeps/estimate";
import { scenarioForMeasure, setupAtPoint, type Sweep, type SweepPlan } from "#simulator/lab-kit/sweeps/sweep";
import { sweepCsv } from "#simulator/lab-kit/sweeps/sweep-file";
import { type MeasuredPoint, measureChart, formatParameterValue } from "#simulator/lab-kit/charts/measure-chart";
import { ExhibitPicture } from "#simulator/views/export/export-exhibit.tsx";
import { ExhibitView } from "#simulator/views/exhibits/exhibit-view.tsx";
import { Palette } from "#simulator/views/tint";
import { Select, type SelectProps } from "../../ui/select";
import { Alert } from "../../ui/alert";
import { renderToSvg } from "../share/draw-picture";
import type { PlayerState } from "../state/player-state";
import type { SharePort } from "../share/share";
import { Button } from "../../ui/button";
import { ExportButtons } from "./export-buttons";
import type { SweepController } from "./use-sweep";

interface SweepToolProps {
  readonly state: PlayerState;
  readonly sweeping: SweepController;
  /** Opens one run of the sweep in the player. */
  readonly openRun: (plan: SweepPlan, at: number, seed: number) => void;
  readonly port?: SharePort | undefined;
}

interface Form {
  readonly axis: string;
  readonly values: string;
  readonly measure: string;
  readonly seeds: number;
  readonly steps: number;
  /** The end time of each run, in the simulation's time unit. If empty, only the step limit applies. */
  readonly until: string;
}

export function SweepTool({ state, sweeping, openRun, port }: SweepToolProps): JSX.Element {
  const { lab } = state;
  const [form, setForm] = useState(() => firstForm(lab, sweeping.progress?.sweep.plan));
  const [problem, setProblem] = useState<string>();
  const change = (part: Partial<Form>): void => setForm((prev) => ({ ...prev, ...part }));
  const start = (): void => {
    try {
      setProblem(undefined);
      sweeping.start(lab, planOf(state, form));
    } catch (error) {
      setProblem(errorMessage(error));
    }
  };
  const errorText = problem ?? sweeping.problem;
  const { progress } = sweeping;
  return (
    <>
      <p class="hint">
        Runs the scenario with several values of one parameter, each with many seeds. All other settings stay the same.
      </p>
      <form
        class="sweep-form"
        onSubmit={(event) => {
          event.preventDefault();
          start();
        }}
      >
        <SelectField
          title="Parameter"
          value={form.axis}
          options={offeredParameters(lab)}
          choose={(axis) => change({ axis, values: formatAxisValues(defaultAxisValues(parameterOf(lab, axis))) })}
        />
        <label>
          Values{" "}
          <input type="text" value={form.values} onInput={(event) => change({ values: event.currentTarget.value })} />
        </label>
        <SelectField
          title="Measure"
          value={form.measure}
          options={lab.measures}
          choose={(measure) => change({ measure })}
        />
        <NumberField title="Seeds" value={form.seeds} change={(seeds) => change({ seeds })} />
        <NumberField title="Maximum steps per run" value={form.steps} change={(steps) => change({ steps })} />
        <label>
          End time{" "}
          <input
            type="number"
            min={0}
            step="any"
            value={form.until}
            placeholder="any"
            onChange={(event) => change({ until: event.currentTarget.value })}
          />
        </label>
        {/* Separate elements: a button that becomes a submit button during its click would submit the form. */}
        {sweeping.running ? (
          <Button key="stop" onClick={sweeping.stop}>
            Stop
          </Button>
        ) : (
          <Button variant="primary" key="start" type="submit">
            Start sweep
          </Button>
        )}
      </form>
      <Alert kind="problem" text={errorText} />
      {sweeping.running && <progress aria-label="Sweeping" max={progress?.all ?? 1} value={progress?.done ?? 0} />}
      {progress && (
        <Result
          lab={lab}
          sweep={progress.sweep}
          isComplete={progress.done === progress.all}
          running={sweeping.running}
          openRun={openRun}
          port={port}
        />
      )}
    </>
  );
}

const SelectField = ({ title, ...select }: SelectProps & { readonly title: string }): JSX.Element => (
  <label>
    {title} <Select {...select} />
  </label>
);

const NumberField = ({
  title,
  value,
  change,
}: {
  readonly title: string;
  readonly value: number;
  readonly change: (to: number) => void;
}): JSX.Element => (
  <label>
    {title}{" "}
    <input
      type="number"
      min={1}
      max={100_000}
      value={value}
      onChange={(event) => {
        if (event.currentTarget.valueAsNumber >= 1) change(Math.round(event.currentTarget.valueAsNumber));
      }}
    />
  </label>
);

interface ResultProps extends Pick<SweepToolProps, "openRun" | "port"> {
  readonly lab: Lab;
  readonly sweep: Sweep;
  readonly isComplete: boolean;
  readonly running: boolean;
}

function Result({ lab, sweep, isComplete, running, openRun, port }: ResultProps): JSX.Element | null {
  const picture = useRef<HTMLDivElement>(null);
  const tints = useMemo(() => new Palette(), []);
  // Scroll to the new chart, which would otherwise be out of view below the diagrams and the form.
  useEffect(() => picture.current?.scrollIntoView({ block: "nearest" }), []);
  const { plan } = sweep;
  const measure = lab.measures.find(({ id }) => id === plan.measure);
  if (!measure) return null;
  const rows = rowsOf(sweep, measure);
  const axis = parameterOf(lab, plan.axis.parameter);
  const exhibit = measureChart({ measure, over: axis, lines: [{ title: "", points: rows }] });
  const name = `${lab.id} ${measure.id} by ${axis.id}`;
  const source = explain(lab, measure, sweep, isComplete, running);
  const svg = (): string =>
    renderToSvg(
      <ExhibitPicture exhibit={exhibit} tints={tints} title={`${lab.title}. ${exhibit.title}`} source={source} />,
    );
  const exportAs = async (kind: "svg" | "csv"): Promise<string | undefined> =>
    (await port?.exportAs({ kind, data: kind === "svg" ? svg() : sweepCsv(sweep, measure.yes), name }))?.said;
  return (
    <section class="sweep-result" aria-label="Sweep result">
      <div ref={picture}>
        <ExhibitView exhibit={exhibit} tints={tints} width={640} height={240} bare={exhibit.kind === "curves"} />
      </div>
      <p class="hint" role={running ? undefined : "status"}>
        {source}
      </p>
      <PublishedFigure measure={measure} />
      <Table
        rows={rows}
        axis={axis}
        measure={measure}
        open={(at) => {
          const seed = sweep.samples[at]?.[0]?.[0];
          if (seed !== undefined) openRun(plan, at, seed);
        }}
      />
      {port && !running && <ExportButtons exportAs={exportAs} />}
    </section>
  );
}

type Row = MeasuredPoint & Estimate;

function rowsOf({ plan, samples }: Sweep, { paper, yes }: Measure): readonly Row[] {
  return plan.axis.values.map((value, at) => {
    const found = summarizeSamples(samples[at] ?? [], yes);
    return { ...found, value, paper: paper?.value?.(setupAtPoint(plan, value, plan.seeds.first)) };
  });
}

function explain(lab: Lab, measure: Measure, { plan, samples }: Sweep, isComplete: boolean, running: boolean): string {
  const runs = samples[0]?.length ?? 0;
  const scenario = lab.scenarios.find(({ id }) => id === plan.scenario)?.title ?? plan.scenario;
  const last = plan.seeds.first + Math.max(runs - 1, 0);
  const seeds =
    `“${scenario}”: means of ${runs} runs each, seeds ${plan.seeds.first} to ${last}, with their ${confidenceLabel} intervals ` +
    `(${confidenceIntervalName(measure.yes)}).${plan.until === undefined ? "" : ` Every run ends at ${lab.presenter.time(plan.until)}.`}`;
  const short = samples.some((valueSamples) => valueSamples.some(([, measured]) => measured === null))
    ? ` Runs that did not reach a value within ${plan.steps} steps are not included in the mean.`
    : "";
  return seeds + short + (isComplete || running ? "" : " Stopped early: not all seeds were run.");
}

const PublishedFigure = ({ measure: { paper } }: { readonly measure: Measure }): JSX.Element | null =>
  paper ? (
    <p class="sweep-paper">
      <b>Published value:</b> {paper.figure} ({paper.source}).
      {paper.differs !== undefined && (
        <>
          {" "}
          <b>Why the simulation differs:</b> {paper.differs}
        </>
      )}
    </p>
  ) : null;

interface TableProps {
  readonly rows: readonly Row[];
  readonly axis: Parameter;
  readonly measure: Measure;
  readonly open: (at: number) => void;
}

const Table = ({ rows, axis, measure, open }: TableProps): JSX.Element => (
  <details>
    <summary>Show as table</summary>
    <table class="measures">
      <thead>
        <tr>
          <th scope="col">{titleWithUnit(axis)}</th>
          <th scope="col">{`Mean (${measure.unit})`}</th>
          <th scope="col">{`${confidenceLabel} interval`}</th>
          <th scope="col">Paper</th>
          <th scope="col">Completed runs</th>
          <th scope="col">Example run</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ value, mean, band, paper, reached, runs }, at) => (
          <tr key={value}>
            <th scope="row">{formatParameterValue(axis, value)}</th>
            <td>{formatValue(mean)}</td>
            <td>{band ? `${formatValue(band[0])} to ${formatValue(band[1])}` : ""}</td>
            <td>{formatValue(paper)}</td>
            <td>{`${reached} of ${runs}`}</td>
            <td>
              <Button variant="link" aria-label={`Open run with ${value}`} onClick={() => open(at)}>
                Open run
              </Button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  </details>
);

const formatValue = (value: number | undefined): string =>
  value === undefined ? "" : formatWith(value, { maximumFractionDigits: 2 });

const titleWithUnit = (parameter: Parameter): string =>
  "unit" in parameter && parameter.unit !== undefined ? `${parameter.title} (${parameter.unit})` : parameter.title;

function parameterOf(lab: Lab, id: string): Parameter {
  const found = lab.parameters.find((parameter) => parameter.id === id) ?? lab.parameters[0];
  if (!found) throw new Error(`This simulation has no parameters.`);
  return found;
}

function firstForm(lab: Lab, last: SweepPlan | undefined): Form {
  if (last) {
    const {
      axis: { parameter, values },
      measure,
      seeds,
      steps,
      until,
    } = last;
    return {
      axis: parameter,
      values: formatAxisValues(values),
      measure,
      seeds: seeds.count,
      steps,
      until: String(until ?? ""),
    };
  }
  const axis = parameterOf(lab, "");
  const measure = lab.measures.find(({ paper }) => paper?.value !== undefined) ?? lab.measures[0];
  return {
    axis: axis.id,
    values: formatAxisValues(defaultAxisValues(axis)),
    measure: measure?.id ?? "",
    seeds: 100,
    steps: 1000,
    until: "",
  };
}

/**
 * Builds the sweep plan from the open scenario and its current settings. If that scenario's runs never yield the
 * measure, uses a scenario whose runs do, with that scenario's parameters.
 */
function planOf(
  { lab, scenario, setup }: PlayerState,
  { axis, values, measure, seeds, steps, until }: Form,
): SweepPlan {
  const chosen = scenarioForMeasure(lab, measure, scenario) ?? scenario;
  const declared = lab.parameters.find(({ id }) => id === axis);
  return {
    lab: lab.id,
    scenario: chosen.id,
    parameters: (chosen === scenario ? setup : setupFor(lab, chosen)).parameters,
    off: setup.off,
    measure,
    axis: { parameter: axis, values: parseAxisValues(values, declared) },
    seeds: { first: 1, count: seeds },
    steps,
    ...(until !== "" && { until: Number(until) }),
  };
}
