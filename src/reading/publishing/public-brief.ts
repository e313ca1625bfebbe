// The way out for a brief. Its page has left out the private notes, but cannot tell which of the session's texts are
// private, and has no parser to find comments with.
import { lettersAndDigits } from "../../base/text";
import type { ExportedBrief } from "../export/export-brief";
import type { Session } from "../session/session";
import { withoutComments } from "./comments";
import { withoutCopiedLabels } from "./note-link-labels";
import { hasPrivateTag, type Public } from "./privacy";
import { shownTextOf } from "./withheld-passages";

/** A shorter text, such as the label "Summary", may occur in a private passage by chance. */
const quotationLengthMin = 12;

const readingNames = (session: Session | undefined): string | undefined =>
  session?.readings.map(({ title }) => title).join("\n");

/** A website's sessions have nothing private, so it passes none. */
export function publicBrief(brief: ExportedBrief, session?: Session): Public<ExportedBrief> {
  const [written = "", shown = ""] = session?.publicVersion
    ? [session, session.publicVersion].map((each) => lettersAndDigits(shownTextOf(each)))
    : [];
  const questions = new Set(session?.points.map(({ text }) => lettersAndDigits(text)));
  const isPrivate = (text: string): boolean => {
    const letters = lettersAndDigits(text);
    const isDistinctive = letters.length >= quotationLengthMin || questions.has(letters);
    return hasPrivateTag(text) || (isDistinctive && written.includes(letters) && !shown.includes(letters));
  };
  const lists = brief.lists.map(({ title, items }) => ({
    title,
    items: items
      .filter(({ context, text }) => ![text, ...context.split(" · ")].some(isPrivate))
      .map((item) => ({
        ...item,
        context: withoutComments(item.context),
        text: withoutCopiedLabels(withoutComments(item.text)).trimEnd(),
      }))
      .filter(({ context, text, picture }) => context !== "" || text !== "" || picture !== undefined),
  }));
  // The title may name a private reading by its short name, which has no tag.
  const isTitlePrivate =
    hasPrivateTag(brief.title) || readingNames(session) !== readingNames(session?.publicVersion ?? session);
  const filtered: ExportedBrief = { ...brief, title: isTitlePrivate ? "My brief" : brief.title, lists };
  return filtered as Public<ExportedBrief>;
}
