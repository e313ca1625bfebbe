// The run below an answer: the one that the question is about, or the one that the model directed. It is replayed from
// its fence, and every caption is the simulator's.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Lab } from "#simulator/lab-kit/lab";
import { describeState } from "#simulator/lab-kit/story/describe-state";
import { rulesOffLine } from "#simulator/lab-kit/story/setup-changes";
import type { CitedSteps } from "#reading/ask/step-citations";
import type { LabTarget } from "#programs/wire/run";
import { type ClipPlayback, hasReached, useClipPlayback } from "../../player/clip/clip-playback";
import { guideLab } from "../../player/code/cast-lab";
import { DraftedLabel } from "../../player/drafted-label";
import { ClipView } from "../../stage/clip-view";
import { HandoverContext, useHandoverPort } from "../../stage/handover";
import { Button } from "../../ui/button";
import { useLoaded } from "../../ui/use-loaded";
import { answerClip, partitionCaption } from "./answer-clip";
import type { LabLoader } from "./director-in-worker";
import { type CaptionedRun, readFence } from "./run-fence";

export interface RunPort {
  readonly labs: LabLoader;
  /** Hands a run over to the player. */
  readonly take: (target: LabTarget) => void;
}

interface Props extends RunPort {
  readonly fence: string;
  /** Set if the model directed the run, which then plays by itself. `onScreen` is the run that was asked about. */
  readonly directed: { readonly onScreen: string | undefined } | undefined;
  readonly cited: readonly CitedSteps[];
  readonly setPlayback: (playback: ClipPlayback | undefined) => void;
}

/** Key it by its fence. */
export function AnswerRun(props: Props): JSX.Element {
  const run = useMemo(() => readFence(props.fence), []);
  const { value: lab, error } = useLoaded(async () => run && props.labs.loadLab(run.target.lab));
  if (!run || error !== undefined || lab?.kind === "study")
    return <p class="answer-note answer-clip-note">The run cannot be shown. {error}</p>;
  return lab ? <LoadedRun {...props} {...run} lab={lab} /> : <div class="answer-run" />;
}

/** A run that continues the one on screen plays from where they part. */
function startOf({ turn, scenario, lab }: LabTarget, onScreen: string | undefined): number {
  const asked = onScreen === undefined ? undefined : readFence(onScreen)?.target;
  return asked?.lab === lab && asked.scenario === scenario ? (turn?.from ?? 0) : 0;
}

function LoadedRun(props: Props & CaptionedRun & { readonly lab: Lab }): JSX.Element {
  const { target, caption, directed, cited, take, setPlayback } = props;
  const { casts } = target;
  const lab = guideLab(props.lab, casts ?? {});
  const { clip, step, changes } = useMemo(() => answerClip(lab, target, cited), [lab, JSON.stringify(cited)]);
  const start = useMemo(() => (directed ? startOf(target, directed.onScreen) : step), []);
  const [playback, status] = useClipPlayback(clip, start, step);
  useLayoutEffect(() => {
    setPlayback(playback);
    return () => setPlayback(undefined);
  }, [playback]);
  const outcome = useMemo(() => {
    const account = directed && describeState({ ...clip, cursor: clip.to }, { isAtRest: false });
    return account?.source === "generic" ? undefined : account?.headline;
  }, [clip]);
  const port = useHandoverPort((taken) => take({ ...taken, casts }));
  return (
    <figure class="answer-run">
      <figcaption>
        <span>
          <b>{caption ?? lab.title}</b> · step&nbsp;{status.state}
        </span>
        <Button variant="link" onClick={port.takeControls}>
          Take the controls
        </Button>
      </figcaption>
      <HandoverContext.Provider value={port}>
        <div class="answer-clip">
          <ClipView
            playback={playback}
            headline={rulesOffLine(clip) ?? ""}
            detail={changes.join(" ")}
            caption={(hasReached(status, clip.to) ? outcome : undefined) ?? partitionCaption(clip, status.state)}
          />
        </div>
      </HandoverContext.Provider>
      <DraftedLabel lab={target.lab} />
    </figure>
  );
}
