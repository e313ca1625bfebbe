// Gathers what came of the reader's play: the rules that they crossed out or invented, and their wrong guesses.
import { useEffect, useState } from "preact/hooks";
import { withFullStop } from "#base/text";
import { findCitedPaper } from "#simulator/lab-kit/cited-paper";
import type { Lab, LabProposal, ProtocolRule } from "#simulator/lab-kit/lab";
import { statedRulesOf } from "#simulator/lab-kit/rule-sentences";
import type { Pair } from "#simulator/lab-kit/story/pair";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import type { Path } from "#reading/path/path";
import type { PathProgress } from "#reading/path/progress";
import type { Casts, Scene } from "#reading/model/scene";
import type { ProposalReference } from "#reading/model/session";
import { applyVocabulary, formatPhrase, type Presenter } from "#simulator/views/presenter";
import { ignoring } from "#programs/wire/failures";
import type { LabTarget } from "#programs/wire/run";
import { caveatOf } from "../../pdf/rules/caveat";
import { loadGuideLab } from "../../player/guide-lab";
import type { SeenFailure } from "../../stage/showing";
import { type Guess, guesses } from "../../player/proposals/guesses";
import { runForLink } from "../../player/share/share";
import { openTarget, stateInClip } from "../../player/state/opening";
import { withStory } from "../../player/state/player-state";
import { presenterWithVocabulary } from "../../player/state/selectors";
import { headlineOf } from "../../player/story/headline";
import { guidePair, switchFor } from "../../stage/guide-pair";
import { linkToClip } from "../../stage/clip-link";
import { guessOn, proposalKey } from "../discussion/guesses";
import { brokenRules, referencesIn } from "./broken-rules";
import { inventedLabs, type InventedRule, inventedRules } from "./invented-rules";

export interface CrossedOut {
  readonly key: string;
  readonly lab: Lab;
  readonly rule: ProtocolRule;
  /** Uses the terms in which the reader met the rule. */
  readonly presenter: Presenter;
  /** The sentence that the reader crossed out, or else the rule in the simulation's words. */
  readonly statement: string;
  /** How the simulation departs from the paper's sentence, if it does. */
  readonly caveat: string | undefined;
  /** Set if the statement is a sentence that the session withholds. */
  readonly isPrivate: boolean;
  /** Set if the reader made it fail by hand. */
  readonly ownRun: LabTarget | undefined;
  /** What went wrong, in the reader's own run if there is one. Absent if no failing run is known. */
  readonly failure: SeenFailure | undefined;
}

interface WrongGuess {
  readonly key: string;
  /** Where the paper states the rule in question. May be empty. */
  readonly place: string;
  readonly asked: string;
  readonly said: string;
  readonly why: string;
  /** The run that shows the answer; absent if a drawing does. */
  readonly run: LabTarget | undefined;
  /** Absent for a prediction, whose `key` is its id. */
  readonly proposal?: string;
  readonly isPrivate?: boolean;
}

export interface Mishaps {
  readonly crossedOut: readonly CrossedOut[];
  readonly wrongGuesses: readonly WrongGuess[];
  readonly invented: readonly InventedRule[];
}

/** Undefined until the simulations have loaded. Follows what the reader does in a replay. */
export function useMishaps(path: Path, progress: PathProgress): Mishaps | undefined {
  const [mishaps, setMishaps] = useState<Mishaps>();
  useEffect(() => {
    let isCurrent = true;
    void loadMishaps(path, progress).then((loaded) => isCurrent && setMishaps(loaded));
    return () => void (isCurrent = false);
  }, [JSON.stringify([progress.choices, progress.runs])]);
  return mishaps;
}

/** Omits whatever refers to a simulation, rule or proposal that no longer exists. */
export async function loadMishaps({ scenes, casts, readings }: Path, progress: PathProgress): Promise<Mishaps> {
  const [rules, proposals, inventions] = await Promise.all([
    withProtocols(brokenRules(progress), casts),
    withProtocols(referencesIn(Object.keys(progress.choices ?? {}), "proposal"), casts),
    withProtocols(
      inventedLabs(scenes).map((lab) => ({ lab })),
      casts,
    ),
  ]);
  return {
    crossedOut: rules.flatMap(([{ id, run, seen }, lab]) => {
      const rule = lab.rules.find((each) => each.id === id);
      if (!rule) return [];
      const presenter = presenterWithVocabulary(lab, progress.vocabulary);
      // The guide's own switch stands in for what the progress does not record.
      const placed = switchFor(scenes, lab, id);
      const own = applyVocabulary(rule.statement || rule.title, presenter);
      const statement = seen?.sentence ?? (placed?.rule.decisions ? placed.rule.sentence : own);
      const failure = run ? failureIn(lab, run, presenter) : (seen ?? failureOfPair(guidePair(lab, scenes, placed)));
      const isPrivate = scenes.some(({ switches }) =>
        switches.some((each) => each.isPrivate && each.sentence === statement),
      );
      const sentences = statedRulesOf(lab).filter((each) => each.id === id);
      const stated = sentences.find(({ paper }) => findCitedPaper(paper, readings)) ?? sentences[0];
      const caveat = stated && caveatOf(stated);
      return { key: `${lab.id}/${id}`, lab, rule, presenter, statement, caveat, isPrivate, ownRun: run, failure };
    }),
    invented: inventions.flatMap(([, lab]) => inventedRules(lab, presenterWithVocabulary(lab, progress.vocabulary))),
    wrongGuesses: [
      ...scenes.flatMap((scene) => wrongAnswer(scene, progress)),
      ...proposals.flatMap(([reference, lab]) => {
        const proposal = lab.proposals.find(({ id }) => id === reference.id);
        const guess = guessOn(progress, reference);
        return proposal && guess && guess !== proposal.verdict ? [wrongVerdict(lab, proposal, guess)] : [];
      }),
    ],
  };
}

function failureIn(lab: Lab, run: LabTarget, presenter: Presenter): SeenFailure {
  const state = withStory(openTarget(lab, run), { asking: false, poster: false });
  return { run, harm: formatPhrase(headlineOf(state, presenter).phrase, presenter) };
}

const failureOfPair = (pair: Pair | undefined): SeenFailure | undefined =>
  pair && { harm: pair.harm.headline, run: linkToClip(pair.broken) };

async function withProtocols<T extends Pick<ProposalReference, "lab">>(references: readonly T[], casts: Casts) {
  const labs = await Promise.all(
    references.map(({ lab }) => loadGuideLab(lab, casts).catch(ignoring("the brief can do without that simulation"))),
  );
  return references.flatMap((reference, at) => {
    const lab = labs[at];
    return lab && lab.kind !== "study" ? [[reference, lab] as const] : [];
  });
}

function wrongAnswer({ prediction, cue }: Scene, { choices }: PathProgress): readonly WrongGuess[] {
  const answer = prediction?.answers.find(({ choice }) => choice === choices?.[prediction.id]);
  if (!prediction || !answer || answer.isRight) return [];
  const { id: key, question: asked } = prediction;
  const run = cue.kind === "run" ? cue.target : undefined;
  const right = prediction.answers.find(({ isRight }) => isRight);
  const said = `I said “${withFullStop(answer.text)}”${right ? ` The answer is “${withFullStop(right.text)}”` : ""}`;
  return [{ key, place: "", asked, said, why: answer.feedback, run, isPrivate: isPrivateGuess(key, answer.choice) }];
}

/** A guess quotes the chosen answer and the right one. The session's page has already shaded what is withheld. */
function isPrivateGuess(id: string, choice: number): boolean {
  const quoted = `[data-prediction="${CSS.escape(id)}"] :is([data-choice="${choice}"], [data-right])`;
  return [...document.querySelectorAll(quoted)].some((answer) => answer.closest("[data-private]"));
}

const inWords = (guess: Guess): string => guesses.find(({ verdict }) => verdict === guess)?.title.toLowerCase() ?? "";

function wrongVerdict(lab: Lab, proposal: LabProposal, guess: Guess): WrongGuess {
  const { id, section, text, verdict, reason, result } = proposal;
  const clip = result && proposalClips(lab, proposal, result)?.answered;
  return {
    key: proposalKey({ lab: lab.id, id }),
    place: section,
    asked: text,
    said: `I said ${inWords(guess)}, but ${inWords(verdict)}${verdict === "works" ? " in every run that was searched" : ""}.`,
    why: reason,
    run: clip ? runForLink(stateInClip(clip, 0)) : { lab: lab.id, off: [id] },
    proposal: id,
  };
}
