// Compares two runs: their diagrams on a shared time axis, and their differences at the current step. Only the visible
// columns are rendered.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { clamp } from "#base/numbers";
import type { Recording } from "#simulator/kernel/recording";
import type { RunComparison, ComparisonSide } from "#simulator/views/compare/comparison";
import { type Divergence, divergenceOf, describeAffectedNodes } from "#simulator/views/compare/divergence";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import type { RunIndex } from "#simulator/views/run-index";
import { rowLabelsWidth } from "#simulator/views/space-time/space-time-view.tsx";
import { highlightsOf, sameSelection, type SelectionTarget } from "#simulator/views/selection";
import type { SpaceTimePaneProps } from "../space-time-pane";
import { comparisonOf, runIndexOf, visibleTrace } from "../state/selectors";
import { LayerSwitches } from "../layer-switches";
import { seek } from "../state/moves";
import { pause } from "../state/playback";
import { type PlayerState, recordingOf } from "../state/player-state";
import { knownVerdicts } from "../search/worker-verdicts";
import {
  PLAYHEAD_PADDING,
  type VisibleRange,
  stepWidthFor,
  useFollowPlayhead,
  diagramWidth,
  visibleColumns,
} from "../space-time-window";
import { SpaceTimeFooter } from "../space-time-footer";
import { useSize } from "../../ui/use-size";
import { useCone } from "../use-cone";
import { CompareBar, RunChip } from "./compare-bar";
import { isQuestionInSharedPrefix, type ComparedRun, comparedRunState } from "./comparing";
import { DifferencesPane } from "./differences-pane";
import { ComparisonDiagram } from "./comparison-diagram";
import type { RunTrace } from "#simulator/views/run-trace";

interface ComparePaneProps extends SpaceTimePaneProps {
  readonly other: ComparedRun;
}

/** The heights of a diagram's title and of its axis, in pixels. */
const TITLE_HEIGHT = 24;
const AXIS_HEIGHT = 34;

export function ComparePane(props: ComparePaneProps): JSX.Element {
  const { state, setState, other, index, context, hovered, visibleRange } = props;
  const [ref, size] = useSize<HTMLDivElement>({ width: 700, height: 400 });
  const [over, setOver] = useState<SelectionTarget>();
  const here = visibleTrace(state);
  const there = visibleTrace(comparedRunState(state, other));
  const comparison = comparisonOf(recordingOf(state), other.recording, state.lab.presenter);
  const { length: columns, shared } = comparison;
  const hidden = isQuestionInSharedPrefix(state, other);
  const nodes = [...here.model.nodes, ...there.model.nodes];
  const names = rowLabelsWidth(nodes, context.presenter);
  const reach = size.width - names - PLAYHEAD_PADDING;
  const stepWidth = stepWidthFor(columns, reach - 2 * PLAYHEAD_PADDING);
  const rowHeight = clamp(Math.floor((size.height - 2 * (TITLE_HEIGHT + AXIS_HEIGHT) - 12) / nodes.length), 34, 76);
  const playhead = comparison.stateAt("here", state.cursor);
  const { offset, onScroll } = useFollowPlayhead(ref, {
    cursor: playhead,
    length: columns,
    width: size.width,
    names,
    stepWidth,
  });
  const [from, to] = visibleColumns(offset, size.width, columns, stepWidth);
  const otherIndex = runIndexOf(other.recording, state.lab.presenter);
  const event = state.selected?.kind === "event" ? state.selected.event : undefined;
  const cone = useCone(here, index, event, state.length);
  // An event in the shared prefix is selected or hovered in both diagrams.
  const common = (subject: SelectionTarget | undefined): SelectionTarget | undefined =>
    subject?.kind === "event" && subject.event < shared ? subject : undefined;
  const hoveredThere = over ?? common(hovered ?? state.selected);
  const contextThere = useOtherContext({ context, other, there, otherIndex, hovered: hoveredThere, setOver, setState });
  usePublishVisibleRange(
    visibleRange,
    comparison.stepsBefore("here", Math.floor((offset - PLAYHEAD_PADDING) / stepWidth)),
    comparison.stepsBefore("here", Math.ceil((offset + size.width - names - PLAYHEAD_PADDING) / stepWidth)),
    state.length,
  );
  const shape = {
    comparison,
    from,
    to,
    names,
    stepWidth,
    reach,
    rowHeight,
    top: AXIS_HEIGHT,
    playhead,
    axis: state.axis,
    hidden,
  };
  const cursorThere = comparison.correspondingState("here", state.cursor);
  const wrong = hidden ? undefined : violatingSide(recordingOf(state), other.recording);
  const { presenter } = context;
  const divergence = useDivergence(comparison, context, hidden, wrong !== undefined);
  return (
    <>
      <CompareBar {...{ state, setState, comparison, hidden, divergence, wrong, presenter }} />
      <div class={`pictures comparing${wrong ? ` wrong-${wrong}` : ""}`} role="group" aria-label="Two runs compared">
        <div class="pane space-time-pane">
          <div
            class="space-time-scroll"
            ref={ref}
            tabIndex={0}
            role="region"
            aria-label="Space-time diagrams of both runs"
            onScroll={onScroll}
          >
            <div class="compare-whole" style={{ width: `${diagramWidth(columns, names, stepWidth)}px` }}>
              <SharedPrefix {...{ shared, columns, stepWidth }} left={names + PLAYHEAD_PADDING - 4} />
              <PictureTitle side="here" wrong={wrong} title={state.title} />
              <ComparisonDiagram
                side="here"
                state={state}
                trace={here}
                index={index}
                context={context}
                cursor={state.cursor}
                selected={event}
                shape={shape}
              />
              <PictureTitle side="there" wrong={wrong} title={other.title} />
              <ComparisonDiagram
                side="there"
                state={comparedRunState(state, other)}
                trace={there}
                index={otherIndex}
                context={contextThere}
                cursor={cursorThere}
                selected={event !== undefined && event < shared ? event : undefined}
                shape={shape}
              />
            </div>
          </div>
          <LayerSwitches state={state} setState={setState} />
          <SpaceTimeFooter
            {...{ state, setState, presenter }}
            trace={over ? there : here}
            index={over ? otherIndex : index}
            hovered={over ?? hovered}
            cone={over ? undefined : cone}
            selected={over ? undefined : event}
          />
        </div>
        <DifferencesPane state={state} other={other} comparison={comparison} context={context} />
      </div>
      <RestoreFocus />
    </>
  );
}

/** Seeks to the time of an event in the other run. */
function seekToOtherRunEvent(state: PlayerState, { recording }: ComparedRun, event: number): PlayerState {
  const comparison = comparisonOf(recordingOf(state), recording, state.lab.presenter);
  const next = pause(seek(state, comparison.correspondingState("there", event + 1)));
  return { ...next, selected: event < comparison.shared ? { kind: "event", event } : undefined };
}

function usePublishVisibleRange(visibleRange: VisibleRange, from: number, to: number, length: number): void {
  useLayoutEffect(() => visibleRange.dispatch([Math.min(from, length), Math.min(to, length)]), [from, to, length]);
}

interface CommonProps {
  readonly shared: number;
  readonly columns: number;
  readonly left: number;
  readonly stepWidth: number;
}

/** Shades the shared prefix behind both diagrams, and draws a line where the runs diverge. */
function SharedPrefix({ shared, columns, left, stepWidth }: CommonProps): JSX.Element | null {
  if (shared === 0 || shared === columns) return null;
  return (
    <div class="common-part" style={{ left: `${left}px`, width: `${shared * stepWidth + 4}px` }} aria-hidden="true">
      <span>{`identical up to step ${shared}`}</span>
    </div>
  );
}

/**
 * Describes the divergence, unless that would give away the answer to a question. With `omitNodes`, used when only one
 * run has a violation, does not list the nodes that can tell the runs apart.
 */
function useDivergence(
  comparison: RunComparison,
  { presenter }: RenderContext,
  hidden: boolean,
  omitNodes: boolean,
): Divergence {
  const { here, there } = comparison;
  return useMemo(
    () =>
      hidden
        ? { both: "Answer the question to see how the two runs differ.", here: "", there: "", after: "" }
        : withAffectedNodes(
            divergenceOf(comparison, presenter),
            omitNodes ? "" : describeAffectedNodes(comparison, presenter),
          ),
    [comparison, presenter, hidden, omitNodes, here.trace.events.length, there.trace.events.length],
  );
}

const withAffectedNodes = (divergence: Divergence, affectedNodes: string): Divergence => ({
  ...divergence,
  after: [divergence.after, affectedNodes].filter(Boolean).join(" "),
});

/** Returns the side that violates a property, if exactly one does. */
function violatingSide(here: Recording, there: Recording): ComparisonSide | undefined {
  const hereViolates = hasViolation(here);
  const thereViolates = hasViolation(there);
  return hereViolates === thereViolates ? undefined : hereViolates ? "here" : "there";
}

const hasViolation = (recording: Recording): boolean =>
  knownVerdicts(recording).some(
    ({ property, decidedAt }) =>
      decidedAt !== undefined &&
      recording.model.properties.some(({ id, kind }) => id === property && kind === "always"),
  );

interface OtherContextProps extends Pick<ComparePaneProps, "context" | "other" | "setState"> {
  readonly there: RunTrace;
  readonly otherIndex: RunIndex;
  readonly hovered: SelectionTarget | undefined;
  readonly setOver: (change: (prev: SelectionTarget | undefined) => SelectionTarget | undefined) => void;
}

/** Returns the other run's render context. Hovering highlights its events, and a click seeks in this run. */
function useOtherContext(props: OtherContextProps): RenderContext {
  const { context, other, there, otherIndex, hovered, setOver, setState } = props;
  return useMemo(
    (): RenderContext => ({
      presenter: context.presenter,
      tints: context.tints,
      highlights: highlightsOf(hovered, there.events, otherIndex),
      gestures: {
        hover: (subject) => setOver((prev) => (sameSelection(prev, subject) ? prev : subject)),
        select: (subject) => {
          if (subject.kind === "event") setState((prev) => seekToOtherRunEvent(prev, other, subject.event));
        },
      },
    }),
    [context.presenter, context.tints, hovered, there, other.recording],
  );
}

interface TitleProps {
  readonly side: ComparisonSide;
  readonly wrong: ComparisonSide | undefined;
  readonly title: string;
}

const PictureTitle = ({ side, wrong, title }: TitleProps): JSX.Element => (
  <p class="compare-title">
    <RunChip side={side} wrong={wrong} /> {title}
  </p>
);

/** Returns focus to the player if the focused element disappears when the comparison ends. */
function RestoreFocus(): JSX.Element {
  const mark = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const player = mark.current?.closest<HTMLElement>(".player");
    return () =>
      setTimeout(() => {
        if (player?.isConnected && document.activeElement === document.body) player.focus();
      });
  }, []);
  return <span ref={mark} hidden />;
}
