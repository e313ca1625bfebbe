// The timeline: a native slider, for standard pointer and keyboard behaviour, over marks for key steps and
// violations. A long run is drawn as a strip with one row per node, which also frames the range visible in the
// space-time diagram.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { memoize } from "#base/maps";
import { clamp } from "#base/numbers";
import type { Recording } from "#simulator/kernel/recording";
import { Minimap } from "#simulator/views/space-time/minimap";
import { MinimapView } from "#simulator/views/space-time/minimap-view.tsx";
import type { PropertyReport } from "#simulator/views/property-reports";
import { useStore } from "../platform/store";
import { useSize } from "../ui/use-size";
import type { Playhead } from "./playhead";
import { momentIndices } from "./state/moments";
import { type PlayerState, recordingOf, turnIn } from "./state/player-state";
import type { VisibleRange } from "./space-time-window";
import { scriptedSteps } from "./state/scripted";
import { storyOf } from "./story/story";

interface Mark {
  readonly state: number;
  readonly title: string;
  readonly kind: "moment" | "violation";
}

interface TimelineProps {
  readonly state: PlayerState;
  readonly reports: readonly PropertyReport[];
  /** A description of the position, for screen readers. */
  readonly where: string;
  readonly visibleRange: VisibleRange;
  readonly playhead: Playhead;
  readonly seek: (state: number) => void;
}

/** The width of the slider's thumb in pixels. Half of it overhangs each end of the track. */
const THUMB_WIDTH = 12;
/** Runs with at least this many steps are drawn as a strip instead of a line. */
const LONG_RUN_STEPS = 200;

const minimapOf = memoize((recording: Recording): Minimap => new Minimap(recording.model.nodes));

export function Timeline({ state, reports, where, visibleRange, playhead, seek }: TimelineProps): JSX.Element {
  const turn = turnIn(state);
  // A turn's track begins where the user took over.
  const start = turn?.from ?? 0;
  const { cursor } = state;
  const recording = recordingOf(state);
  // A question hides the later marks, but the track keeps the length of the whole run.
  const { length } = state.mode.kind === "story" ? recording : state;
  const isLong = !turn && length >= LONG_RUN_STEPS;
  const [ref, size] = useSize<HTMLDivElement>({ width: 600, height: 26 });
  const width = Math.max(size.width - THUMB_WIDTH, 10);
  const height = isLong ? clamp(recording.model.nodes.length * 4 + 4, 16, 32) : 4;
  const strip = useMemo(() => {
    if (!isLong) return null;
    const columns = minimapOf(recording)
      .extend(recording)
      .columns(length, Math.floor(width / 2));
    return <MinimapView columns={columns} width={width} height={height} />;
  }, [recording, length, isLong, width, height]);
  const share = (at: number): string => `${length === start ? 0 : (100 * (at - start)) / (length - start)}%`;
  const { repeats } = state;
  const marks = mergeMarks(marksOf(state, reports).filter(({ state: at }) => at >= start && at <= state.length));
  return (
    <div class={strip ? "timeline long" : "timeline"} ref={ref} style={{ "--strip": `${height}px` }}>
      <div class="strip-room">
        {strip}
        <Progress playhead={playhead} cursor={cursor - start} length={length - start} width={width} />
        {strip && <VisibleRangeMark visibleRange={visibleRange} length={length} />}
        {repeats && repeats.to <= state.length && (
          <div
            class="line-repeats"
            style={{ insetInlineStart: share(repeats.from), inlineSize: share(repeats.to - repeats.from) }}
          />
        )}
      </div>
      <input
        type="range"
        min={start}
        max={length}
        step={1}
        value={cursor}
        aria-label="Position in the run"
        aria-valuetext={where}
        onInput={(event) => seek(Number(event.currentTarget.value))}
      />
      {/* For pointers only. Keyboard users have N and P, and screen readers have the Next button. */}
      <div class="marks" aria-hidden="true">
        {marks.map(({ state: at, kind, title }) => (
          <span
            key={`${kind} ${at}`}
            class={`timeline-mark at-${kind}`}
            aria-current={at === cursor ? "step" : undefined}
            style={{ insetInlineStart: share(at) }}
            title={`${title} (step ${at})`}
            onClick={() => seek(at)}
          />
        ))}
      </div>
    </div>
  );
}

interface ProgressProps extends Pick<PlayerState, "cursor" | "length"> {
  readonly playhead: Playhead;
  /** The width of the track in pixels. */
  readonly width: number;
}

/**
 * Draws the slider's thumb and filled track. They follow the animation, while the slider's value is the current step.
 */
function Progress({ playhead, cursor, length, width }: ProgressProps): JSX.Element {
  const position = useStore(playhead);
  const share = Math.min((position ?? cursor) / Math.max(length, 1), 1);
  // Each move lays out and repaints the controls, so an animation moves the thumb by half a pixel or not at all.
  const shown = position === undefined ? share : Math.round(share * 2 * width) / (2 * width);
  return <div class="line-done" style={{ inlineSize: `${100 * shown}%` }} />;
}

/** Outlines the range that is visible in the space-time diagram. Only this component re-renders when that scrolls. */
function VisibleRangeMark({
  visibleRange,
  length,
}: {
  readonly visibleRange: VisibleRange;
  readonly length: number;
}): JSX.Element | null {
  const [from, to] = useStore(visibleRange);
  if (length === 0 || to - from >= length) return null;
  // Move with a transform, which does not trigger layout.
  return (
    <div class="seen-room" style={{ transform: `translateX(${(100 * from) / length}%)` }}>
      <div class="seen-part" style={{ width: `max(6px, ${(100 * (to - from)) / length}%)` }} />
    </div>
  );
}

/** A run without a rule is expected to fail, so the place is marked before it is reached. */
const failuresAhead = (state: PlayerState): readonly number[] =>
  state.setup.off.length === 0 || turnIn(state) ? [] : storyOf(state).violations.filter((at) => at > state.cursor);

/**
 * Returns the marks of a run: its key steps or the user's moves, the violations up to the current step, and the start
 * of a cycle.
 */
function marksOf(state: PlayerState, reports: readonly PropertyReport[]): readonly Mark[] {
  const moments = momentIndices(state);
  const { repeats } = state;
  const turn = turnIn(state);
  return [
    ...(turn?.journal ?? []).flatMap((entry): readonly Mark[] =>
      entry.kind === "move" ? [{ state: entry.cursor, title: "Your move", kind: "moment" }] : [],
    ),
    ...state.scenario.moments.flatMap(({ id, title }): readonly Mark[] => {
      const event = moments.get(id);
      return event === undefined || event >= scriptedSteps(state) ? [] : [{ state: event + 1, title, kind: "moment" }];
    }),
    ...reports.flatMap(({ title, status, step }): readonly Mark[] =>
      status === "violated" && step !== undefined ? [{ state: step, title: `Fails: ${title}`, kind: "violation" }] : [],
    ),
    ...failuresAhead(state).map((at): Mark => ({ state: at, title: "It fails here", kind: "violation" })),
    ...(repeats
      ? [
          {
            state: repeats.from,
            title: `Steps ${repeats.from + 1} to ${repeats.to} repeat for ever`,
            kind: "moment",
          } as const,
        ]
      : []),
  ];
}

/** Merges marks at the same step and joins their titles. */
function mergeMarks(marks: readonly Mark[]): readonly Mark[] {
  const marksByStep = new Map<number, Mark>();
  for (const mark of marks) {
    const existing = marksByStep.get(mark.state);
    const kind = existing?.kind === "violation" ? "violation" : mark.kind;
    marksByStep.set(mark.state, existing ? { ...existing, kind, title: `${existing.title}; ${mark.title}` } : mark);
  }
  return [...marksByStep.values()];
}
