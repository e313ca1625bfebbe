// A crossed-out rule: one picture at full size, and below it a line for the run with the rule and one for that without.
import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import type { Pair } from "#simulator/lab-kit/story/pair";
import { RuleCode } from "../player/rule-code";
import { Button } from "../ui/button";
import { type ClipPlayback, hasReached, useClipPlayback } from "../player/clip/clip-playback";
import { ClipControls } from "../player/clip/clip-controls";
import { ClipPicture } from "../player/clip/clip-picture";
import { Caption, Frame } from "./frame";
import { useClipHandover } from "./clip-handover";
import { sideTitle } from "./scene-words";
import { useCaption } from "./use-caption";

const sideNames = ["kept", "broken"] as const;
type SideName = (typeof sideNames)[number];
const titles: Readonly<Record<SideName, string>> = { kept: "With the rule", broken: "Without it" };

/** Receives the playback of the side that is shown. */
export const PlaybackListener = createContext<((playback: ClipPlayback) => void) | undefined>(undefined);

interface PairProps {
  readonly pair: Pair;
  /** The side that the reader has just switched to. Defaults to the one without the rule. */
  readonly first?: SideName;
  /** Whether it is the run that the reader was looking at. */
  readonly isSameRun?: boolean;
  /** Otherwise it opens at its outcome. */
  readonly plays?: boolean;
  /** Shows the harm's cause elsewhere, so that only a screen reader needs the caption. */
  readonly explain?: ((cause: string) => void) | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

export function PairView(props: PairProps): JSX.Element {
  const { pair, first = "broken", isSameRun = true, plays = true, explain, children } = props;
  const [chosen, choose] = useState<SideName>();
  const [showsCode, setShowsCode] = useState(false);
  const name = chosen ?? first;
  const side = pair[name];
  // The first side plays. After that, choosing a side swaps the two outcomes at once, so that they can be compared.
  const [playback, status] = useClipPlayback(side, chosen || !plays ? side.to : side.from, side.to);
  const listener = useContext(PlaybackListener);
  useEffect(() => listener?.(playback), [playback]);
  const isOver = hasReached(status, side.to);
  const stepCaption = useCaption(playback);
  const hasFailed = isOver && name === "broken";
  useClipHandover(side, status.state, hasFailed);
  useEffect(() => void (isOver && explain?.(pair.harm.cause)), [isOver]);
  const isFailing = name === "broken" && hasReached(status, pair.failsAt);
  const headline = isFailing ? pair.harm.headline : sideTitle(name === "kept", isSameRun || chosen !== undefined);
  return (
    <Frame kind="pair" headline={headline} tone={isFailing ? "failure" : undefined} isLive>
      <ClipPicture playback={playback} />
      <div class={explain && "visually-hidden"} aria-live={hasFailed ? "polite" : "off"}>
        <Caption>{(hasFailed && pair.harm.cause) || stepCaption}</Caption>
      </div>
      <div class="stage-sides">
        {sideNames.map((each) => (
          <button key={each} type="button" class={each} aria-pressed={each === name} onClick={() => choose(each)}>
            <b>{titles[each]}</b> <span>{pair[each].line}</span>
          </button>
        ))}
      </div>
      {showsCode && <RuleCode rule={pair.rule} />}
      <ClipControls playback={playback} marked={[Math.max(side.decidedAt, side.from), side.to]}>
        {pair.rule.source && (
          <Button variant="link" aria-expanded={showsCode} onClick={() => setShowsCode(!showsCode)}>
            {showsCode ? "Hide code" : "In code"}
          </Button>
        )}
        {children}
      </ClipControls>
    </Frame>
  );
}
