// A scene that shows a chart, with its handles and at most two controls. The chart's computed headline is the caption.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { deepEqual } from "#simulator/kernel/canonical";
import { settingsOfSteps } from "#simulator/lab-kit/charts/phrase-moves";
import type { Study } from "#simulator/lab-kit/charts/study";
import { studyOfFinding } from "#simulator/lab-kit/charts/study-parts";
import type { Scene } from "#reading/model/scene";
import type { LabReference } from "#reading/model/session";
import { fitChartLegibly } from "#simulator/views/chart/drawing";
import { ChartCanvas } from "../chart/chart-canvas";
import { ChartTextInput } from "../chart/picture-field";
import { arrangeControls } from "#simulator/lab-kit/charts/arrange-controls";
import { StudyControls } from "../chart/study-controls";
import { claimOf, headlineOf, StudyHeadline } from "../chart/study-frame";
import {
  changeSetting,
  openStudy,
  handoverTargetOf,
  hasScript,
  hasSteps,
  questionOf,
  type StudyState,
  withMove,
  withMoves,
} from "../chart/study-state";
import { type Autoplay, useAutoplay } from "../chart/use-autoplay";
import { useChart, usePicture, useScript } from "../chart/use-drawings";
import { useExhibits } from "../chart/use-exhibits";
import { useStore } from "../platform/store";
import { prefersReducedMotion } from "../platform/reduced-motion";
import { useWatches } from "../player/watches";
import { Transport, type TransportProps } from "../ui/transport";
import { transportOf } from "./chart-transport";
import { Frame } from "./frame";
import { autoplayOf, restingMovesOf } from "./paced-picture";
import { chartTitle, isResultPending, SHORT_MOTION_MS } from "./scene-words";
import type { Pacing, StageProps } from "./showing";
import { noText } from "./use-pacing";
import { useHandover } from "./handover";

interface ChartProps extends Pick<StageProps, "scenes" | "showing"> {
  readonly study: Study;
  readonly target: LabReference;
}

/** A phrase's settings are applied to those with which its scene opens, so that phrases work in any order. */
export function openChart(study: Study, { run, ...place }: LabReference, scene: Scene, phrase = -1): StudyState {
  const named = settingsOfSteps(studyOfFinding(study, place.scenario), scene.from, scene.phrases?.[phrase]?.step);
  return openStudy(study, { ...run, ...place, ...(Object.keys(named).length > 0 && { parameters: named }) });
}

/** The state in which each passage's chart was last shown. */
const lastStates = new WeakMap<Pacing, StudyState>();

export function ChartScene({ study, target, scenes, showing }: ChartProps): JSX.Element {
  const { scene, isAsking, isRequested } = showing;
  const text = showing.pacing ?? noText;
  const [state, setState] = useState(() => {
    const left = text.isPaused ? lastStates.get(text) : undefined;
    return left?.study === study ? left : openChart(study, target, scene, text.place.state.phrase);
  });
  useLayoutEffect(() => void lastStates.set(text, state), [state]);
  const isAdvancing = useStore(text.isAdvancing);
  const { finding, settings } = state;
  const field = finding.picture?.field;
  const isPlayed = finding.picture?.next !== undefined;
  const place = useStore(text.place);
  const plays = showing.plays && !prefersReducedMotion();
  const textAutoplay = useMemo(() => autoplayOf({ ...showing, plays }, target, place), [place]);
  // Pressing Play overrules the text until it moves on.
  const [requested, request] = useState<Autoplay & { readonly place: typeof place }>();
  const autoplay = requested?.place === place ? requested : textAutoplay;
  useLayoutEffect(() => text.light(place.phrase === scene.phrases?.length ? place.phrase - 1 : place.phrase), [place]);
  const shownPlace = useRef(place);
  useLayoutEffect(() => {
    const namesSettings = scene.phrases?.some(({ step }) => step.includes("="));
    if (namesSettings && !text.isPaused && shownPlace.current !== place)
      setState(openChart(study, target, scene, place.phrase));
    shownPlace.current = place;
  }, [place]);
  // The scene has the chart's own controls already, so taking them adds only its acts.
  useHandover(isAsking || !state.study.acts ? undefined : { lab: study.id, target: () => handoverTargetOf(state) });
  const [replays, setReplays] = useState(0);
  const picture = usePicture(state, replays);
  useWatches(picture?.drawing?.watches);
  const [isPlaying, stop] = useAutoplay(autoplay, state, setState, picture);
  const chart = useChart(state, !picture);
  const { leading } = useExhibits(state, false, undefined);
  const shown = picture ?? chart;
  const at = scenes.indexOf(scene);
  // The title was written for the settings to which the text's own phrases lead, too.
  const described = useMemo(() => openChart(study, target, scene, place.phrase), [place]);
  const restingMoves = restingMovesOf(showing, target);
  const script = useScript(state, picture?.drawing !== undefined);
  const [isRewound, setRewound] = useState(false);
  const moves = state.input?.text.length ?? 0;
  const lastMove = showing.pacing && scene.phrases ? restingMoves : 0;
  const isEarly = isPlaying || (picture?.drawing?.next !== undefined && moves < lastMove);
  const [isMoving, setMoving] = useState(false);
  useLayoutEffect(() => text.reportEnd(!isEarly && !isMoving), [isEarly, isMoving]);
  // A reader who moves on during the animation is shown its end.
  const isHurried = showing.pacing?.isPaused === false && !scene.phrases && place.phrase === 0;
  const openingMs = prefersReducedMotion() ? 0 : (finding.picture?.motion?.opening ?? 0);
  const isPending = picture !== undefined && isResultPending(picture, openingMs, isMoving);
  const title = chartTitle(scenes, showing, { described, restingMoves, state, script, shown, isPending, isRewound });
  const pause = (): void => {
    text.pause();
    stop();
  };
  const [isFrozen, setFrozen] = useState(false);
  const changeByHand = (change: (now: StudyState) => StudyState): void => {
    pause();
    setFrozen(false);
    setState(change);
  };
  const show = (input: string): void => changeByHand((now) => withMoves(now, input));
  const toggleMotion = (): void => {
    text.pause();
    setFrozen(isMoving && !isFrozen);
    if (isMoving) return;
    setRewound(false);
    setReplays(replays + 1);
  };
  const transport: TransportProps | undefined = isPlayed
    ? transportOf({
        moves: state.input?.text ?? "",
        next: picture?.drawing?.next,
        isStale: picture?.run.isStale === true,
        script: hasScript(state) ? (script ?? [""]) : undefined,
        hasSteps: hasSteps(state),
        pause: isAdvancing || (isPlaying && autoplay?.pace === "playback") ? pause : undefined,
        show,
        playFrom(input) {
          show(input);
          request({ moves: Infinity, pace: "playback", place });
        },
      })
    : openingMs > SHORT_MOTION_MS
      ? { play: { action: !isMoving ? "replay" : isFrozen ? "play" : "pause", press: toggleMotion } }
      : undefined;
  // A picture that is played move by move gives nothing away at its start.
  const isCovered = isAsking && !isPlayed && deepEqual(scenes[at + 1]?.cue, scene.cue);
  const controls = isPlayed || isAsking ? [] : arrangeControls(state, field ? 1 : 0).below;
  const note = state.notice ?? (isAsking && !isPlayed ? "" : undefined);
  const plainCaption = { text: note ?? claimOf(state), isBusy: false };
  return (
    <Frame
      kind="chart"
      headline={scene.headline}
      detail={title.isWithdrawn ? undefined : scene.detail}
      {...title}
      isLive={isRequested}
    >
      <div
        class="study compact"
        data-playing={isPlaying || undefined}
        role="group"
        aria-label={questionOf(finding) ?? state.study.title}
      >
        {isCovered ? (
          <p class="stage-cover">The chart appears once you have answered.</p>
        ) : shown ? (
          <ChartCanvas
            key={replays}
            computed={shown}
            isPaused={isFrozen}
            skipsMotion={isHurried}
            reportMotion={setMoving}
            reportCursor={setRewound}
            isPicture={shown === picture}
            fit={fitChartLegibly}
            settings={settings}
            change={(id, value) => changeByHand((now) => changeSetting(now, id, value))}
            play={(move) => changeByHand((now) => withMove(now, move))}
          />
        ) : (
          <div class="study-lead" tabIndex={0} role="group" aria-label="Result">
            {leading}
          </div>
        )}
        <StudyHeadline {...(shown && note === undefined ? headlineOf(shown, isMoving) : plainCaption)} />
        <StudyControls parameters={controls} state={state} setState={(next) => changeByHand(() => next)}>
          {field && !isAsking && (
            <ChartTextInput field={field} change={(input) => changeByHand((now) => ({ ...now, input }))} />
          )}
        </StudyControls>
      </div>
      {transport && <Transport {...transport} />}
    </Frame>
  );
}
