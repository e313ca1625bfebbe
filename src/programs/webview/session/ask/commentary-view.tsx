// What the foot of the pane shows while a paper's commentary is being written.
import type { ComponentChildren, JSX } from "preact";
import { formatCount } from "#base/text";
import { isBusy } from "#reading/ask/conversation";
import { useStore } from "../../platform/store";
import { Button, IconButton } from "../../ui/button";
import { simulationCost } from "../simulation-cost";
import type { Conversation } from "./conversation";
import type { CommentaryWork } from "./conversations";
import { PhaseView } from "./phase-view";

interface CardProps<Progress, Change> {
  readonly conversation: Conversation<Progress, Change>;
  /** A sentence on what a failure has not lost. */
  readonly kept: string;
  readonly option?: ComponentChildren;
}

/** The card of a conversation that waits for the reader. */
export const WaitingCard = <P, C>(props: CardProps<P, C>): JSX.Element => (
  <div class="explain-card">
    <PhaseView {...props} privacyNotice="This paper is private, so it is not sent to a model." />
    <IconButton name="Not now" icon="close" press={() => props.conversation.dispatch({ kind: "close" })} />
  </div>
);

interface Props extends CommentaryWork {
  /** The number of remarks that have been saved. */
  readonly count: number;
}

export function CommentaryView({ conversation, simulation, count }: Props): JSX.Element {
  const state = useStore(conversation);
  const { isWanted, wasOnCard } = useStore(simulation);
  const { phase, unsaved } = state;
  const saved = count > 0 ? "The remarks so far are saved." : "";
  const option = (
    <label class="explain-option">
      <input
        type="checkbox"
        checked={isWanted}
        onChange={({ currentTarget }) => simulation.dispatch({ isWanted: currentTarget.checked })}
      />
      <span>
        <b>Simulate its protocol too</b>. {simulationCost}
      </span>
    </label>
  );
  if (!isBusy(state) && phase.kind !== "idle")
    return (
      <WaitingCard
        {...{ conversation, option }}
        kept={unsaved.length === 0 ? saved : "The latest remarks are not saved yet."}
      />
    );
  const work = count > 0 ? `is writing: ${formatCount(count, "remark")} so far` : "is reading the paper";
  const scope = phase.kind === "writing" && phase.exchange.request.scope;
  return (
    <>
      <p class="explain-row">
        <span class="answer-waiting" role="status">
          {phase.kind === "writing" ? `${phase.model} ${work}` : unsaved.length > 0 ? "Saving" : "Reading the paper"}
          {scope && ` (${scope})`}
        </span>
        <Button onClick={() => conversation.dispatch({ kind: "close" })}>Stop</Button>
      </p>
      {/* A reader who had allowed the model already has seen no card. */}
      {!wasOnCard && (phase.kind === "writing" || count > 0) && option}
    </>
  );
}
