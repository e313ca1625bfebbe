// A scene with handles. It shows the run to which their position leads, above a strip of outcomes for each handle.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { ParameterValue } from "#simulator/kernel/model";
import { type Handled, type Position, startingPosition } from "#simulator/lab-kit/handles/handle";
import { handleMarks, type HandlePanel, type HandleRow, lanesHeightOn } from "#simulator/lab-kit/handles/handle-marks";
import { allowedPosition, runAt, underOwnPlan } from "#simulator/lab-kit/handles/handled-run";
import { laneNodesOf, lanesOf } from "#simulator/lab-kit/handles/lanes";
import {
  describeOutcome,
  hasSchedule,
  outcomeOf,
  positionForSwitch,
  positionThatFlips,
} from "#simulator/lab-kit/handles/outcomes";
import { positionOfPhrase, type StartingStrip } from "#simulator/lab-kit/handles/phrase-position";
import { extentOf, type GripPlace, settingsInPicture } from "#simulator/lab-kit/handles/resting-picture";
import { type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import { rulesOffLine } from "#simulator/lab-kit/story/setup-changes";
import { hasIntroduced, type Scene, type Switch } from "#reading/model/scene";
import { placeMarks } from "#simulator/views/chart/placed-marks";
import { MarksView } from "#simulator/views/draw/marks-view.tsx";
import { ChartSlider } from "../chart/chart-overlays";
import { useStore } from "../platform/store";
import { RuleCode } from "../player/rule-code";
import { Button } from "../ui/button";
import { useNarration } from "../ui/narrate";
import { Transport, type TransportProps } from "../ui/transport";
import { useSize } from "../ui/use-size";
import { linkToClip } from "./clip-link";
import { Caption, Frame } from "./frame";
import { HandlePicture } from "./handle-picture";
import { placings, switchesOff } from "./handle-state";
import type { SceneProps } from "./run-scene";
import { handleTitle } from "./scene-words";
import type { Pacing, StageProps } from "./showing";
import { noText } from "./use-pacing";
import { useStrips } from "./use-strips";
import { linkToTakeover } from "./clip-handover";
import { useHandover } from "./handover";

interface HandleProps extends SceneProps, Partial<Pick<StageProps, "restore" | "failed" | "startOff">> {
  readonly handled: Handled;
  readonly scene: Scene;
  /** The switch that the reader has flipped. */
  readonly rule?: Switch | undefined;
}

/**
 * Returns the position that the current phrase asks for. There is none once the passage has been read, so the handles
 * rest on the headline's case, and not on the last aside.
 */
function useTextPosition(
  handled: Handled,
  { phrases = [] }: Scene,
  text: Pacing,
  stripOf: StartingStrip,
): Position | undefined {
  const place = useStore(text.place);
  useMemo(() => place.isChosen && placings.delete(handled), [place]);
  const isPlaced = placings.has(handled);
  const index = isPlaced ? -1 : place.phrase;
  useLayoutEffect(() => void (isPlaced && text.pause()), [isPlaced, place]);
  useLayoutEffect(() => text.light(index), [index]);
  const phrase = phrases[index];
  return phrase && positionOfPhrase(handled, phrase.step, stripOf);
}

export function HandleScene(props: HandleProps): JSX.Element {
  const { handled, scene, scenes, showing, restore, failed, startOff } = props;
  const { lab, tracks } = handled;
  const start = startingPosition(handled);
  const text = showing.pacing ?? noText;
  const isAdvancing = useStore(text.isAdvancing);
  const [dragged, setDragged] = useState<Position>();
  const startingStrips = useStrips(
    handled,
    scene.phrases ? tracks.map((_, handle) => ({ position: start, handle, flipped: undefined })) : [],
  );
  const told = useTextPosition(handled, scene, text, (handle) =>
    startingStrips.stripOf({ position: start, handle, flipped: undefined }),
  );
  const rule = lab.rules.find(({ id }) => id === props.rule?.id);
  // The handles stay where a switch has put them, so that flipping it back compares like with like.
  useMemo(() => {
    if (rule && !rule.isMetBy && showing.plays)
      placings.set(handled, positionForSwitch(handled, rule.id, placings.get(handled)));
  }, []);
  const position = told ?? placings.get(handled) ?? start;
  const moveTo = (next: Position): void => {
    placings.set(handled, allowedPosition(handled, next));
    setDragged(next);
  };
  const move = (handle: number, value: ParameterValue): void => moveTo(position.with(handle, value));
  const isAside = told !== undefined && told.join() !== start.join();
  useLayoutEffect(() => text.reportEnd(!isAside), [isAside]);

  // A rule that is a condition on the handles is not switched off: its switch moves them instead.
  const [opposite] = useState(() => rule && positionThatFlips(handled, position, rule));
  const flipped = opposite ? undefined : rule;
  useLayoutEffect(() => {
    if (!opposite) return;
    moveTo(opposite);
    restore?.();
  }, []);
  // Reporting these marks every switch in the page, and few moves change them.
  const off = switchesOff(lab, scene, position);
  useLayoutEffect(() => startOff?.(scene, off), [off.map((each) => scene.switches.indexOf(each)).join()]);

  const played = useMemo(() => runAt(handled, position, flipped?.id), [position.join()]);
  const caption = useMemo(() => describeOutcome(played), [played]);
  const outcome = useMemo(() => outcomeOf(played), [played]);
  const startingOutcome = useMemo(() => outcomeOf(runAt(handled, start)), [handled]);
  const isBad = outcome.tone === "bad";
  const clip = (): Clip => clipOf(underOwnPlan(played), 0, played.to);
  useHandover({ lab: lab.id, target: () => linkToTakeover({ clip: clip(), state: played.to }) });
  const hadRule = flipped !== undefined && !handled.setup.off.includes(flipped.id);
  // A slider speaks for itself, but a switch or a link does not. A switch that moves the handles reopens the scene.
  const opening = useMemo(() => ((flipped || showing.isRequested) && !opposite ? caption : ""), []);
  useNarration(told ? (text.place.state.isChosen ? caption : "") : dragged ? "" : opening);
  useEffect(() => {
    if (!props.rule || !hadRule || !isBad) return;
    if (props.rule.cause) showing.explain?.(props.rule.cause);
    const seen = { sentence: props.rule.sentence, harm: caption, run: linkToClip(clip()) };
    failed?.({ lab: lab.id, id: props.rule.id, seen });
  }, [isBad]);

  // Two strips for each of several handles are too many to read.
  const isCompared = flipped !== undefined && tracks.length === 1;
  const variants = isCompared ? [flipped.id, undefined] : [flipped?.id];
  const { stripOf, failure } = useStrips(
    handled,
    variants.flatMap((variant) => tracks.map((_, handle) => ({ position, handle, flipped: variant }))),
  );
  const inPicture = useMemo(() => settingsInPicture(played), []);
  const [grips, placed] = useState<readonly GripPlace[]>([]);
  const isScheduled = useMemo(() => hasSchedule(handled), [handled]);
  const rows = tracks.map((track, handle): HandleRow => ({
    track,
    value: position[handle] ?? track.start,
    strip: stripOf({ position, handle, flipped: flipped?.id }),
    former: isCompared ? { strip: stripOf({ position, handle, flipped: undefined }), hadRule } : undefined,
    isInPicture: track.kind === "setting" && inPicture.has(track.setting.id),
    extent: extentOf(track, grips),
  }));

  const [showsCode, setShowsCode] = useState(false);
  const isKnown = (id: string): boolean => scenes.length === 0 || hasIntroduced(scenes, scene, lab.id, id);
  const headline = flipped ? `The same runs, ${hadRule ? "without" : "with"} the rule` : scene.headline;
  const play: TransportProps["play"] = isAdvancing
    ? { action: "pause", press: text.pause }
    : showing.pacing && scene.phrases && { action: "replay", press: text.play };
  return (
    <Frame
      kind="handles"
      headline={headline}
      {...(!flipped && handleTitle(scene, startingOutcome, outcome, lab.presenter))}
      detail={flipped ? undefined : rulesOffLine(played, isKnown)}
      isLive={showing.isRequested}
    >
      {flipped && showsCode ? <RuleCode rule={flipped} /> : <HandlePicture {...{ played, rows, move, placed }} />}
      <Strips {...{ handled, played, rows, caption, move }} />
      <div class={isBad ? "is-failure" : undefined}>
        <Caption>{failure ?? caption}</Caption>
      </div>
      <Transport play={play}>
        <span class="handle-scope">
          {isScheduled && dragged && "One run at each position; other schedules may differ"}
        </span>
        {flipped?.source && (
          <Button variant="link" aria-expanded={showsCode} onClick={() => setShowsCode(!showsCode)}>
            {showsCode ? "Hide code" : "In code"}
          </Button>
        )}
        {flipped && restore && (
          <Button variant="link" onClick={restore}>
            {hadRule ? "Put the rule back" : "Switch it off again"}
          </Button>
        )}
      </Transport>
    </Frame>
  );
}

interface StripsProps extends Omit<HandlePanel, "lanes"> {
  readonly handled: Handled;
  readonly move: (handle: number, value: ParameterValue) => void;
}

function Strips({ handled, played, rows, caption, move }: StripsProps): JSX.Element {
  const [ref, { width }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const stageHeight = useMemo(() => ref.current?.parentElement?.clientHeight ?? 0, [width, innerHeight]);
  const event = handled.tracks.find((track) => track.kind === "event");
  const nodes = useMemo(() => (event && !event.handle.hidesLanes ? laneNodesOf(handled, event) : []), [handled]);
  const lanesHeight = nodes.length > 1 ? lanesHeightOn(stageHeight, nodes.length) : 0;
  const lanes = useMemo(
    () => (event && lanesHeight > 0 ? lanesOf(played, event, nodes) : undefined),
    [played, lanesHeight],
  );
  const { marks, height } = handleMarks({ played, rows, lanes, caption }, width, lanesHeight);
  const sliders = placeMarks(marks).filter((mark) => mark.kind === "slider");
  return (
    <div class="handle-strips" ref={ref} aria-busy={rows.some(({ strip }) => !strip)} style={{ height: `${height}px` }}>
      {width > 0 && <MarksView {...{ marks }} size={{ width, height }} label="The outcome at each position" />}
      {width > 0 &&
        sliders.map((mark) => (
          <ChartSlider
            key={mark.parameter}
            mark={mark}
            value={mark.value}
            change={({ value }) => move(Number(mark.parameter), value)}
          />
        ))}
    </div>
  );
}
