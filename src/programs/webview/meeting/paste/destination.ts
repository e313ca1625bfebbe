// Finds the meeting that a pasted message is for.
import type { PastedMessage } from "#reading/chat/pasted-messages";
import { directPdfUrl } from "#reading/papers/identity/pdf-url";
import { arabicNumber, chapterWordPattern, numberPattern, overlaps } from "#reading/papers/books/section-ranges";
import type { AgendaSession } from "#programs/wire/meeting";

type Sessions = readonly AgendaSession[];

/** Without dates, the next meeting is the first that is not over. Once a season has ended, it is the last. */
export const nextSession = (sessions: Sessions): AgendaSession | undefined =>
  sessions.find(({ isNext }) => isNext) ?? sessions.find(({ isOver }) => !isOver) ?? sessions.at(-1);

/** A link to a guide leads to the session on that paper. A recap without a link has its session's title. */
export function linkedSession(message: PastedMessage, sessions: Sessions): AgendaSession | undefined {
  const { page = "", isGuide } = message;
  const recapTitle = message.kind === "recap" && page === "" ? message.recap.title : undefined;
  const [found, another] =
    [
      sessions.filter(({ names }) => !isGuide && names.includes(page)),
      sessions.filter(({ guides }) => guides.includes(page)),
      sessions.filter(
        ({ title }) => recapTitle === title || [" (", " — "].some((next) => recapTitle?.startsWith(title + next)),
      ),
    ].find(({ length }) => length > 0) ?? [];
  return another ? undefined : found;
}

/** Is equal for the forms in which a chat may carry one address. */
const urlKey = (url: string): string =>
  directPdfUrl(url.replace(/(?<![).,;:!?])[).,;:!?]+$/, ""))
    .toLowerCase()
    .replace(/^https?:\/\/(?:www\.)?|#.*|[?&]utm_[^&#]*/g, "")
    .replace(/\/$/, "");

/** Slack writes a link as "<URL|label>". */
const urlPattern = /https?:\/\/[^\s<>|"“”]+/gi;
const chapterPattern = new RegExp(String.raw`(?<![\p{L}\d])${chapterWordPattern} ?(?!I )(${numberPattern})`, "giu");
/** Only at the start, because protocols have numbered sessions too. */
const meetingPattern = /^\W*(?:(?:a )?question )?for (?:session|meeting) #?(\d+)\b/i;

/**
 * Returns the meeting that a question names, by its number or by its reading's URL or chapter. An earlier meeting does
 * not count, and the next meeting wins if the question names its reading too.
 */
export function sessionNamedIn(question: string, sessions: Sessions): AgendaSession | undefined {
  const urls = (question.match(urlPattern) ?? []).map(urlKey);
  const mentions = [...question.replace(urlPattern, "").matchAll(chapterPattern)];
  const numbers = mentions.map(([, number = ""]) => arabicNumber(number));
  const coming = sessions.filter(({ isOver }) => !isOver);
  const byUrl = coming.filter(({ links }) => links.some((link) => urls.includes(urlKey(link))));
  // The chapters of a book may all have its URL.
  const byChapter = (byUrl.length > 0 ? byUrl : coming).filter(({ chapters }) =>
    chapters.some((range) => numbers.some((number) => overlaps(range, number))),
  );
  const byNumber = coming.filter(({ number }) => number === Number(meetingPattern.exec(question)?.[1]));
  const named = [byNumber, byChapter].find(({ length }) => length > 0) ?? byUrl;
  return named.find(({ isNext }) => isNext) ?? named[0];
}
