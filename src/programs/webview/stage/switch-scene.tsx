// A crossed-out sentence on the stage. It replays one of the guide's runs, or else one that the checker finds.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { withFullStop } from "#base/text";
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";
import { startsOff } from "#simulator/lab-kit/scenes/guide-runs";
import { type Pair, pairOf } from "#simulator/lab-kit/story/pair";
import { type Clip, clipOf } from "#simulator/lab-kit/story/clip";
import type { PlacedSwitch, Scene } from "#reading/model/scene";
import { formatPhrase } from "#simulator/views/presenter";
import { searchForRuleViolation } from "../player/search/break-rule";
import { useSearch } from "../player/search/use-search";
import { openFirstView } from "../player/state/opening";
import { pause } from "../player/state/playback";
import { type PlayerState, recordingOf, storyIn } from "../player/state/player-state";
import { headlineOf } from "../player/story/headline";
import { leadIn } from "../player/story/playback";
import { Button } from "../ui/button";
import { useNarration } from "../ui/narrate";
import { Frame } from "./frame";
import { continuesScene, failureInScene, guidePair, type LoneFailure } from "./guide-pair";
import { PairView } from "./pair-view";
import type { StageProps } from "./showing";
import { linkToClip } from "./clip-link";
import { hasReached, useClipPlayback } from "../player/clip/clip-playback";
import { ClipView } from "./clip-view";

interface SwitchProps extends Pick<StageProps, "scenes" | "showing">, Partial<Pick<StageProps, "failed" | "restore">> {
  /** Plays the side without the rule first, even if the guide's own switch turns the rule on. */
  readonly startsWithout?: boolean;
  /** The scene that the switch's picture replaces. Only its run is called “the same”. */
  readonly replaced: Scene | undefined;
  /** Further buttons. */
  readonly children?: ComponentChildren;
  readonly lab: Lab;
  readonly placed: PlacedSwitch;
}

export function SwitchScene(props: SwitchProps): JSX.Element {
  const { lab, scenes, placed } = props;
  const pair = useMemo(() => guidePair(lab, scenes, placed), []);
  const failure = useMemo(() => (pair ? undefined : failureInScene(lab, placed)), []);
  const rule = lab.rules.find(({ id }) => id === placed.rule.id);
  if (pair) return <SeenPair {...props} pair={pair} />;
  if (failure) return <LoneRun {...props} {...failure} />;
  return rule ? (
    <Searched {...props} rule={rule} />
  ) : (
    <Frame kind="waiting" headline={`${lab.title} has no rule “${placed.rule.id}”.`} isLive />
  );
}

/** Reports a failure for the brief, and returns the button that puts the rule back. */
function useFailure(
  { lab, placed: { scene, rule }, failed, restore, children, startsWithout }: SwitchProps,
  clip: Clip,
  harm: string,
): JSX.Element {
  useEffect(
    () => failed?.({ lab: lab.id, id: rule.id, seen: { sentence: rule.sentence, harm, run: linkToClip(clip) } }),
    [],
  );
  return (
    <>
      {children}
      {restore && (
        <Button variant="link" onClick={restore}>
          {!startsWithout && startsOff(lab, scene, rule) ? "Switch it off again" : "Put the rule back"}
        </Button>
      )}
    </>
  );
}

function SeenPair({ pair, ...props }: SwitchProps & { readonly pair: Pair }): JSX.Element {
  const { lab, placed, showing, replaced } = props;
  const isSameRun = useMemo(() => continuesScene(lab, replaced, pair), []);
  useNarration(`With the rule: ${withFullStop(pair.kept.line)} Without it: ${withFullStop(pair.broken.line)}`);
  const turnsOn = !props.startsWithout && startsOff(lab, placed.scene, placed.rule);
  return (
    <PairView
      {...{ pair, isSameRun }}
      plays={showing.plays}
      explain={showing.explain}
      first={turnsOn ? "kept" : "broken"}
    >
      {useFailure(props, pair.broken, pair.harm.headline)}
    </PairView>
  );
}

/** The checker starts from the settings of the switch's scene. */
function Searched({ rule, ...props }: SwitchProps & { readonly rule: ProtocolRule }): JSX.Element {
  const { lab, placed } = props;
  const search = useSearch(lab, "");
  const [found, setFound] = useState<PlayerState>();
  useLayoutEffect(() => {
    const { cue } = placed.scene;
    const scenario = cue.kind === "run" && cue.target.lab === lab.id ? cue.target.scenario : undefined;
    const state = openFirstView(lab, { lab: lab.id, scenario });
    searchForRuleViolation({ state, setState: (change) => setFound(change(state)), search }, rule);
  }, []);
  const finding = found && storyIn(found)?.found;
  const pair = useMemo(
    () => found && finding && pairOf({ ...found, run: recordingOf(found), to: found.length }, rule),
    [found],
  );
  if (pair) return <SeenPair {...props} pair={pair} />;
  if (found && finding) return <FoundRun {...props} found={found} isStuck={finding.isDeadEnd} />;
  const problem = search.failed?.why ?? found?.notice?.text;
  return <Frame kind="waiting" headline={problem ?? "Searching for the shortest run that fails…"} isLive />;
}

/** Plays a counterexample alone, if the same steps with the rule on make no useful comparison. */
function FoundRun({ found, isStuck, ...props }: SwitchProps & { found: PlayerState; isStuck: boolean }): JSX.Element {
  const { lab, scenario, setup, length } = found;
  const failure = useMemo(() => {
    const end = headlineOf({ ...pause(found), cursor: length, animation: undefined }, lab.presenter);
    const played = { lab, scenario, setup, run: recordingOf(found) };
    const clip = clipOf(played, leadIn(found), length, { harm: { at: length, isStuck } });
    return { clip, harm: formatPhrase(end.phrase, lab.presenter) };
  }, []);
  return <LoneRun {...props} {...failure} />;
}

function LoneRun({ clip, harm, ...props }: SwitchProps & LoneFailure): JSX.Element {
  const [playback, status] = useClipPlayback(clip);
  const isOver = hasReached(status, clip.to);
  return (
    <ClipView
      playback={playback}
      headline={isOver ? harm : "A run without the rule"}
      tone={isOver ? "failure" : undefined}
      isLive
    >
      {useFailure(props, clip, harm)}
    </ClipView>
  );
}
