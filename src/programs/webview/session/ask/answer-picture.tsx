// The picture that a model has picked from the menu. Its caption is ours, because the model has not seen it.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { AnswerPicture } from "#reading/ask/pictures";
import { remarkAnchor } from "#reading/model/anchor";
import { widestScale } from "#reading/papers/references/beside";
import { itemNamed } from "#reading/papers/references/mentions";
import type { PathStep } from "#reading/path/path";
import { Icon } from "#simulator/views/icon.tsx";
import type { PaperController } from "../../pdf/paper-controller";
import { caveatOf } from "../../pdf/rules/caveat";
import { useStore } from "../../platform/store";
import type { ClipPlayback } from "../../player/clip/clip-playback";
import { HandoverContext, useHandoverPort } from "../../stage/handover";
import { PlaybackListener } from "../../stage/pair-view";
import { Button } from "../../ui/button";
import { useLoaded } from "../../ui/use-loaded";
import { useSize } from "../../ui/use-size";
import { CitedFigure, drawForPane, frameSize } from "../paper/cited/cited-figure";
import { EnlargedFigure } from "../paper/cited/enlarged-figure";
import { RulePicture } from "../rule-picture";
import type { StepProps } from "../step-props";
import type { AnswerSource } from "./answer-source";

interface Props<Kind = AnswerPicture["kind"]> extends Pick<
  StepProps<PathStep>,
  "path" | "progress" | "update" | "host"
> {
  readonly picture: AnswerPicture & { readonly kind: Kind };
  readonly source: AnswerSource;
}

export function AnswerFigure({ picture, isOwn, ...props }: Props & { readonly isOwn: boolean }): JSX.Element | null {
  const [isOpen, setOpen] = useState(isOwn);
  const { host, source } = props;
  if (picture.kind === "rule") return <RuleRun {...props} picture={picture} />;
  if (picture.kind === "figure" && isOpen)
    return source.viewer ? <PaperFigure paper={source.viewer} name={picture.name} /> : null;
  const open = (): void => {
    if (picture.kind === "figure") return setOpen(true);
    host.pane.close();
    host.reveal(remarkAnchor(picture.remark.step, picture.remark.id));
  };
  return (
    <p class="answer-note">
      See also{" "}
      <Button variant="link" class="in-sentence" onClick={open}>
        {picture.kind === "figure" ? picture.name : picture.description}
      </Button>
    </p>
  );
}

function RuleRun({ picture, source, ...props }: Props<"rule">): JSX.Element {
  const [playback, setPlayback] = useState<ClipPlayback>();
  const port = useHandoverPort(props.host.pane.touch);
  const { rules = [], vocabulary } = source.viewer?.state.stated ?? {};
  const stated = rules.find((each) => each === picture.rule);
  const rule = useMemo(() => picture.rule, []);
  return (
    <figure class="answer-run">
      <figcaption>
        <span>
          <b>{stated ? `Without “${stated.title}”` : "Without the rule"}</b>, in our simulator
        </span>
        {playback && <RunSteps playback={playback} />}
      </figcaption>
      <HandoverContext.Provider value={port}>
        <PlaybackListener.Provider value={setPlayback}>
          <RulePicture {...props} {...{ rule, vocabulary }} caveat={stated && caveatOf(stated)}>
            <Button variant="link" onClick={port.takeControls}>
              Take the controls
            </Button>
          </RulePicture>
        </PlaybackListener.Provider>
      </HandoverContext.Provider>
    </figure>
  );
}

/** Steps through the run, whose own captions tell it. One button leads all the way, so that it keeps the focus. */
function RunSteps({ playback }: { readonly playback: ClipPlayback }): JSX.Element {
  const { state, isPlaying } = useStore(playback.status);
  const [isWalking, setWalking] = useState(false);
  useLayoutEffect(() => setWalking(false), [playback]);
  const step = playback.stops.indexOf(state);
  const count = playback.stops.length - 1;
  const isMidway = isWalking && !isPlaying && step < count;
  const advance = (): void => {
    if (!isMidway) playback.jumpTo(playback.clip.from);
    playback.step(1);
    setWalking(true);
  };
  return (
    <Button variant="link" onClick={advance}>
      {isMidway ? `Next step (${step} of ${count})` : "Walk me through it"}
      <Icon name="down" />
    </Button>
  );
}

/** The height within which a figure is seen whole under a short answer, in pixels. */
const figureHeight = 290;

/** A figure never shrinks below a legible size, so the pane scrolls for a tall listing. */
function PaperFigure({ paper, name }: { readonly paper: PaperController; readonly name: string }): JSX.Element {
  const [root, { width }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const [isEnlarged, setEnlarged] = useState(false);
  const { pdf, passages } = useStore(paper.store).content ?? {};
  const target = passages && itemNamed(passages, name);
  const room = { width: width - frameSize.width, height: figureHeight };
  const { value: drawn, error } = useLoaded(
    async () => (pdf && target && width > 0 ? drawForPane(pdf, target, room) : undefined),
    String(width > 0),
  );
  const widest = drawn && Math.min(widestScale(drawn, room), room.width / drawn.width);
  const fitting = drawn && figureHeight / drawn.height;
  return (
    <div class="answer-figure" ref={root}>
      {error !== undefined && <p class="path-meta">The figure could not be drawn: {error}</p>}
      {pdf && target && drawn && widest && fitting && (
        <CitedFigure
          {...{ paper, pdf }}
          figure={{ ...drawn, target, scale: fitting < 0.8 * drawn.scaleMin ? widest : Math.min(widest, fitting) }}
          isStale={false}
          scrolls={false}
          enlarge={() => setEnlarged(true)}
        />
      )}
      {pdf && target && isEnlarged && <EnlargedFigure pdf={pdf} figure={target} onClose={() => setEnlarged(false)} />}
    </div>
  );
}
