// Says what the checker searched when it found no attack, and which rules the user never had to invent.
import type { JSX } from "preact";
import { formatCount, joinList } from "#base/text";
import { flawsOf, promiseIn } from "#simulator/lab-kit/invent/design";
import { type Game, isInvented, keptRemedy } from "#simulator/lab-kit/invent/game";
import { type AttackSearch, boundsText, statesIn } from "#simulator/lab-kit/invent/search-attack";
import type { Lab } from "#simulator/lab-kit/lab";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";

interface SearchedProps {
  readonly lab: Lab;
  readonly game: Game;
  readonly searches: readonly AttackSearch[];
  readonly presenter: Presenter;
}

const caveatOf = (lab: Lab, { setup, property }: AttackSearch): string | undefined =>
  lab
    .build(setup)
    .properties.find(({ id }) => id === property)
    ?.caveat?.();

export function Searched({ lab, game, searches, presenter }: SearchedProps): JSX.Element {
  const say = (text: string): string => applyVocabulary(text, presenter);
  const promises = Map.groupBy(searches, ({ setup, property }) => promiseIn(lab, setup, property));
  const caveats = [...new Set(searches.flatMap((search) => caveatOf(lab, search) ?? []))];
  const parameters = searches[0]?.setup.parameters ?? {};
  const abandoned = keptRemedy(lab, game)?.off ?? [];
  const proviso =
    abandoned.length > 0 ? `, before you gave up ${joinList(abandoned.map((id) => `“${presenter.rule(id)}”`))}` : "";
  const given = lab.rules.filter(
    (rule) =>
      rule.applies?.(parameters) !== false &&
      !abandoned.includes(rule.id) &&
      !flawsOf(lab).some((flaw) => flaw.rule === rule),
  );
  return (
    <section class="invent-searched" aria-label="What was searched" tabIndex={0}>
      <div class={`invent-result tone-${isInvented(lab, game) && proviso === "" ? "good" : "plain"}`}>
        <b>
          No attack in {formatCount(statesIn(searches), "state")}
          {proviso}.
        </b>
        <p>This is not a proof. The checker tried only small systems, and looked for harm, not for stalls.</p>
      </div>
      <dl>
        {[...promises].map(([promise, ofPromise]) => (
          <div key={promise}>
            <dt>{say(promise)}</dt>
            {ofPromise.map((search, at) => (
              <dd key={at}>
                {say(boundsText(lab, search))}. {search.complete ? "All" : "Stopped after"}{" "}
                {formatCount(search.states, "state")}.
              </dd>
            ))}
          </div>
        ))}
        {caveats.length > 0 && (
          <div>
            <dt>Caveat</dt>
            <dd>{say(caveats.join(" "))}</dd>
          </div>
        )}
        {given.length > 0 && (
          <div>
            <dt>Given to you from the start</dt>
            <dd>{given.map(({ title }) => say(title)).join("; ")}.</dd>
          </div>
        )}
      </dl>
    </section>
  );
}
