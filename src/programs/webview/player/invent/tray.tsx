// The tray of “Invent it”, which says whose move it is and offers the user theirs.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { formatCount } from "#base/text";
import { type Repair, repairsIn } from "#simulator/lab-kit/invent/design";
import {
  challenge,
  designOf,
  endOutage,
  type Game,
  type OutageRound,
  type Round,
  tryRemedy,
  tryRepair,
} from "#simulator/lab-kit/invent/game";
import type { StagedAttack } from "#simulator/lab-kit/invent/showing";
import type { Lab } from "#simulator/lab-kit/lab";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { useNarration } from "../../ui/narrate";
import { SearchControl } from "../search/search-control";
import type { SearchController } from "../search/use-search";
import { Action, attackSearchId, Banner, DesignList } from "./banners";
import { Hand } from "./hand";
import { useTrayFocus } from "./use-tray-focus";

export interface TrayProps {
  readonly lab: Lab;
  readonly game: Game;
  readonly setGame: (game: Game) => void;
  readonly showing: StagedAttack;
  readonly presenter: Presenter;
  readonly search: SearchController;
  /** Starts the checker's search again. */
  readonly attack: () => void;
  /** Whether the tray takes the focus when it appears. */
  readonly takesFocus: boolean;
  readonly hasEnded: boolean;
  readonly skip: () => void;
}

type RoundProps = TrayProps & { readonly round: Round };

const quoted = ({ title }: Pick<Repair, "title">, presenter: Presenter): string =>
  `“${applyVocabulary(title, presenter)}”`;

const designIn = ({ lab, game, presenter }: TrayProps, design = game.design): JSX.Element => (
  <DesignList repairs={repairsIn(lab, design)} presenter={presenter} />
);

function Naive({ lab, game, setGame, presenter }: TrayProps): JSX.Element {
  const action = <Action label="Attack my design" press={() => setGame(challenge(lab, game))} />;
  const title = "Forget the paper. Start with a simple design.";
  const design = applyVocabulary(lab.invention?.naive ?? "", presenter);
  useNarration(`${title} ${design}`);
  return (
    <Banner {...{ title, action }}>
      <p>{design}</p>
    </Banner>
  );
}

function Searching(props: TrayProps): JSX.Element {
  const { search, attack } = props;
  const action = (
    <SearchControl id={attackSearchId} search={search}>
      <Action label="Attack my design" press={attack} />
    </SearchControl>
  );
  const title = search.running ? "The checker is searching for an attack…" : "The checker has stopped.";
  return <Banner {...{ title, action }}>{designIn(props)}</Banner>;
}

function Playing(props: RoundProps): JSX.Element {
  const { game, round, presenter, skip } = props;
  const { trial, attack, flaw, states } = round;
  const action = <Action label="Skip to the end" press={skip} isMain={false} />;
  if (trial)
    return (
      <Banner title={`The same attack, against ${quoted(trial.repair, presenter)}…`} action={action}>
        <p>{applyVocabulary(trial.repair.text, presenter)}</p>
      </Banner>
    );
  const source = attack.isStored ? "This is a known attack." : `It searched ${formatCount(states, "state")}.`;
  const title = game.attacks === 1 ? "The checker has found an attack." : "The checker has another way in.";
  return (
    <Banner {...{ title, action }} design={designIn(props)}>
      <p>
        {source} {applyVocabulary(flaw.premise ?? "", presenter)} Watch for the step that should not be allowed.
      </p>
    </Banner>
  );
}

function Kept(props: RoundProps & { readonly repair: Repair }): JSX.Element {
  const { lab, game, setGame, showing, presenter, repair } = props;
  const name = quoted(repair, presenter);
  const title = showing.harm ? `${name} is not enough by itself.` : `${name} stops that attack. Is there another?`;
  const action = <Action label="Attack it again" press={() => setGame(challenge(lab, game))} />;
  return (
    <Banner {...{ title, action }} design={designIn(props, designOf(lab, game))}>
      <p>{applyVocabulary(showing.harm ? repair.text : repair.effect, presenter)}</p>
    </Banner>
  );
}

/** Once the run has ended, it explains why a repair has failed, if one has, and then offers the repairs. */
function RoundTray(props: RoundProps): JSX.Element {
  const { lab, game, setGame, round, presenter, hasEnded } = props;
  const { trial, defeated, flaw } = round;
  const [explained, setExplained] = useState<Round>();
  if (!hasEnded) return <Playing {...props} />;
  if (trial?.isKept) return <Kept {...props} repair={trial.repair} />;
  const failed = trial?.repair ?? defeated;
  if (!failed || explained === round) {
    const choose = (repair: Repair): void => setGame(tryRepair(lab, game, repair));
    return <Hand {...{ presenter, choose }} question={flaw.question} cards={flaw.repairs} beaten={game.beaten} />;
  }
  const name = quoted(failed, presenter);
  const reason = failed.proposal?.verdict === "breaks" ? failed.proposal.reason : "The same steps still do harm.";
  return (
    <Banner
      title={trial ? `${name} does not stop it.` : `That gets past ${name}.`}
      action={<Action label="Choose another repair" press={() => setExplained(round)} />}
    >
      <p>{applyVocabulary(reason, presenter)}</p>
    </Banner>
  );
}

/** The last round. It offers the remedies until one helps or none is left, and then leads to the last search. */
function OutageTray(props: TrayProps & { readonly round: OutageRound }): JSX.Element {
  const { lab, game, setGame, round, presenter, hasEnded, skip } = props;
  const { outage, trial, failed } = round;
  const [explained, setExplained] = useState<OutageRound>();
  const banner = (title: string, text: string, action: JSX.Element): JSX.Element => (
    <Banner title={applyVocabulary(title, presenter)} action={action}>
      <p>{applyVocabulary(text, presenter)}</p>
    </Banner>
  );
  const name = trial && quoted(trial.remedy, presenter);
  if (!hasEnded) {
    const title = trial ? `The same attack, against ${name}…` : "Now an attack on availability.";
    return banner(
      title,
      trial?.remedy.text ?? outage.premise,
      <Action label="Skip to the end" press={skip} isMain={false} />,
    );
  }
  const finish = <Action label="Check my design" press={() => setGame(endOutage(game))} />;
  if (trial?.isKept) return banner(`${name} gets through.`, trial.remedy.reason, finish);
  if (failed.length === outage.remedies.length) return banner(outage.title, outage.lesson, finish);
  if (trial && explained !== round)
    return banner(
      `${name} does not help.`,
      trial.remedy.reason,
      <Action label="Choose another repair" press={() => setExplained(round)} />,
    );
  return (
    <Hand
      question={outage.title}
      cards={outage.remedies}
      beaten={failed}
      presenter={presenter}
      choose={(remedy) => setGame(tryRemedy(lab, game, remedy))}
    />
  );
}

export function InventTray(props: TrayProps): JSX.Element {
  const { phase } = props.game;
  const tray = useTrayFocus(props.takesFocus);
  return (
    <section class="tray invent-tray" aria-label="Your move" aria-live="polite" ref={tray}>
      {phase.kind === "naive" && <Naive {...props} />}
      {phase.kind === "searching" && <Searching {...props} />}
      {phase.kind === "round" && <RoundTray {...props} round={phase} />}
      {phase.kind === "outage" && <OutageTray {...props} round={phase} />}
    </section>
  );
}
