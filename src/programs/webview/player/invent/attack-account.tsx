// Tells an attack line by line, and then says whom it has harmed.
import type { JSX } from "preact";
import { promisesOf } from "#simulator/lab-kit/invent/design";
import type { Game } from "#simulator/lab-kit/invent/game";
import { resultOf, type StagedAttack } from "#simulator/lab-kit/invent/showing";
import type { Lab } from "#simulator/lab-kit/lab";
import { applyVocabulary, type Presenter } from "#simulator/views/presenter";
import { type Account, AccountColumn, AccountTail } from "../account-view";
import { useNarration } from "../../ui/narrate";
import { EndingView } from "../ending-view";

interface AccountProps {
  readonly lab: Lab;
  readonly game: Game;
  readonly showing: StagedAttack;
  readonly presenter: Presenter;
  readonly cursor: number;
  readonly hasEnded: boolean;
}

/** Lines that have not been played yet would give the ending away. */
const accountOf = ({ showing, presenter, cursor, hasEnded }: AccountProps): Account => ({
  lines: showing.lines
    .filter(({ at }) => hasEnded || at <= cursor)
    .map(({ at, kind, text }) => ({
      at,
      kind: kind === "repair" ? "move" : kind,
      text: applyVocabulary(text, presenter),
    })),
  cursor,
  mover: "With your repair",
});

function Promises({ lab, presenter }: AccountProps): JSX.Element {
  return (
    <section class="invent-result tone-plain">
      <b>Your design must guarantee</b>
      <ul>
        {promisesOf(lab).map((title) => (
          <li key={title}>{applyVocabulary(title, presenter)}</li>
        ))}
      </ul>
    </section>
  );
}

function Result({ showing, presenter }: AccountProps): JSX.Element {
  const { ending } = showing;
  const { tone, text } = resultOf(showing);
  const worded = ending.map((one) => ({ ...one, text: applyVocabulary(one.text, presenter) }));
  const verdict = applyVocabulary(text, presenter);
  useNarration(verdict);
  return (
    <section class={`invent-result tone-${tone}`} aria-label="Result">
      <b>{verdict}</b>
      {ending.length > 0 && <EndingView ending={worded} />}
    </section>
  );
}

const Introduction = (props: AccountProps): JSX.Element => (
  <>
    <p>
      A model checker tries every order of messages, timeouts and faults in a small system, and shows you a short way to
      do harm. You choose a repair, and it tries again.
    </p>
    <Promises {...props} />
  </>
);

/** What precedes the tray in a guide's text. The attack's lines stay under the picture. */
export const AttackInText = (props: AccountProps): JSX.Element => (
  <>
    <Introduction {...props} />
    {props.showing.lines.length > 0 && props.hasEnded && <Result {...props} />}
  </>
);

export const AttackLine = (props: AccountProps): JSX.Element => <AccountTail {...accountOf(props)} />;

export function AttackTail(props: AccountProps): JSX.Element {
  const { showing, cursor, hasEnded } = props;
  if (showing.lines.length === 0) return <Promises {...props} />;
  return hasEnded && cursor === showing.clip.to ? <Result {...props} /> : <AccountTail {...accountOf(props)} />;
}

function titleOf({ phase, attacks, pastOutage }: Game): string {
  if (attacks === 0) return "You against the checker";
  if (phase.kind === "outage") return phase.trial ? "The last attack, against your repair" : "The last attack";
  if (pastOutage && phase.kind === "searching") return "The last attack";
  const isTrial = phase.kind !== "round" || phase.trial !== undefined;
  return isTrial ? `Attack ${attacks}, against your repair` : `Attack ${attacks}`;
}

export function AttackColumn(props: AccountProps & { readonly seek: (cursor: number) => void }): JSX.Element {
  const { game, showing, hasEnded, seek } = props;
  return (
    <AccountColumn {...accountOf(props)} title={titleOf(game)} seek={seek}>
      {showing.lines.length > 0 ? hasEnded && <Result {...props} /> : <Introduction {...props} />}
    </AccountColumn>
  );
}
