// The foot of the pane on a paper without remarks: "Explain this paper", its progress, and then its result.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { formatCount } from "../../../base/text";
import { isScrollKey } from "../../follow/keys";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import { loadAsk } from "../ask/load-ask";
import type { PaperProps } from "../step-props";
import type { OwnCommentary } from "./use-remarks";

export type OfferProps = PaperProps & { readonly own: OwnCommentary };

const explain = async (props: PaperProps): Promise<void> => (await loadAsk()).writeCommentary(props);

export const offersCommentary = ({ reading, paper: { state }, own }: OfferProps): boolean =>
  own.isKnown && !reading.hasRemarks && state.content !== undefined && state.textProblem === undefined;

interface ButtonProps extends PaperProps {
  readonly used?: () => void;
  /** Set in the paper's toolbar, which has the offer while the window has no room for the pane. */
  readonly isInBar?: boolean;
}

export const ExplainButton = ({ used, isInBar, ...props }: ButtonProps): JSX.Element => (
  <Button
    variant={isInBar ? "link" : "primary"}
    class={isInBar ? "explain-in-bar" : ""}
    onClick={() => {
      used?.();
      announceFailure(explain(props));
    }}
  >
    Explain this paper
  </Button>
);

export function ExplainOffer(props: OfferProps): JSX.Element {
  const conversation = useStore(props.host.conversations.commentaries).get(props.reading.id);
  const { value: ask } = useLoaded(async () => conversation && loadAsk(), String(conversation !== undefined));
  const root = useRef<HTMLDivElement>(null);
  // Each control here vanishes once it is used, and must not take the focus with it.
  const takeFocus = (): void => root.current?.focus({ preventScroll: true });
  const count = props.own.commentary?.remarks.remarks.length ?? 0;
  return (
    <div
      class="explain-offer"
      role="group"
      aria-label="Drafted commentary"
      tabIndex={-1}
      ref={root}
      onClickCapture={({ target }) => target instanceof Element && target.closest("button") && takeFocus()}
      onPaste={() => requestAnimationFrame(() => document.activeElement === document.body && takeFocus())}
      // The browser scrolls whatever has the focus once the key has been handled.
      onKeyDown={(event) => event.target === root.current && isScrollKey(event, false) && props.paper.actions.focus()}
    >
      {conversation && ask ? <ask.CommentaryView {...{ conversation, count }} /> : <Resting {...props} />}
    </div>
  );
}

function Resting(props: OfferProps): JSX.Element {
  const { reading, host, own } = props;
  if (!own.commentary)
    return (
      <p class="explain-row">
        <span>A language model can add a summary and explain the hard passages.</span>
        <ExplainButton {...props} />
      </p>
    );
  const { remarks, model, isFinished } = own.commentary;
  return (
    <p class="explain-row">
      <span>
        {formatCount(remarks.remarks.length, "remark")}
        {model && ` by ${model}`}
        {!isFinished && ", unfinished"}
      </span>
      {!isFinished && (
        <Button variant="link" onClick={() => announceFailure(explain(props))}>
          Continue
        </Button>
      )}
      <Button variant="link" onClick={() => announceFailure(host.editor?.("shareCommentary", { reading: reading.id }))}>
        Share with the group
      </Button>
    </p>
  );
}
