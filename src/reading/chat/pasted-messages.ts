// Finds the questions and recaps in pasted text, each with the session that it links to.
import { collapseWhitespace } from "#base/text";
import { splitAsker } from "../meeting/typed-line";
import { safeDecodeUri } from "../model/anchor";
import { type CopiedMessage, splitMessages } from "./copied-chat";
import { labels, passageFrom } from "./message-format";
import { extractCode, restoreCode } from "./pasted-code";
import { isRecapItem, type PastedRecap, readRecap } from "./pasted-recap";

export interface PageLink {
  /** The linked page, as "SEASON/SESSION". */
  readonly page?: string;
  readonly isGuide?: boolean;
}

export interface PastedQuestion extends PageLink {
  readonly kind: "question";
  readonly text: string;
  /** Empty if unknown. */
  readonly by: string;
  /** Whether it came from our form, or at least ends with a signature. */
  readonly isSigned: boolean;
  /** The quotation that the question is about. */
  readonly passage?: string | undefined;
}

export type PastedMessage = PastedQuestion | (PageLink & { readonly kind: "recap"; readonly recap: PastedRecap });

export const pastedLengthMax = 100_000;

const pleasantry =
  /^(?:(?:hi|hello|hey|dear)\b[^?.]{0,30}|(?:many )?(?:thanks|thank you|cheers|best|(?:best |kind )?regards)\b[^?]{0,30})$/i;
const emailAddress = /[<([]?(?:mailto:)?(?<![\w.+-])[\w.+-]{1,64}@(?:[\w-]+\.)+[A-Za-z][\w-]+[>)\]]?/g;
const pageLink =
  /[<[]?\b(?:(?:https?|file):\/\/\S*?\/(sessions|guides)\/([^/\s]+)\/([\w%-]+)|[\w-]+:\/\/idsrg\.reading-group\/session\?id=([\w%-]+)&season=([^&\s]+))\S*$/;
/** The name before a link: on a line of its own, or after the question if a chat has joined the lines. */
const signature = /(?:^(?:[—–]|--?)|\s—(?=[^—?]*,$)|\s—(?=$))\s*([^—?]{0,80}?),?$/;
const ownQuestion = new RegExp(`^${labels.question}(.*?)(?: ${labels.passage}[“"](.*)[”"])?$`);
const announcement = new RegExp(
  `^(?:${[
    String.raw`${labels.next}[^?]{0,60}\d[^?]{0,40}: `,
    `${labels.moved}“`,
    String.raw`${labels.skipped}[^?]{0,30}\.$`,
    `(?:${labels.prepare}|${labels.paper})<?http`,
  ].join("|")})`,
);
const linkLengthMax = 500;

function linkIn(line: string): (PageLink & { readonly start: number }) | undefined {
  const offset = line.lastIndexOf(" ") + 1;
  const match = line.length - offset > linkLengthMax ? null : pageLink.exec(line.slice(offset));
  if (!match) return undefined;
  const [, kind, season, id, editorId, editorSeason] = match;
  const page = safeDecodeUri(`${season ?? editorSeason}/${id ?? editorId}`);
  return { page, isGuide: kind === "guides", start: offset + match.index };
}

/** `members` are the names that count as such even where nothing marks them, as in "Ife: Why?". */
export function parsePastedMessages(pasted: string, members: readonly string[] = []): readonly PastedMessage[] {
  const messages = withRecapsJoined(splitMessages(pasted));
  const known = [...members, ...messages.flatMap(({ sender }) => senderName(sender) || [])];
  return messages.flatMap((message) => readMessage(message, known));
}

const isRecapStart = (line: string): boolean => line.startsWith(labels.recap);
const isRecapEnd = (line: string): boolean => line.startsWith(labels.recapEnd);

/** A chat limits the length of a message, so a long recap arrives as several, perhaps with others' in between. */
function withRecapsJoined(messages: readonly CopiedMessage[]): readonly CopiedMessage[] {
  const absorbed = new Set<CopiedMessage>();
  return messages.flatMap((message, at) => {
    const { sender, lines } = message;
    if (absorbed.has(message)) return [];
    if (lines.findLastIndex(isRecapStart) <= lines.findLastIndex(isRecapEnd)) return message;
    const isPart = (line: string): boolean => isRecapItem(line) || isRecapStart(line) || isRecapEnd(line);
    const later = messages.slice(at + 1).filter((each) => each.sender === sender && each.lines.some(isPart));
    const last = later.findIndex((each) => each.lines.some((line) => isRecapStart(line) || isRecapEnd(line)));
    const parts = later[last]?.lines.some(isRecapStart) === false ? later.slice(0, last + 1) : [];
    for (const part of parts) absorbed.add(part);
    return { ...message, lines: [message, ...parts].flatMap((each) => each.lines) };
  });
}

function readMessage(message: CopiedMessage, members: readonly string[]): readonly PastedMessage[] {
  const { lines } = message;
  const start = lines.findIndex(isRecapStart);
  const found = lines.findIndex((line, at) => at > start && isRecapEnd(line));
  const end = found < 0 ? lines.length : found;
  const recap = start < 0 ? undefined : readRecap(lines.slice(start, end), found >= 0);
  if (!recap) return signedParts(message).flatMap((part) => questionsIn(part, members));
  const { page } = linkIn(lines[end] ?? "") ?? {};
  return [
    ...readMessage({ ...message, lines: lines.slice(0, start) }, members),
    { kind: "recap", recap, ...(page !== undefined && { page }) },
    ...readMessage({ ...message, lines: lines.slice(end + 1) }, members),
  ];
}

interface Part extends CopiedMessage {
  /** Undefined without a signature. */
  readonly signedBy: string | undefined;
  readonly link: PageLink;
}

/** Cuts a message after each signature or link, and before each of our own questions. */
function signedParts(message: CopiedMessage): readonly Part[] {
  const parts: Part[] = [];
  let lines: string[] = [];
  const close = (signedBy?: string, link: PageLink = {}): void => {
    parts.push({ ...message, lines, signedBy, link });
    lines = [];
  };
  const unwrapped = message.lines
    .join("\n")
    // Mail programs wrap a long signature before its link.
    .replace(/^([> ]*[—–][^\n]{0,80}?) *\n[> ]*(?=<?https?:)/gm, "$1 ")
    // A quotation that includes a signature is a forwarded message, not a passage of the paper.
    .replace(/(?:^>.*\n?)+/gm, (quoted) => (/^> ?[—–]/m.test(quoted) ? quoted.replace(/^> ?/gm, "") : quoted));
  for (const line of unwrapped.split("\n").filter((each) => !announcement.test(each))) {
    if (line.startsWith(labels.question)) close();
    const { start, ...link } = linkIn(line) ?? {};
    const rest = line.slice(0, start).trim();
    const signed = start !== undefined || /^[—–]\s*\S/.test(rest) ? signature.exec(rest) : null;
    lines.push(rest.slice(0, signed?.index));
    if (start !== undefined || signed) close(signed?.[1], link);
  }
  close();
  return parts;
}

export const asks = (text: string): boolean => /[?？]/.test(text);

type Asked = Pick<PastedQuestion, "text" | "passage">;

const cleaned = (text: string): string => collapseWhitespace(text.replace(emailAddress, ""));

const countingLeadIn = /\b(?:two|three|four|[2-4]|few|couple|questions)\b.*:$/i;
/** The start of a line that continues the question above it. */
const continuation = /^(?:and|or|but|so|like|if (?:so|not)|i\.e|e\.g|i mean)\b|\b(?:it|that|this|they)\b/i;

/** Turns a chat's message that has a question on each line into a list. */
function withQuestionsListed(lines: readonly string[]): readonly string[] {
  const written = lines.filter(Boolean);
  const isAnnounced = countingLeadIn.test(written[0] ?? "");
  const questions = written.slice(isAnnounced ? 1 : 0);
  const isList = questions.length > 1 && questions.every((line) => /^\p{L}.*[?？]$/u.test(line));
  const areSeparate = isAnnounced || !questions.slice(1).some((line) => continuation.test(line));
  return isList && areSeparate ? questions.map((line) => `- ${line}`) : lines;
}

/** A chat's message is one question, unless it is a list. Other text is split after each question, too. */
function askedIn({ lines, isChat }: Part): readonly Asked[] {
  const [, own, passage] = ownQuestion.exec(cleaned(lines.join(" "))) ?? [];
  if (own !== undefined) return [{ text: own, passage: passage && passageFrom(passage) }];
  const found: { text: string; passage?: string }[] = [];
  const { prose, blocks } = extractCode(lines.join("\n"));
  const items = (isChat ? withQuestionsListed(prose.split("\n")).join("\n") : prose).split(
    /^(?:[-*•]|\d{1,2}[.)])\s+/m,
  );
  // A list below a question may hold its options.
  const hasStem = /[?？]\s*$/.test(items[0] ?? "");
  for (const item of items) {
    const paragraphs = item
      .replace(/^>.*\n(?=[^>\n])/gm, "$&\n")
      .split(/\n{2,}|\n(?<=^[^>\n].*[?？]\n)/m)
      .map((paragraph) => cleaned(paragraph.trim().replace(/\n> ?/g, " ")))
      .filter((paragraph) => paragraph !== "" && !pleasantry.test(paragraph));
    for (const [at, paragraph] of paragraphs.entries()) {
      const last = found.at(-1);
      const isNewItem = at === 0 && last?.text !== "" && (!hasStem || asks(paragraph));
      const isFurther = isNewItem || (!isChat && asks(paragraph) && asks(last?.text ?? ""));
      if (paragraph.startsWith(">")) found.push({ text: "", passage: paragraph.slice(1).trim() });
      else if (last && !isFurther) last.text = `${last.text} ${paragraph}`.trim();
      else found.push({ text: paragraph });
    }
  }
  const code = blocks.map((block) => block.replace(emailAddress, ""));
  return found.map((question) => restoreCode(question, code));
}

function questionsIn(part: Part, members: readonly string[]): readonly PastedQuestion[] {
  const { sender, signedBy, link } = part;
  return askedIn(part)
    .filter(({ text }) => /[\p{L}\p{N}]/u.test(text))
    .map((question, at, { length }) => {
      // If the sender is unknown, attribute only the last question to the signature.
      const isOwn = sender !== "" || at === length - 1;
      const signed = cleanName((isOwn && signedBy) || "");
      // "Priya" adds nothing to "Priya Nair".
      const by = signed === "" || senderName(sender).startsWith(`${signed} `) ? senderName(sender) : signed;
      const asked = by === "" ? splitAsker(question.text, members) : { by };
      return { kind: "question", ...question, ...asked, isSigned: isOwn && signedBy !== undefined, ...(isOwn && link) };
    });
}

const cleanName = (text: string): string => cleaned(text).replace(/,$/, "");

/** Mail programs put quotation marks around a sender's name. */
const senderName = (sender: string): string => cleanName(sender).replace(/^"(.*)"$/, "$1");
