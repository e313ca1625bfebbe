// Chooses the player's headline: the opening question, a description of the latest steps, an answer, a violation or the
// conclusion. Both the caption and the screen reader announcement use it.
import { plural, withFullStop } from "#base/text";
import { type Phrase, phrase } from "#simulator/kernel/phrase";
import { captionOf } from "#simulator/lab-kit/story/caption";
import { scenarioQuestion, splitSentences } from "#simulator/lab-kit/story/poster";
import { violationAt } from "#simulator/lab-kit/story/subjects";
import { relationPhrase } from "#simulator/views/causal-phrase";
import { formatPhrase, type Presenter } from "#simulator/views/presenter";
import type { PropertyReport } from "#simulator/views/property-reports";
import type { Beat } from "#simulator/views/diagram/beats";
import { type AnsweredQuestion, answeredQuestionAt, predictionsOf } from "../asking/asking";
import { explanationAtCursor } from "../explanation";
import type { CaptionKind } from "./caption";
import { animationOf } from "../state/animation";
import { isPlaying } from "../state/playback";
import { type FoundRun, type PlayerState, recordingOf, storyIn } from "../state/player-state";
import { runIndexOf } from "../state/selectors";
import { beatAtCursor, comingPause, modifiedRunTitle, pauseAtCursor, showsPoster, storyOf } from "./story";
import { isScripted } from "../state/scripted";

export interface Headline {
  readonly kind: CaptionKind;
  /** A few words above the headline. */
  readonly label?: string | undefined;
  /** Marks a label that gives the verdict on the user's answer. */
  readonly icon?: PropertyReport["status"];
  readonly phrase: Phrase;
  /** The smaller text below the headline. */
  readonly reason: Phrase;
  /** The section of the paper to cite, e.g. "§2.3". */
  readonly section?: string | undefined;
  /** The title of a key step, which the diagram shows in a callout. */
  readonly keyTitle?: string | undefined;
}

const plain = (kind: CaptionKind, headline: string, reason = ""): Headline => ({
  kind,
  phrase: phrase`${headline}`,
  reason: phrase`${reason}`,
});

/** Uses the first sentence as the headline and the rest as the text below it. */
function fromSentences(kind: CaptionKind, text: string): Headline {
  const [first = "", ...rest] = splitSentences(text);
  return plain(kind, first, rest.join(" "));
}

export function headlineOf(state: PlayerState, presenter: Presenter): Headline {
  if (showsPoster(state)) return plain("poster", scenarioQuestion(state.scenario), state.scenario.premise);
  const beat = beatAtCursor(state);
  const pause = pauseAtCursor(state);
  if (pause?.kind === "question") return plain("question", pause.question.prediction.ask);
  if (!beat) return openingHeadline(state, presenter);
  const answered = answeredQuestionAt(state, recordingOf(state));
  const answer = answered && describeAnswer(answered);
  // Keep the feedback on the user's answer even if something more important becomes the headline.
  const verdict = answer && {
    icon: answer.icon,
    label: `${answer.verdict}${answer.icon === "reached" ? ":" : ""} ${answer.text}`,
  };
  const violation = violationHeadline(state, beat, pause?.kind === "conclusion" ? pause.claim : undefined, presenter);
  const found = storyIn(state)?.found;
  if (violation) return { ...violation, label: found && describeFound(found), ...verdict };
  switch (pause?.kind) {
    case "conclusion":
      return { ...fromSentences("conclusion", pause.claim), label: "Conclusion", ...verdict };
    case "dead end":
      return { ...fromSentences("violation", pause.found.text), label: "No progress" };
    case "outcome":
      return { ...plain("conclusion", pause.outlook.headline, pause.outlook.detail), label: "Outcome", ...verdict };
    case undefined:
      return answer
        ? { ...plain("answer", answer.text, answer.reason), icon: answer.icon, label: answer.verdict }
        : beatHeadline(state, beat, presenter);
  }
}

const describeFound = ({ text, aside }: FoundRun): string => (aside === undefined ? text : `${text} ${aside}`);

export function beatHeadline(state: PlayerState, beat: Beat, presenter: Presenter): Headline {
  const { headline, detail, reason, section, keyTitle } = captionOf(storyOf(state), beat, presenter);
  const isKey = keyTitle !== undefined;
  const heading = { kind: isKey ? "key" : "beat", phrase: headline, keyTitle } as const;
  const label = isKey || beat.summary === undefined ? undefined : "Meanwhile";
  const relation = relationAt(state);
  if (relation.length > 0) return { ...heading, label, reason: relation };
  const isMovingOn = isPlaying(state) || (animationOf(state) !== undefined && comingPause(state) !== undefined);
  return (isKey || !isMovingOn) && reason.length > 0
    ? { ...heading, label, reason: detail.length > 0 ? phrase`${detail} ${reason}` : reason, section }
    : { ...heading, label, reason: detail };
}

/** Describes how the current step is causally related to the event that the user has selected. */
function relationAt(state: PlayerState): Phrase {
  const { selected, cursor, lab } = state;
  const run = recordingOf(state);
  const chosen = selected?.kind === "event" && !selected.isAutomatic ? run.events[selected.event] : undefined;
  const event = run.events[cursor - 1];
  return event && chosen && event !== chosen ? relationPhrase(run, runIndexOf(run, lab.presenter), event, chosen) : [];
}

/** The maximum length, in characters, of a violation's description that fits in the headline. */
const VIOLATION_LENGTH_MAX = 130;

function violationHeadline(
  state: PlayerState,
  beat: Beat,
  claim: string | undefined,
  presenter: Presenter,
): Headline | undefined {
  const story = storyOf(state);
  const report = violationAt(story, state.cursor, presenter);
  if (!report) return undefined;
  const { title, violation } = report;
  const { headline, reason } = captionOf(story, beat, presenter);
  const cause =
    explanationAtCursor(state, presenter)?.cause ??
    (claim === undefined ? phrase`${headline} ${reason}` : phrase`${claim}`);
  if (violation.length > 0 && formatPhrase(violation, presenter).length <= VIOLATION_LENGTH_MAX)
    return { kind: "violation", phrase: violation, reason: cause };
  const [name = "", promise = name] = title.split(": ");
  return {
    kind: "violation",
    phrase: phrase`This fails: ${lowerFirst(promise)}.`,
    reason: violation.length > 0 ? violation : cause,
  };
}

const lowerFirst = (title: string): string =>
  /^(\p{Lu}\p{Ll}|A )/u.test(title) ? title.charAt(0).toLowerCase() + title.slice(1) : title;

/** Returns the headline before the first step. */
function openingHeadline(state: PlayerState, presenter: Presenter): Headline {
  const { scenario, setup } = state;
  const found = storyIn(state)?.found;
  if (found) return plain("opening", `${state.title}.`, found.isDeadEnd ? "" : describeFound(found));
  if (scenario.goal) return plain("opening", scenario.goal.title, scenario.goal.hint);
  const title = modifiedRunTitle(state, presenter);
  if (isScripted(state)) {
    // The text describes what is about to happen, not the first state. The title screen has already asked the question.
    const opening = {
      ...fromSentences("opening", scenario.watch.replace(`${scenario.question} `, "")),
      label: "Coming up",
    };
    // Omit the later sentences if they might reveal an answer, or if playback would move on before they could be read.
    return isPlaying(state) || (storyIn(state)?.asking && predictionsOf(state).length > 0)
      ? { ...opening, reason: [] }
      : opening;
  }
  if (state.title !== scenario.title)
    return plain(
      "opening",
      `${title}.`,
      "The simulator searched the possible orders of messages, timeouts and faults to find it.",
    );
  const hasRulesOff = setup.off.length > 0 || scenario.off.length > 0;
  return plain(
    "opening",
    `${title ?? "This run differs from the scenario"}.`,
    hasRulesOff ? "What changes now?" : "Does the run still end the same way?",
  );
}

/** Returns the verdict on the user's answer, the right answer, and the reason for it. */
function describeAnswer({ prediction, chosen, correct }: AnsweredQuestion) {
  const right = prediction.answers[correct];
  const [icon, verdict] =
    right === undefined
      ? (["unreached", "None of the answers."] as const)
      : chosen === undefined
        ? (["reached", "The answer"] as const)
        : chosen === correct
          ? (["holds", "Right."] as const)
          : (["violated", "Not quite."] as const);
  const lead = icon === "violated" ? "The answer: " : "";
  const text = right ? lead + withFullStop(right.text) : "This run went another way.";
  return { icon, verdict, text, reason: right?.reason ?? "" };
}

/** Describes the current position for a screen reader: the step, its time, and all that the caption and callout say. */
export function describePosition(state: PlayerState, presenter: Presenter): string {
  const event = recordingOf(state).events[state.cursor - 1];
  const { label = "", keyTitle, phrase: headline, reason } = headlineOf(state, presenter);
  const heading = keyTitle ?? label;
  const text = [phrase`${heading && withFullStop(heading)}`, headline, reason]
    .map((part) => formatPhrase(part, presenter))
    .join(" ")
    .trim();
  if (!event) return `At the start. ${state.length} ${plural(state.length, "step")}. ${text}`;
  const picked = state.selected?.kind === "event" && state.selected.event === event.index ? "Selected. " : "";
  return `${[`Step ${state.cursor} of ${state.length}`, presenter.time(event.at)].filter((part) => part !== "").join(", ")}. ${picked}${text}`;
}
