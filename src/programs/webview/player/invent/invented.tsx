// The end of “Invent it”: the user's design beside the paper's rules, and what the checker searched.
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { formatCount, joinList } from "#base/text";
import { knownFaults, proposalsIn, type Repair, repairsIn } from "#simulator/lab-kit/invent/design";
import { type Game, isInvented, keptRemedy } from "#simulator/lab-kit/invent/game";
import type { AttackSearch } from "#simulator/lab-kit/invent/search-attack";
import type { Lab } from "#simulator/lab-kit/lab";
import { withQuotation } from "#reading/papers/references/location";
import { Icon } from "#simulator/views/icon.tsx";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { storedInvention } from "../../platform/wins";
import { Button } from "../../ui/button";
import { InText, ReadOn } from "../card";
import { CitationLink } from "../story/caption-view";
import { Searched } from "./searched";

interface InventedProps {
  readonly lab: Lab;
  readonly game: Game;
  readonly searches: readonly AttackSearch[];
  readonly presenter: Presenter;
  readonly hasColumn: boolean;
  readonly openPaper: ((location: string) => void) | undefined;
  readonly restart: () => void;
}

function RepairEntry({ repair, presenter, openPaper }: InventedProps & { readonly repair: Repair }): JSX.Element {
  const { rule, proposal, text } = repair;
  const say = (words: string): string => applyVocabulary(words, presenter);
  const { section, inPaper } = rule;
  const sentence = inPaper ? withQuotation(section, inPaper.phrase) : section;
  return (
    <li>
      <Icon name="tick" />
      <div>
        <h3>{proposal ? `Your own variant of “${say(rule.title)}”` : say(rule.title)}</h3>
        <p>{say(text)}</p>
        {proposal && <p>{say(proposal.reason)}</p>}
        <p class="invented-source">
          {inPaper && <q>…{inPaper.phrase}…</q>}{" "}
          <CitationLink place={section} open={openPaper && (() => openPaper(sentence))} />
        </p>
      </div>
    </li>
  );
}

/** The remedy for the outage, or else the limit that the design has to live with. */
function OutageEntry({ lab, game, presenter }: InventedProps): JSX.Element | null {
  const outage = lab.invention?.outage;
  if (!outage || !game.pastOutage) return null;
  const remedy = keptRemedy(lab, game);
  return (
    <li class={remedy ? "" : "is-limit"}>
      <Icon name={remedy ? "tick" : "flag"} />
      <div>
        <h3>{applyVocabulary((remedy ?? outage).title, presenter)}</h3>
        <p>{applyVocabulary(outage.lesson, presenter)}</p>
      </div>
    </li>
  );
}

/** A bounded search may miss what is known to be wrong, and must not be taken for a win then. */
function wordsOf({ lab, game, presenter }: InventedProps): readonly [title: string, summary: string] {
  const { design, attacks } = game;
  if (!isInvented(lab, game)) {
    const rules = knownFaults(lab, design).map(({ title }) => `“${applyVocabulary(title, presenter)}”`);
    return [
      "The checker found no further attack.",
      `The design still needs ${joinList(rules)}, which these searches were too small to show.`,
    ];
  }
  const twist = proposalsIn(lab, design).length > 0 ? ", with a twist" : "";
  const remedies = keptRemedy(lab, game) ? 1 : 0;
  return [
    `You have invented ${lab.invention?.name}${twist}.`,
    `${formatCount(attacks + remedies, "attack")} led you to ${formatCount(design.length + remedies, "rule")}.`,
  ];
}

export function Invented(props: InventedProps): JSX.Element {
  const { lab, game, hasColumn, restart } = props;
  const { design, beaten } = game;
  const [title, summary] = wordsOf(props);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    if (document.hasFocus() && document.activeElement === document.body)
      heading.current?.focus({ preventScroll: true });
  }, []);
  useEffect(() => {
    if (!isInvented(lab, game)) return;
    storedInvention(lab.id).set({
      design: [...design],
      beaten: [...beaten],
      remedy: game.pastOutage?.remedy,
      finishedAt: Date.now(),
    });
  }, [game]);
  return (
    <>
      <section class="invented" aria-label="Your design" tabIndex={0}>
        <h2 ref={heading} tabIndex={-1}>
          {title}
        </h2>
        <p>
          {summary} {lab.paper !== "" && `Compare them with ${lab.paper}.`}
        </p>
        <ul>
          {repairsIn(lab, design).map((repair) => (
            <RepairEntry key={repair.id} {...props} repair={repair} />
          ))}
          <OutageEntry {...props} />
        </ul>
        {!hasColumn && <Searched {...props} />}
        <Button onClick={restart}>Invent it another way</Button>
      </section>
      <InText heading="Invent it">
        <p>
          {title} {summary}
        </p>
        <div class="outcome-offers">
          <ReadOn />
        </div>
      </InText>
      {hasColumn && (
        <div class="player-column">
          <Searched {...props} />
        </div>
      )}
    </>
  );
}
