// What the foot of the pane shows while a paper's commentary is being written.
import type { JSX } from "preact";
import { formatCount } from "../../../base/text";
import { isBusy } from "../../../reading/ask/conversation";
import { useStore } from "../../platform/store";
import { Button, IconButton } from "../../ui/button";
import type { CommentaryConversation } from "./conversations";
import { PhaseView } from "./phase-view";

interface Props {
  readonly conversation: CommentaryConversation;
  /** The number of remarks that have been saved. */
  readonly count: number;
}

export function CommentaryView({ conversation, count }: Props): JSX.Element {
  const state = useStore(conversation);
  const { phase, unsaved } = state;
  const close = (): void => conversation.dispatch({ kind: "close" });
  const saved = count > 0 ? "The remarks so far are saved." : "";
  if (!isBusy(state) && phase.kind !== "idle")
    return (
      <div class="explain-card">
        <PhaseView
          conversation={conversation}
          kept={unsaved.length === 0 ? saved : "The latest remarks are not saved yet."}
          privacyNotice="This paper is private, so it is not sent to a model."
        />
        <IconButton name="Not now" icon="close" press={close} />
      </div>
    );
  const work = count > 0 ? `is writing: ${formatCount(count, "remark")} so far` : "is reading the paper";
  const scope = phase.kind === "writing" && phase.exchange.request.scope;
  return (
    <p class="explain-row">
      <span class="answer-waiting" role="status">
        {phase.kind === "writing" ? `${phase.model} ${work}` : unsaved.length > 0 ? "Saving" : "Reading the paper"}
        {scope && ` (${scope})`}
      </span>
      <Button onClick={close}>Stop</Button>
    </p>
  );
}
