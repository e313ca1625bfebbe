// A protocol's run beside the page: a scenario or a rule's counterexample, which the reader can take over in place.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import type { Lab, ProtocolRule } from "../../../lab-kit/lab";
import type { LabTarget } from "../../../wire/run";
import { GuidedPlayer } from "../../player/guided-player";
import { Player } from "../../player/player";
import { rulesInPlay, type RulesInPlay } from "../../player/rules-in-play";
import { searchForRuleViolation } from "../../player/search/break-rule";
import { useSearch } from "../../player/search/use-search";
import { momentIndices } from "../../player/state/moments";
import type { PlayerState } from "../../player/state/player-state";
import { type Headline, headlineOf } from "../../player/story/headline";
import { storyOf } from "../../player/story/story";
import { yourTurn } from "../../player/turn/entering";
import { openStop, scenarioEnd } from "../see/stop-runs";

/** How a run and the paper beside it refer to each other. */
export interface PaperLink {
  readonly onRules: (rules: RulesInPlay) => void;
  /** Shows a location such as "§5.2", which the current caption cites. */
  readonly openPaper: (location: string) => void;
}

interface Props extends PaperLink {
  readonly lab: Lab;
  readonly target: LabTarget;
}

export function ScenarioRun(props: Props): JSX.Element {
  const told = useMemo(() => {
    const run = openStop(props.lab, props);
    const end = Math.max(scenarioEnd(run), run.cursor);
    const last = headlineOf({ ...run, cursor: end, playing: false, animation: undefined }, run.lab.presenter);
    const keySteps = [...momentIndices(run).values()].map((event) => event + 1);
    // The steps after the last key step only tidy up, unless something goes wrong in them.
    const until = Math.min(end, Math.max(...keySteps, ...storyOf(run).violations));
    return last.kind === "conclusion"
      ? { run, until: until > run.cursor ? until : end, conclusion: last }
      : { run, until: end };
  }, []);
  return <ToldRun {...props} {...told} />;
}

export function CounterexampleRun({ rule, ...props }: Props & { readonly rule: ProtocolRule }): JSX.Element {
  const search = useSearch(props.lab, "");
  const [found, setFound] = useState<PlayerState>();
  useLayoutEffect(() => {
    const state = openStop(props.lab, props);
    searchForRuleViolation({ state, setState: (change) => setFound({ ...change(state), cursor: 0 }), search }, rule);
  }, []);
  const conclusion = useMemo(
    () =>
      found?.finding?.isDeadEnd
        ? headlineOf({ ...found, cursor: found.length, playing: false }, found.lab.presenter)
        : undefined,
    [found],
  );
  if (found?.finding) return <ToldRun {...props} run={found} until={found.length} conclusion={conclusion} />;
  return (
    <p class="path-meta read-searching" role="status">
      {search.failed?.why ?? found?.notice?.text ?? "The checker is looking for the shortest run that fails…"}
    </p>
  );
}

interface ToldProps extends Props {
  readonly run: PlayerState;
  readonly until: number;
  readonly conclusion?: Headline | undefined;
}

function ToldRun({ lab, target, run, until, conclusion, onRules, openPaper }: ToldProps): JSX.Element {
  const [{ turn, start }, setTurn] = useState<{ readonly turn?: PlayerState; readonly start: LabTarget }>({
    start: target,
  });
  const onMove = (state: PlayerState): void => onRules(rulesInPlay(state));
  if (turn) return <Player {...{ lab, onMove, openPaper }} target={start} restored={turn} compact />;
  return (
    <GuidedPlayer
      {...{ run, until, conclusion, onMove, openPaper }}
      exploreLabel="Your turn"
      onExplore={(state) => setTurn({ turn: yourTurn(state), start })}
    />
  );
}
