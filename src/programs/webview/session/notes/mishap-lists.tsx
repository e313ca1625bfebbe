// The notebook's lists of the rules that the reader invented or crossed out, and of their wrong guesses, with replays.
import type { ComponentChildren, JSX } from "preact";
import { withFullStop } from "#base/text";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { Pane } from "../../pane/pane";
import type { CrossedOutRule } from "../rule-picture";
import { Button } from "../../ui/button";
import type { CrossedOut, Mishaps } from "./mishaps";
import { useUniqueId } from "../../ui/use-unique-id";

export const mishapTitles = {
  invented: "What I invented",
  crossedOut: "What I broke",
  wrongGuesses: "Where I guessed wrong",
} as const;
export const byHand = "I did it by hand.";

interface Props extends Mishaps {
  readonly pane: Pane;
  readonly play: (rule: CrossedOutRule) => void;
  readonly openStep: (id: string) => void;
}

export function MishapLists({ invented, crossedOut, wrongGuesses, pane, play, openStep }: Props): JSX.Element {
  return (
    <>
      {invented.length > 0 && (
        <section>
          <h2>{mishapTitles.invented}</h2>
          <ul>
            {invented.map(({ key, lab, rule, text, detail }) => (
              <Entry
                key={key}
                place={rule?.section ?? ""}
                quotation={<>{text}</>}
                action="See why"
                act={rule && (() => play({ lab, id: rule.id }))}
              >
                {detail}
              </Entry>
            ))}
          </ul>
        </section>
      )}
      {crossedOut.length > 0 && (
        <section>
          <h2>{mishapTitles.crossedOut}</h2>
          <ul>
            {crossedOut.map((each) => (
              <CrossedOutEntry key={each.key} entry={each} {...{ pane, play }} />
            ))}
          </ul>
        </section>
      )}
      {wrongGuesses.length > 0 && (
        <section>
          <h2>{mishapTitles.wrongGuesses}</h2>
          <ul>
            {wrongGuesses.map(({ key, place, asked, said, run, proposal, isPrivate = false }) => (
              <Entry
                key={key}
                place={place}
                isPrivate={isPrivate}
                quotation={<q>{asked}</q>}
                action="See why"
                act={() => (proposal === undefined || !run ? openStep(key) : pane.openLink({ lab: run.lab }, proposal))}
              >
                {said}
              </Entry>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function CrossedOutEntry({
  entry,
  pane,
  play,
}: Pick<Props, "pane" | "play"> & { readonly entry: CrossedOut }): JSX.Element {
  const { lab, rule, statement, isPrivate, ownRun, failure } = entry;
  // The reader's run is watched from its start, and must not resume as a turn.
  const replay = (): void =>
    ownRun
      ? pane.openLink({ ...ownRun, step: 0, turn: undefined, play: true })
      : play({ lab: lab.id, id: rule.id, seen: failure });
  return (
    <Entry place={rule.section} isPrivate={isPrivate} quotation={<del>{statement}</del>} action="Replay" act={replay}>
      {failure && withFullStop(failure.harm)} {ownRun && <b>{byHand}</b>}
    </Entry>
  );
}

interface EntryProps {
  readonly place: string;
  readonly isPrivate?: boolean;
  readonly quotation: JSX.Element;
  readonly action: string;
  readonly act: (() => void) | undefined;
  readonly children: ComponentChildren;
}

/** A place that is longer than this goes above the quotation, instead of beside it. */
const PLACE_LENGTH_MAX = 6;

function Entry({ place, isPrivate = false, quotation, action, act, children }: EntryProps): JSX.Element {
  const id = useUniqueId();
  return (
    <li class="brief-mishap" {...shadingIf(isPrivate)}>
      {place && <p class={place.length > PLACE_LENGTH_MAX ? "path-meta" : "path-meta short"}>{place}</p>}
      <p id={id}>{quotation}</p>
      <p class="path-meta">
        {children}{" "}
        {act && (
          <Button variant="link" class="in-sentence" aria-describedby={id} onClick={act}>
            {action}
          </Button>
        )}
      </p>
    </li>
  );
}
