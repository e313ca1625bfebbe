// The task of answering one of a note's questions.
import { collapseWhitespace } from "../../base/text";
import { inertLine, isAnswered, type SavedAnswer, turnsIn, withAnswer, withFollowUp } from "../model/asked-question";
import { floatsCitedIn } from "../papers/reference";
import { cutOff, emptyReply, retryable } from "./failures";
import { withOfferedPicture } from "./pictures";
import { readReply } from "./reply";
import { replySource } from "./reply-source";
import { answerRequest, type RequestParts } from "./request";
import { replyMarkdown } from "./saved-reply";
import { type Exchange, followingUp, type Limits, pastedModel, type Received, type Task } from "./task";
import { findTurn, type TurnMark } from "./turn-mark";

export interface AnswerProgress {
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
  readonly parts: RequestParts;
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
  return {
    kind: "task",
    consentKey: question.consentKey,
    contents: {
      title,
      hasPaper: paper !== undefined,
      extras: `${passage ? ", your question and its passage" : " and your question"}${guides}`,
      neededCrops,
    },
    progress,
    exchange: (limits) => exchangeFor(question, progress, limits),
  };
}

function exchangeFor(
  { parts, cite }: Question,
  progress: AnswerProgress,
  limits: Limits,
): Exchange<AnswerProgress, AnswerChange> | undefined {
  const { turn, start } = progress;
  const room = limits.room - (start ? start.length + continuation.length : 0);
  const request = answerRequest(parts, { ...limits, room });
  if (!request) return undefined;
  const { basis } = request;
  const read = ({
    text: added,
    model,
    ending,
  }: Received): ReturnType<Exchange<AnswerProgress, AnswerChange>["read"]> => {
    if (ending === "open") return { progress, changes: [], next: "done" };
    const text = continued(progress, added);
    const isPasted = model === pastedModel;
    const isWhole = ending === "whole" && (isPasted || !breaksOff(replySource(text, true)));
    const reply = withOfferedPicture(readReply(text, isWhole), parts.menu);
    if (reply.blocks.length === 0 && !reply.isPaperSilent)
      return {
        progress,
        changes: [],
        next: isPasted ? retryable("There is no answer in that text.") : emptyReply(model),
      };
    const answer: SavedAnswer = {
      model: inertLine(model),
      // The basis names pages, whose labels come from the PDF.
      basis: basis && inertLine(basis),
      isUnfinished: isWhole ? undefined : true,
      text: replyMarkdown(reply, cite),
    };
    return {
      progress: { turn, start: isWhole || ending === "broken" ? undefined : wholeSentences(text) },
      changes: [{ turn, question: parts.question, answer }],
      next: isWhole ? "done" : cutOff(model),
    };
  };
  const messages = start
    ? followingUp(request.text, start, continuation)
    : [{ role: "user", text: request.text } as const];
  return { request: { messages, crops: limits.takesPictures ? parts.crops : [], scope: basis, replyLengthMax }, read };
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
