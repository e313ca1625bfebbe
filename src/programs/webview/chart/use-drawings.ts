// Computes what a study's page draws for its state: the current finding's custom diagram ("picture"), and its line or
// bar chart.
import { useMemo, useRef } from "preact/hooks";
import { readChart } from "#simulator/lab-kit/charts/finding-chart";
import type { CurveSamples } from "#simulator/lab-kit/charts/study-curves";
import { pictureDrawing } from "#simulator/lab-kit/charts/study-drawing";
import type { Drawing } from "#simulator/views/chart/drawing";
import { hasScript, openingTaskOf, scopeOf, studyQuestionFor, type StudyState } from "./study-state";
import { type StudyRun, useStudyWork } from "./use-study-work";

export interface ComputedDrawing {
  /** Undefined until there is something to draw. */
  readonly drawing: Drawing | undefined;
  readonly run: StudyRun;
  /** Whether the drawing lacks results, or shows ones that more runs may yet change. */
  readonly isProvisional?: boolean;
  /** The animation to play once. It restarts when `key` changes. */
  readonly motion?: { readonly key: string; readonly durationMs: number; readonly isOpening: boolean } | undefined;
  /** A chart's samples, once every data point has at least one. */
  readonly samples?: CurveSamples | undefined;
}

/** Returns undefined for a finding that has no picture. When `replays` changes, the present data opens afresh. */
export function usePicture(state: StudyState, replays = 0): ComputedDrawing | undefined {
  const { study, finding } = state;
  const { picture } = finding;
  const scope = scopeOf(state);
  const run = useStudyWork(study, scope, picture && openingTaskOf(state));
  const { key, result } = run.latest ?? {};
  const data = result && "picture" in result ? result.picture : undefined;
  const opening = `${scope} ${replays}`;
  const shown = useRef<{ opening: string; key: string | undefined; data: unknown; previous: unknown } | undefined>(
    undefined,
  );
  const before = shown.current?.opening === opening ? shown.current : undefined;
  const previous = before?.key === key ? before?.previous : before?.data;
  shown.current = { opening, key, data, previous };
  const drawing = useMemo(
    () => (picture && data !== undefined ? pictureDrawing(picture, data, previous) : undefined),
    [picture, data, previous],
  );
  if (!picture) return undefined;
  const isOpening = previous === undefined;
  const durationMs = (isOpening ? picture.motion?.opening : picture.motion?.change) ?? 0;
  const isProvisional = picture.refine !== undefined && !run.latest?.isFinal;
  return { drawing, run, isProvisional, motion: drawing && { key: `${scope} ${key}`, durationMs, isOpening } };
}

/**
 * Draws the axes immediately, and the data points as they are computed. Returns undefined if the state plots nothing.
 */
export function useChart(state: StudyState, isWanted: boolean): ComputedDrawing | undefined {
  const { study, finding, settings, view } = state;
  const request = useMemo(() => (isWanted ? studyQuestionFor(state) : undefined), [state, isWanted]);
  const run = useStudyWork(
    study,
    `${scopeOf(state)} ${view?.measure} ${view?.parameter}`,
    request && { curve: request },
  );
  const [samples, draft] = [run.latest?.result, run.draft].map((each) =>
    each && "curve" in each ? each.curve : undefined,
  );
  const isSampled = study.measures.some(({ id, exact }) => id === request?.measure && !exact);
  const isProvisional = isSampled && !run.latest?.isFinal;
  const drawing = useMemo(() => {
    if (!request) return undefined;
    const numbers = (request.by?.values ?? [""]).map(() => request.over.values.map(() => []));
    return readChart(study, finding, samples ?? draft ?? { question: request, numbers }, settings, isProvisional);
  }, [samples, draft, request, isProvisional]);
  return request && { drawing, run, samples, isProvisional };
}

/**
 * Returns the input of each frame that a picture's onward button leads through. It is computed once `isWanted`, so that
 * the first frame does not wait for it.
 */
export function useScript(state: StudyState, isWanted: boolean): readonly string[] | undefined {
  const { study, finding, settings, seed } = state;
  const task = isWanted && hasScript(state) ? { script: finding.id, settings, seed } : undefined;
  const result = useStudyWork(study, scopeOf(state), task).latest?.result;
  return result && "script" in result ? result.script : undefined;
}
