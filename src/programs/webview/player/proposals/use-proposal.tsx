// "Would this work?" as a job of the player: the question, an optional trial, and the answer.
import type { ComponentChildren, JSX } from "preact";
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Clip } from "#simulator/lab-kit/story/clip";
import { Button } from "../../ui/button";
import type { Takeover } from "../clip/clip-picture";
import { beginTakeover } from "../clip/takeover";
import { play } from "../state/animation";
import { stateInClip } from "../state/opening";
import { type PlayerState, type SetState, withProposal, proposalIn } from "../state/player-state";
import { guesses, type GuessStore, nextProposal } from "./guesses";
import { proposalClip, trialRun } from "./proposal-runs";
import { ProposalAnswer, ProposalTerms } from "./proposal-text";
import { useVerdict } from "./use-verdict";

/** What takes the place of the player's own run while a proposal is open. */
export interface ProposalJob {
  readonly state: PlayerState;
  readonly setState: SetState;
  /** The question or its answer, below the clip. Undefined while `state` is on screen, as the reader's trial. */
  readonly words: JSX.Element | undefined;
  readonly clip: Clip;
  /** Undefined before the guess, when the clip waits just short of its answer. */
  readonly takeOver?: (takeover: Takeover) => void;
  /** Replaces the clip, if the answer has no run. */
  readonly terms?: JSX.Element | undefined;
  readonly buttons: JSX.Element;
}

/** `open` goes to another proposal. It is undefined if the page chooses them. */
export function useProposal(own: PlayerState, store: GuessStore, open: SetState | undefined): ProposalJob | undefined {
  const { lab, vocabulary } = own;
  const proposal = proposalIn(own);
  const guess = proposal && store.get({ lab: lab.id, id: proposal.id });
  const verdict = useVerdict(lab, guess && proposal);
  const { result } = verdict;
  const clip = useMemo(() => proposal && proposalClip(lab, proposal, result), [proposal, result]);
  const resting = useMemo(() => clip && { ...stateInClip(clip, 0), lab, vocabulary }, [clip, vocabulary]);
  const [trial, setTrial] = useState<PlayerState>();
  const setState = useCallback<SetState>((change) => setTrial((prev) => prev && change(prev)), []);
  useLayoutEffect(() => setTrial(undefined), [proposal]);
  if (!proposal || !clip || !resting) return undefined;
  const job = { state: trial ?? resting, setState, clip };
  if (trial) {
    const back = (
      <Button onClick={() => setTrial(undefined)}>{guess ? "Back to the answer" : "Back to the question"}</Button>
    );
    return { ...job, words: undefined, buttons: back };
  }
  const hasRun = clip.from < clip.to;
  const begin = (state: PlayerState): void => setTrial({ ...state, vocabulary });
  const tryIt = (
    <Button variant="quiet" onClick={() => begin(hasRun ? play(resting, clip.to) : trialRun(lab, proposal))}>
      {!guess ? "Try it first" : hasRun ? "Step by step" : "Try it"}
    </Button>
  );
  if (!guess) {
    const words = (
      <Words key={`${proposal.id} question`}>
        <h2 class="asked">{proposal.text}</h2>
        {proposal.instead && <p class="caption-detail">The new rule: {proposal.instead}</p>}
      </Words>
    );
    const answers = (
      <div class="guess-buttons" role="group" aria-label="Your answer">
        {guesses.map(({ verdict: chosen, title, meaning }) => (
          <Button key={chosen} title={meaning} onClick={() => store.set({ lab: lab.id, id: proposal.id }, chosen)}>
            {title}
          </Button>
        ))}
      </div>
    );
    return { ...job, words, buttons: <>{[answers, tryIt]}</> };
  }
  const next = nextProposal(lab, proposal.changes, store, proposal);
  const another = open && next && <Button onClick={() => open((prev) => withProposal(prev, next))}>Another one</Button>;
  const words = (
    <Words key={`${proposal.id} answer`}>
      <p class="was-asked">{proposal.text}</p>
      <ProposalAnswer {...verdict} {...{ lab, proposal, guess }} />
    </Words>
  );
  const terms = result && !hasRun ? <ProposalTerms proposal={proposal} /> : undefined;
  const takeOver = (takeover: Takeover): void => begin(beginTakeover(takeover));
  return { ...job, words, terms, takeOver, buttons: <>{[tryIt, another]}</> };
}

/** Takes the focus, so that it is read out, unless the reader has moved on to something outside the player. */
function Words({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const words = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const { activeElement, body } = document;
    const isElsewhere = activeElement !== body && !words.current?.closest(".player")?.contains(activeElement);
    if (document.hasFocus() && !isElsewhere) words.current?.focus({ preventScroll: true });
  }, []);
  return (
    <section class="words proposal-words" aria-label="Would this work?" aria-live="polite" tabIndex={-1} ref={words}>
      {children}
    </section>
  );
}
