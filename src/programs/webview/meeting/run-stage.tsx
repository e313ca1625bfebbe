// A run on the shared screen. It has no title, and stands still at its set-up until the leader reveals the rest.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { type CueRun, playCue } from "#simulator/lab-kit/story/cue-run";
import { type Clip, clipOf, setUpOf } from "#simulator/lab-kit/story/clip";
import {
  type Casts,
  type PlacedSwitch,
  type QuestionRun,
  runOfScene,
  sceneOfRun,
  withSettingsOf,
} from "#reading/model/scene";
import type { CitedSteps } from "#reading/ask/step-citations";
import { useGuideLab } from "../player/guide-lab";
import { citedClip } from "../session/ask/answer-clip";
import { ChartScene } from "../stage/chart-scene";
import { useClipPlayback } from "../player/clip/clip-playback";
import { ClipView } from "../stage/clip-view";
import type { Takeover } from "../player/clip/clip-picture";
import { beginTakeover } from "../player/clip/takeover";
import { TrialPlayer } from "../player/trial-player";
import { Frame } from "../stage/frame";
import { SwitchScene } from "../stage/switch-scene";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";
import { useSize } from "../ui/use-size";

/** Moves a run by one beat. Each is absent at its end of the run. */
export type Stepper = Readonly<Record<"forward" | "back", (() => void) | undefined>>;

interface RunProps {
  readonly run: QuestionRun;
  readonly isRevealed: boolean;
  /** The steps to play, in place of the whole run. */
  readonly cited?: CitedSteps | undefined;
  /** Set for an answer's run, which stops where it does below the answer. */
  readonly answerSteps?: readonly CitedSteps[] | undefined;
  /** Set if the leader steps through the run, which then does not play by itself. */
  readonly setStepper?: ((stepper: Stepper | undefined) => void) | undefined;
}

/** The picture is laid out for a frame of this size, and magnified to fill a larger one. */
const frameSize = { width: 560, height: 370 };

type StageProps = RunProps & { readonly casts: Casts; readonly note: ComponentChildren };

function Magnified({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const [frame, { width, height }] = useSize<HTMLDivElement>(frameSize);
  const magnified = Math.max(1, Math.min(width / frameSize.width, height / frameSize.height));
  return (
    <div class="meeting-run" ref={frame} style={{ "--magnified": magnified }}>
      {children}
    </div>
  );
}

export function RunStage({ casts, note, ...props }: StageProps): JSX.Element {
  const { run, isRevealed } = props;
  const { target } = run;
  const { lab, error } = useGuideLab(target.lab, casts);
  const showing = { id: 0, scene: sceneOfRun(run), plays: true, isAsking: !isRevealed };
  return (
    <Magnified>
      <Alert kind="problem" text={error} />
      {lab?.kind === "study" ? (
        <ChartScene key={isRevealed} study={lab} target={target} scenes={[]} showing={showing} />
      ) : (
        lab && <CuedRun lab={lab} {...props} />
      )}
      {note && <p role="note">{note}</p>}
    </Magnified>
  );
}

/** Shows a remark's picture without one of its rules. */
export function SwitchStage({
  casts,
  note,
  ...placed
}: PlacedSwitch & Pick<StageProps, "casts" | "note">): JSX.Element {
  const { scene, rule } = placed;
  const { lab, error } = useGuideLab(rule.lab, casts);
  const chart = rule.settings === undefined ? undefined : runOfScene(withSettingsOf(scene, rule));
  if (chart) return <RunStage run={chart} casts={casts} note={note} isRevealed />;
  const showing = { id: 0, scene, plays: true, isAsking: false };
  return (
    <Magnified>
      <Alert kind="problem" text={error} />
      {lab && lab.kind !== "study" && (
        <SwitchScene {...{ lab, placed, showing }} scenes={[scene]} replaced={scene} startsWithout />
      )}
      {note && <p role="note">{note}</p>}
    </Magnified>
  );
}

/** Plays a run that has no cue, such as the one behind a verdict. */
export function PlayedStage({ clip }: { readonly clip: Clip }): JSX.Element {
  const played = useMemo(() => ({ ...clip, problems: [] }), [clip]);
  return (
    <Magnified>
      <Run played={played} from={clip.from} isRevealed />
    </Magnified>
  );
}

function CuedRun({ lab, run: { target, ...options }, ...props }: RunProps & { readonly lab: Lab }): JSX.Element {
  const { run, ...place } = target;
  const saved: SavedRun = { ...run, ...place };
  const played = useMemo(() => playCue(lab, saved, options), [lab]);
  return <Run {...props} played={played} hidden={options.hide} turnFrom={saved.turn?.from} />;
}

interface PlayedProps extends Omit<RunProps, "run"> {
  readonly played: CueRun;
  readonly from?: number;
  /** The state from which the run has a reader's or a model's moves. */
  readonly turnFrom?: number | undefined;
  readonly hidden?: readonly string[] | undefined;
}

/** Moves the focus after the next render, which removes the button that has it. */
const focusNext = (selector: string): void =>
  void requestAnimationFrame(() =>
    document.querySelector<HTMLElement>(`.meeting-run ${selector}`)?.focus({ preventScroll: true }),
  );

function Run(props: PlayedProps): JSX.Element {
  const { played, from = 0, turnFrom = 0, isRevealed, hidden = [], cited, answerSteps, setStepper } = props;
  const setUp = useMemo(() => played.waitsAt ?? setUpOf(played, played.to), [played]);
  const isStepped = setStepper !== undefined;
  const opensAt = played.waitsAt ?? played.from ?? 0;
  const restsAt = isStepped ? (opensAt < played.to ? opensAt : 0) : Math.min(cited?.last ?? played.to, played.to);
  const showsAll = isRevealed || isStepped;
  const clip = useMemo(() => {
    if (!showsAll) return clipOf(played, 0, setUp, { hidden });
    return answerSteps
      ? citedClip(played, [opensAt, turnFrom], answerSteps, { restsAt })
      : clipOf(played, 0, played.to, { restsAt });
  }, [played, isRevealed, cited]);
  const [wasRevealed] = useState(isRevealed);
  const [wasStepped] = useState(isStepped);
  // A run that waited at its end has nothing left to play, so it starts again.
  const startsOver = isRevealed && (wasRevealed || setUp >= played.to);
  const [playback, status] = useClipPlayback(
    clip,
    cited ? cited.first - 1 : isStepped || wasStepped ? restsAt : startsOver ? from : setUp,
    showsAll ? restsAt : setUp,
  );
  const [turn, setTurn] = useState<Takeover>();
  useLayoutEffect(() => setTurn(undefined), [clip]);
  const canGoOn = !turn && status.state < clip.to;
  const canGoBack = !turn && status.state > Math.max(restsAt, clip.from);
  useLayoutEffect(() => {
    setStepper?.({
      forward: canGoOn ? () => playback.step(1) : undefined,
      back: canGoBack ? () => playback.step(-1) : undefined,
    });
    return () => setStepper?.(undefined);
  }, [playback, canGoOn, canGoBack]);
  const takeControls = (): void => {
    setTurn({ clip, state: status.state });
    playback.jumpTo(clip.to);
    focusNext(".player");
  };
  const stopTrying = (): void => {
    setTurn(undefined);
    focusNext(".take-controls");
  };
  const caption = played.problems[0] ?? (clip.to === 0 ? "Before the run starts" : undefined);
  return turn ? (
    <Frame kind="turn" headline="">
      <TrialPlayer open={() => beginTakeover(turn)}>
        <Button variant="link" onClick={stopTrying}>
          Stop trying
        </Button>
      </TrialPlayer>
    </Frame>
  ) : (
    <ClipView {...{ playback, caption }} headline="">
      <Button class="take-controls" onClick={takeControls}>
        Take the controls
      </Button>
    </ClipView>
  );
}
