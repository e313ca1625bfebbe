// The foot of the pane on a paper without remarks: "Explain this paper" and "Simulate this paper", their progress, and
// then their result.
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { formatCount } from "#base/text";
import type { Remark } from "#reading/remarks/remark";
import type { Commentary } from "#programs/wire/commentary";
import { isScrollKey } from "../../follow/keys";
import { useStore } from "../../platform/store";
import { Button } from "../../ui/button";
import { announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";
import { loadAsk } from "../ask/load-ask";
import { useSelectedPassage } from "../ask/use-selected-passage";
import { simulationCost } from "../simulation-cost";
import type { PaperProps } from "../step-props";
import { showFailure } from "./remark-failures";
import { sectionName } from "./step-facts";
import type { Annotations } from "./use-annotations";
import type { OwnCommentary } from "./use-remarks";

export type OfferProps = PaperProps & { readonly own: OwnCommentary };
type FootProps = OfferProps & { readonly annotations: Annotations };

const explain = async (props: PaperProps, simulates: boolean): Promise<void> =>
  (await loadAsk()).writeCommentary(props, simulates);

export const offersCommentary = ({ reading, paper: { state }, own }: OfferProps): boolean =>
  own.isKnown && !reading.hasRemarks && state.content !== undefined && state.textProblem === undefined;

interface ButtonProps extends PaperProps {
  readonly used?: () => void;
  /** Set in the paper's toolbar, which has the offer while the window has no room for the pane. */
  readonly isInBar?: boolean;
}

export const CommentaryButton = ({ used, isInBar, ...props }: ButtonProps): JSX.Element => (
  <Button
    variant={isInBar ? "link" : "primary"}
    class={isInBar ? "explain-in-bar" : ""}
    onClick={() => {
      used?.();
      // A paper whose rules have switches has a simulation already.
      announceFailure(explain(props, props.paper.state.rules.length === 0));
    }}
  >
    Explain this paper
  </Button>
);

export function CommentaryOffer(props: FootProps): JSX.Element {
  const { host, reading, paper, annotations } = props;
  const commentary = useStore(host.conversations.commentaries).get(reading.id);
  const simulation = useStore(host.conversations.simulations).get(reading.id);
  const isWorking = (commentary ?? simulation) !== undefined;
  const { value: ask } = useLoaded(async () => (isWorking ? loadAsk() : undefined), String(isWorking));
  const root = useRef<HTMLDivElement>(null);
  // Each control here vanishes once it is used, and must not take the focus with it.
  const takeFocus = (): void => root.current?.focus({ preventScroll: true });
  const { remarks } = annotations.remarks;
  const sectionOf = (remark: Remark): string | undefined => {
    const step = reading.steps.find(({ id }) => id === remark.step);
    return step && sectionName(step);
  };
  const show = (remark: Remark, rule?: string): void => {
    annotations.goTo(remark);
    if (rule !== undefined) showFailure(paper, remark, rule);
    paper.actions.focus();
  };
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
      onKeyDown={(event) => event.target === root.current && isScrollKey(event, false) && paper.actions.focus()}
    >
      {ask && commentary ? (
        <ask.CommentaryView {...commentary} count={remarks.length} />
      ) : ask && simulation ? (
        <ask.SimulationView {...simulation} {...{ remarks, sectionOf, show }} />
      ) : props.own.commentary ? (
        <Result {...props} commentary={props.own.commentary} />
      ) : (
        <p class="explain-row">
          <span>A language model can explain the hard passages and, if the paper has a protocol, simulate it.</span>
          <CommentaryButton {...props} />
        </p>
      )}
    </div>
  );
}

type ResultProps = FootProps & { readonly commentary: Commentary };

function Result(props: ResultProps): JSX.Element {
  const { reading, host, commentary } = props;
  const { remarks, model, isFinished, noProtocol } = commentary;
  const isSimulated = remarks.remarks.some(({ simulation }) => simulation);
  return (
    <>
      <p class="explain-row">
        <span>
          {formatCount(remarks.remarks.length, "remark")}
          {model && ` by ${model}`}
          {!isFinished && ", unfinished"}
        </span>
        {!isFinished && (
          <Button variant="link" onClick={() => announceFailure(explain(props, false))}>
            Continue
          </Button>
        )}
        <Button
          variant="link"
          onClick={() => announceFailure(host.editor?.("shareCommentary", { reading: reading.id }))}
        >
          Share with the group
        </Button>
        {isFinished && <SimulateButton {...props} isFirst={!isSimulated && noProtocol === undefined} />}
      </p>
      {!isSimulated && noProtocol && <p class="explain-note">{noProtocol}</p>}
    </>
  );
}

/** After the first attempt, offers the selected text or else the passage of an open remark that has no run. */
function SimulateButton({ isFirst, ...props }: ResultProps & { readonly isFirst: boolean }): JSX.Element | null {
  const { paper, commentary } = props;
  const root = useRef<HTMLSpanElement>(null);
  const [selected] = useSelectedPassage(paper, () => root.current?.closest(".explain-offer"));
  const { content, remarks } = paper.state;
  const open = remarks?.current;
  const passage =
    (selected && content?.passages.findOnPage(selected.quote, selected.page ?? 1)) ??
    (isFirst || commentary.noProtocol !== undefined || open?.remark.simulation ? undefined : open?.span);
  const unfinished = selected ? undefined : commentary.unfinished;
  if (!isFirst && !passage && !unfinished) return null;
  const simulate = async (): Promise<void> => {
    // The selection's toolbar would stay for as long as the draft takes.
    getSelection()?.removeAllRanges();
    (await loadAsk()).writeSimulation(props, unfinished ? { unfinished } : { passage });
  };
  return (
    <span class="explain-simulate" ref={root}>
      <Button
        variant={isFirst ? "secondary" : "link"}
        title={simulationCost}
        onClick={() => announceFailure(simulate())}
      >
        {unfinished ? "Continue the simulation" : passage ? "Simulate this" : "Simulate this paper"}
      </Button>
    </span>
  );
}
