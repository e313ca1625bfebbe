// The way out for a notebook. Its page has left out the private notes, but cannot tell which of the session's texts are
// private, and has no parser for the gate. Each item goes whole or not at all.
import { formatCount, lettersAndDigits } from "#base/text";
import type { ExportedNotebook } from "./export-notebook";
import { placeInGuide } from "./notebook";
import type { Session } from "../model/session";
import { hasDoubtfulLink } from "../publishing/doubtful-links";
import { passesGate } from "../publishing/gate";
import { hasCommentMark, hasPrivateMarks, hasPrivateTag, type Public, publicSession } from "../publishing/privacy";
import {
  allPublished,
  type KnownText,
  searchedLettersOf,
  shownTextOf,
  textAround,
  withheldIn,
} from "../publishing/withheld-passages";

/** A shorter text, such as the label "Summary", may occur in a private passage by chance. */
const quotationLengthMin = 12;

const readingNames = (session: Session | undefined): string | undefined =>
  session?.readings.map(({ title }) => title).join("\n");

type Item = ExportedNotebook["lists"][number]["items"][number];

const answersIn = ({ scenes }: Session): readonly { readonly question: string; readonly text: string }[] =>
  scenes.flatMap(
    ({ prediction }) => prediction?.answers.map(({ text }) => ({ question: prediction.question, text })) ?? [],
  );

/** A guess has its prediction's question as its context, and quotes the answers. */
function isPrivateGuess({ context, text }: Item, session: Session): boolean {
  const quoted = (each: Session): number =>
    answersIn(each).filter((answer) => answer.question === context && text.includes(`“${answer.text}`)).length;
  return quoted(session) > quoted(publicSession(session));
}

/** A quotation of the page skips what the page hides, such as a scene's headline, so it is compared piece by piece. */
function quotesPrivateText({ context }: Item, session: Session, { isGone }: KnownText): boolean {
  const passage = context.split(" · ").includes(placeInGuide) ? /(?:^| · )“([^]*)”/.exec(context)?.[1] : undefined;
  return passage !== undefined && (withheldIn(session)(passage) || isGone?.(passage) === true);
}

/** A website's sessions have nothing private, so it passes none. */
export function publicNotebook(
  notebook: ExportedNotebook,
  session?: Session,
  known = session ? textAround(session, { sessions: [] }) : allPublished,
): Public<ExportedNotebook> {
  const [written = "", shown = ""] = session?.publicVersion
    ? [session, session.publicVersion].map(shownTextOf).map(searchedLettersOf)
    : [];
  const questions = new Set(session?.points.map(({ text }) => lettersAndDigits(text)));
  const isPrivate = (text: string): boolean => {
    const letters = lettersAndDigits(text);
    const isDistinctive = letters.length >= quotationLengthMin || questions.has(letters);
    return hasPrivateTag(text) || (isDistinctive && written.includes(letters) && !shown.includes(letters));
  };
  const isShown = (item: Item): boolean =>
    ![item.text, item.code ?? "", ...item.context.split(" · ")].some(isPrivate) &&
    passesGate(item.text) &&
    // A quotation is not Markdown, so any mark in it may be the reader's.
    !hasCommentMark(item.context + (item.code ?? "")) &&
    !hasDoubtfulLink(item.text, known) &&
    !(session && (isPrivateGuess(item, session) || quotesPrivateText(item, session, known)));
  const lists = notebook.lists.map(({ title, items }) => ({ title, items: items.filter(isShown) }));
  const omitted = notebook.lists.flatMap(({ items }) => items).length - lists.flatMap(({ items }) => items).length;
  // The title may name a private reading by its short name, which has no tag.
  const isTitlePrivate =
    hasPrivateMarks(notebook.title) || readingNames(session) !== readingNames(session?.publicVersion ?? session);
  const subtitle = [
    !hasPrivateMarks(notebook.subtitle) && notebook.subtitle,
    omitted > 0 && `Leaves out ${formatCount(omitted, "item")} that may be private`,
  ];
  const title = isTitlePrivate ? "My notes" : notebook.title;
  const shownNotebook: ExportedNotebook = { ...notebook, title, subtitle: subtitle.filter(Boolean).join(" · "), lists };
  return shownNotebook as Public<ExportedNotebook>;
}
