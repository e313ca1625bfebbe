// The task of answering one of a note's questions.
import { collapseWhitespace, joinList } from "#base/text";
import { inertLine, isAnswered, type SavedAnswer, turnsIn, withAnswer, withFollowUp } from "../model/asked-question";
import { floatsCitedIn } from "../papers/references/reference";
import {
  type Direction,
  followUpHeading,
  givesUp,
  isAllowed,
  isOrder,
  keptRun,
  offerText,
  onScreenText,
  orderIn,
  roundMessages,
  type SimulationParts,
  withoutGivingUp,
} from "./directing";
import { cutOff, emptyReply, retryable } from "./failures";
import { withOfferedPicture } from "./pictures";
import { readReply } from "./reply";
import { replySource } from "./reply-source";
import { answerRequest, type RequestParts } from "./request";
import { replyMarkdown } from "./saved-reply";
import { stepsCitedIn } from "./step-citations";
import {
  type Exchange,
  lengthOfRequest,
  type Limits,
  type Message,
  pastedModel,
  type Received,
  type Task,
} from "./task";
import { findTurn, type TurnMark } from "./turn-mark";

export interface AnswerProgress extends Direction {
  readonly turn: TurnMark;
  /** The whole sentences of a reply that was cut off, which the next one continues. */
  readonly start?: string | undefined;
}

export interface AnswerChange {
  readonly turn: TurnMark;
  readonly question: string;
  readonly answer: SavedAnswer;
}

interface Question {
  readonly consentKey: string;
  readonly parts: Omit<RequestParts, "simulations">;
  readonly simulations?: SimulationParts | undefined;
  /** Looks a quotation up in the paper. Absent without the PDF. */
  readonly cite: Parameters<typeof replyMarkdown>[1];
}

/** A normal answer has under 3,000 characters, but some models think aloud first. */
const replyLengthMax = 40_000;

const continuation = `Your reply was cut off. Continue it with the next sentence, in the same form, and repeat nothing.`;

const endsAsSentence = (line: string): boolean => /[\p{Sentence_Terminal}…$|`)\]}】”"*_]$/u.test(line);

/** Whether a reply breaks off. Copilot ends one at its output limit without an error. */
function breaksOff(text: string): boolean {
  if (/\bPicture\W{0,3}:\W*\w\S*\W*$/.test(text) || text.trim().split(/\s+/).length < 4) return false;
  if ((text.match(/^\s*```/gm)?.length ?? 0) % 2 === 1 || /\{\{[^{}\n]*$/.test(text)) return true;
  const [last = "", before = ""] = text
    .trim()
    .split(/\s*\n\s*/)
    .toReversed();
  const isItem = (line: string): boolean => /^(?:[-*•]|\d+[.)]) /.test(line);
  // The items of a list need not be sentences.
  return !endsAsSentence(last) && !(isItem(last) && isItem(before) && !endsAsSentence(before));
}

const wholeSentences = (text: string): string => /^[^]*(?:[.?!] |[。？！]|\n)/.exec(text)?.[0] ?? "";

/** A model that is asked to continue may start again instead. */
export const continued = ({ start = "" }: AnswerProgress, text: string): string =>
  text.trimStart().startsWith(start.trim().slice(0, 40)) ? text : start + text;

export function answerTask(question: Question, progress: AnswerProgress): Task<AnswerProgress, AnswerChange> {
  const { title, paper, related, remark, passage, crops } = question.parts;
  // A table's text is extracted with the rest, and a figure that only the passage names may not matter.
  const named = floatsCitedIn(question.parts.question).filter(({ name }) => !name.startsWith("Table"));
  const neededCrops = crops.filter((crop) => crop.kind === "note" || named.some(({ name }) => name === crop.name));
  const guides = related.length > 0 || remark ? ", with the closest parts of our guides and remarks" : "";
  const { onScreen, offers = [] } = question.simulations ?? {};
  const sent = [
    passage ? "your question and its passage" : "your question",
    ...(onScreen ? ["the run on screen"] : []),
    ...(offers.length > 0 ? ["a description of the simulations that an answer may use"] : []),
  ];
  return {
    kind: "task",
    consentKey: question.consentKey,
    contents: {
      title,
      hasPaper: paper !== undefined,
      extras: `${passage || sent.length > 1 ? ", " : " and "}${joinList(sent)}${guides}`,
      neededCrops,
      chatHeading: followUpHeading(progress),
    },
    progress,
    exchange: (limits) => exchangeFor(question, progress, limits),
  };
}

type AnswerExchange = Exchange<AnswerProgress, AnswerChange>;

/** A small model's room goes to the paper first, so it is offered simulations only if they take at most this share. */
const offerShareMax = 0.4;

function exchangeFor(question: Question, progress: AnswerProgress, limits: Limits): AnswerExchange | undefined {
  const { start } = progress;
  const { offers = [], onScreen, description } = question.simulations ?? {};
  const hasRoom = offerText({ offers, description }).join("").length <= offerShareMax * limits.room;
  const simulations = hasRoom ? { offers, description, onScreen } : { offers: [], onScreen };
  const later: readonly Message[] = [
    ...roundMessages(progress),
    ...(start
      ? ([
          { role: "assistant", text: start },
          { role: "user", text: continuation },
        ] as const)
      : []),
  ];
  const request = answerRequest(
    { ...question.parts, simulations: { offer: offerText(simulations), onScreen: onScreenText(simulations) } },
    { ...limits, room: limits.room - lengthOfRequest({ messages: later }) },
  );
  if (!request) return undefined;
  const { text, basis } = request;
  const crops = limits.takesPictures ? question.parts.crops : [];
  return {
    request: { messages: [{ role: "user", text }, ...later], crops, scope: basis, replyLengthMax },
    read: (received) => read({ ...question, simulations }, progress, basis, received),
  };
}

function read(
  { parts, cite, simulations }: Question,
  progress: AnswerProgress,
  basis: string | undefined,
  { text: added, model, ending }: Received,
): ReturnType<AnswerExchange["read"]> {
  const unchanged = { progress, changes: [] };
  if (ending === "open") return { ...unchanged, next: "done" };
  const { offers = [], onScreen } = simulations ?? {};
  const whole = continued(progress, added);
  const source = replySource(whole, true);
  const order = orderIn(source, offers);
  if (order ?? (offers.length > 0 && isOrder(source))) {
    if (!order || ending !== "whole") return { ...unchanged, next: retryable(`${model} did not finish its run.`) };
    if (!isAllowed(progress, order)) return { ...unchanged, next: retryable(`${model} gave no answer in words.`) };
    return { progress: { ...progress, start: undefined, order }, changes: [], next: "more" };
  }
  const text = withoutGivingUp(whole);
  const isPasted = model === pastedModel;
  const isWhole = ending === "whole" && (isPasted || givesUp(source) || !breaksOff(source));
  const isInPaper = (words: string): boolean => cite?.(words) !== undefined;
  const reply = withOfferedPicture(readReply(text, isWhole, isInPaper), parts.menu);
  if (reply.blocks.length === 0 && !reply.isPaperSilent)
    return { ...unchanged, next: isPasted ? retryable("There is no answer in that text.") : emptyReply(model) };
  const citesSteps = stepsCitedIn(reply).length > 0;
  const directed = givesUp(source) ? undefined : keptRun(progress, citesSteps);
  const run = directed ?? (onScreen && { stepCount: onScreen.stepCount });
  // The run takes the picture's place.
  const showsRun = directed ?? (run && citesSteps);
  const answer: SavedAnswer = {
    model: inertLine(model),
    // The basis names pages, whose labels come from the PDF.
    basis: basis && inertLine(basis),
    isUnfinished: isWhole ? undefined : true,
    text: replyMarkdown(showsRun ? { ...reply, picture: undefined } : reply, cite, run),
  };
  return {
    progress: { ...progress, start: isWhole || ending === "broken" ? undefined : wholeSentences(text) },
    changes: [{ turn: progress.turn, question: parts.question, answer }],
    next: isWhole ? "done" : cutOff(model),
  };
}

/** Returns a note's text with a new answer. An unfinished answer replaces neither a finished nor a longer one. */
export function withChange(body: string, { turn, question, answer }: AnswerChange): string {
  const index = findTurn(body, turn);
  const asked = turnsIn(body)[index];
  // If the question was deleted meanwhile, its answer would seem to belong to another.
  if (!asked) return answer.isUnfinished ? body : withAnswer(withFollowUp(body, collapseWhitespace(question)), answer);
  const isWorse = answer.isUnfinished && (isAnswered(asked) || (asked.answer?.text.length ?? 0) >= answer.text.length);
  return isWorse ? body : withAnswer(body, answer, index);
}
