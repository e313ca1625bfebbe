// Decides where each pasted message goes and whether it is ticked, and applies the user's changes to both.
import { formatCount, lettersAndDigits } from "#base/text";
import { topicHeading } from "#reading/chat/message-format";
import { asks, type PastedMessage, type PastedQuestion } from "#reading/chat/pasted-messages";
import type { PastedRecap } from "#reading/chat/pasted-recap";
import { questionKey } from "#reading/model/question-key";
import { placeNamedIn } from "#reading/meeting/typed-line";
import { passesGate } from "#reading/publishing/gate";
import { hasPrivateMarks, hasPrivateTag } from "#reading/publishing/privacy";
import { type Additions, type AgendaSession, authorLengthMax, questionLengthMax } from "#programs/wire/meeting";
import { linkedSession, nextSession, sessionNamedIn } from "./destination";

export interface RowChange {
  readonly text?: string | undefined;
  readonly by?: string | undefined;
  readonly isTicked?: boolean | undefined;
  /** The URI of the session to which the row was moved. */
  readonly session?: string | undefined;
}

/** Everything that the user has entered in the paste box. */
export interface Paste {
  readonly pasted: string;
  /** By the row's key. */
  readonly changes: Readonly<Record<string, RowChange>>;
}

export interface Row {
  /** Stays the same while other parts of the pasted text change. */
  readonly key: string;
  /** With the user's changes. */
  readonly message: PastedMessage;
  readonly session: AgendaSession | undefined;
  /** Why it cannot be added. */
  readonly obstacle: string | undefined;
  /** Why it is added only if the user ticks it. */
  readonly doubt: string | undefined;
  readonly isTicked: boolean;
}

export function reviewMessages(
  messages: readonly PastedMessage[],
  sessions: readonly AgendaSession[],
  changes: Paste["changes"],
): readonly Row[] {
  const entryOf = (session: AgendaSession | undefined, text: string): string => `${session?.uri} ${questionKey(text)}`;
  const taken = new Set(sessions.flatMap((session) => session.questions.map((text) => entryOf(session, text))));
  const repeats = new Map<string, number>();
  const lastRecap = messages.findLastIndex(({ kind }) => kind === "recap");
  return messages.map((pasted, at) => {
    const textKey = pasted.kind === "recap" ? lettersAndDigits(pasted.recap.title) : questionKey(pasted.text);
    repeats.set(textKey, (repeats.get(textKey) ?? 0) + 1);
    const key = `${repeats.get(textKey)} ${textKey}`;
    const change = changes[key] ?? {};
    const message =
      pasted.kind === "recap" ? pasted : { ...pasted, text: change.text ?? pasted.text, by: change.by ?? pasted.by };
    const named =
      sessions.find(({ uri }) => uri === change.session) ??
      linkedSession(pasted, sessions) ??
      (pasted.kind === "question" && pasted.page === undefined ? sessionNamedIn(pasted.text, sessions) : undefined);
    const session = named ?? nextSession(sessions);
    const entry = message.kind === "question" ? entryOf(session, message.text) : undefined;
    const obstacle = message.kind === "question" ? obstacleTo(message, taken.has(entry ?? "")) : undefined;
    // A question without a link was for the meeting whose recap follows it.
    const isForAnother = !named && (at <= lastRecap || message.page !== undefined);
    const ownDoubt =
      message.kind === "recap" ? recapDoubt(message.recap, session) : questionDoubt(message, messages.slice(0, at));
    const doubt = isForAnother ? `${elsewhereDoubt(message)} ${ownDoubt ?? ""}`.trim() : ownDoubt;
    const isTicked = session !== undefined && obstacle === undefined && (change.isTicked ?? doubt === undefined);
    if (isTicked && entry !== undefined) taken.add(entry);
    return { key, message, session, obstacle, doubt, isTicked };
  });
}

/** Returns what the ticked rows add. */
export function additionsOf(rows: readonly Row[]): Additions {
  const ticked = rows.flatMap(({ message, session, isTicked }) =>
    isTicked && session ? { message, session: session.uri } : [],
  );
  return {
    questions: ticked.flatMap(({ message, session }) => {
      if (message.kind === "recap") return [];
      const { text, by, passage } = message;
      return { text: text.trim(), by: by.trim().slice(0, authorLengthMax), passage, session };
    }),
    recaps: ticked.flatMap(({ message, session }) =>
      message.kind === "recap" ? { topics: message.recap.topics, session } : [],
    ),
  };
}

export function describeRecap({ topics }: PastedRecap): string {
  const lines = formatCount(topics.flatMap((topic) => topic.lines).length, "line");
  const asked = topics.filter(({ by }) => by !== undefined).length;
  return `${lines} of minutes${asked > 0 ? `, and ${formatCount(asked, "question")} from members` : ""}`;
}

/** Returns everything that a recap would add, for the user to read first. */
export const recapLines = ({ topics }: PastedRecap): readonly string[] =>
  topics.flatMap((topic) => [
    topicHeading(topic),
    ...(topic.passage ? [`“${topic.passage}”`] : []),
    ...topic.lines.map((line) => `• ${line}`),
  ]);

/** A telephone number suggests that a personal remark was pasted too. */
function phoneDoubt(texts: readonly string[]): string | undefined {
  const number = findPhoneNumber(texts.join("\n"));
  return number && `${number} looks like a telephone number, and would be public.`;
}

function obstacleTo({ text, passage = "" }: PastedQuestion, isDuplicate: boolean): string | undefined {
  if (text.trim() === "") return "It is empty.";
  if (text.length > questionLengthMax) return `It is longer than ${questionLengthMax.toLocaleString("en")} characters.`;
  if (hasPrivateTag(text) || hasPrivateMarks(passage) || !passesGate(`\n${text}`))
    return "It may be private, or has a comment or a call's details.";
  return isDuplicate ? "It is already on the agenda." : undefined;
}

const elsewhereDoubt = ({ kind, page }: PastedMessage): string =>
  kind === "question" && page === undefined ? "It was posted before a recap." : "It seems to be for another meeting.";

function recapDoubt(recap: PastedRecap, session: AgendaSession | undefined): string | undefined {
  const phone = phoneDoubt(recapLines(recap));
  if (phone !== undefined) return phone;
  if (!recap.isComplete) return "Its end is missing. Copy the whole message.";
  return session?.hasMinutes ? "The meeting already has minutes. Tick this recap to add any missing lines." : undefined;
}

const request = /\b(?:(?:did|do)(?:n['’]?t| not) (?:get|understand|follow)|go over|confus|wonder|explain|discuss)/i;
const arrangements =
  /\b(?:lunch|pizza|coffee|snacks|(?<!why (?:would|does) )anyone (?:want|up for)|(?:we|you|someone|anyone) record (?:it|this)|(?:which|what) room|room (?:[a-z]?\d+|\w+ (?:free|booked))|(?:another|different|bigger|meeting) room|(?:zoom|call|meeting) link|are we (?:still )?meeting|who['’]?s (?:presenting|leading))\b/i;

const scheduling =
  /\b(?:push|move|start|meet|postpone|reschedule|swap|skip)\b.{0,24}(?:\b\d\d?(?::\d\d|\s?[ap]m)|\b(?:next|this) week|tomorrow|\b(?:mon|tues|wednes|thurs|fri)day)\b/i;

/** Whether a message begins by mentioning the author of an earlier one, by full or first name. */
const isReply = (text: string, earlier: readonly PastedMessage[]): boolean =>
  earlier.some(
    (each) => each.kind === "question" && each.by !== "" && /^@([^\s,:]+)/.exec(text)?.[1] === each.by.split(" ")[0],
  );

function questionDoubt(
  { text, passage, by, isSigned }: PastedQuestion,
  earlier: readonly PastedMessage[],
): string | undefined {
  const phone = phoneDoubt([text, passage ?? "", by]);
  if (phone !== undefined) return phone;
  if (!isSigned && isReply(text, earlier)) return "It seems to be a reply to another member.";
  if (isSigned || (passage ?? placeNamedIn(text)) !== undefined) return undefined;
  if (arrangements.test(text) || scheduling.test(text)) return "It does not seem to be about the paper.";
  return asks(text) || request.test(text) ? undefined : "It does not look like a question.";
}

/** Dates, ranges of years, round quantities, decimals and arXiv ids. */
const ordinaryNumber =
  /^\(?(?:\d{4}-\d\d-\d\d|\d\d?[./]\d\d?[./]\d{4}|(?:(?:19|20)\d\d\W*){2}|[1-9]\d{0,2}(?:[ .]?000)+|\d+\.\d+)$/;

function findPhoneNumber(text: string): string | undefined {
  const withoutLinks = text.replace(/(?:https?:\/|\b10\.\d{4,})\/\S+/g, "");
  return withoutLinks.match(/[+(]?\d(?:[ ()./-]{0,3}\d){6,}/g)?.find((number) => !ordinaryNumber.test(number));
}
