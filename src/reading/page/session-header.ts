// Renders the header of a session's page: its title, papers, meeting and agenda. What depends on the reader goes into
// slots (see src/programs/prerendered). The page script reads the path and the agenda from attributes.
import { escapeHtml, escapeProse, htmlAttributes } from "../markdown/escape";
import { linkAttributes } from "../render/link-attributes";
import type { UrlFor } from "../render/markdown-context";
import { shadingIf } from "../markdown/shading-plugin";
import type { Agenda } from "../meeting/agenda";
import { type FullPath, hasGuide, type PathReading } from "../path/path";
import type { PathProgress } from "../path/progress";
import type { Casts, Scene } from "../model/scene";
import { guideAuthor } from "../model/point-header";
import { isRecording, isText } from "../model/reading-kind";
import { ownTextAnchor } from "../model/anchor";
import { shortAuthors } from "../model/citation";
import { renderRelated } from "./related";

/** Each slot is an element of the class `header-NAME`. */
export type HeaderSlot = "choice" | "start" | "ask" | "shared" | "actions" | "decline";

interface SlotContext {
  readonly full: FullPath;
  readonly hasDate: boolean;
}

/** What is known before the page script runs. The script supplies whatever is omitted. */
export interface Prerendered {
  /** The reader's likely time zone. The page script corrects the time if it finds another. */
  readonly zone?: string;
  /** Set once the meeting is over. The page then omits its time and its controls. */
  readonly isPast?: boolean;
  readonly progress?: PathProgress;
  /** The id of the scene with which the page opens, if that is not the first. */
  readonly scene?: string | undefined;
  /** Returns the HTML of a ready-made picture of the scene with which the page opens. */
  readonly cover?: ((scene: Scene, casts: Casts) => string | undefined) | undefined;
  readonly slots?: ((context: SlotContext) => (slot: HeaderSlot) => string) | undefined;
}

interface SessionHeader extends Pick<Prerendered, "isPast" | "slots"> {
  readonly path: FullPath;
  readonly agenda: Agenda;
  readonly masthead: string;
  /** The HTML of the meeting's time, place and material. */
  readonly meeting: string;
  /** The meeting's day or instant in ISO form, unless it has none or is cancelled. */
  readonly date: string | undefined;
  readonly banner: string;
  /** Whether a text of the session's own follows a borrowed guide. */
  readonly hasDetails: boolean;
  readonly urlFor: UrlFor | undefined;
}

const AGENDA_ROWS_MAX = 3;

export const headerAttributes = (path: FullPath, agenda: Agenda): string =>
  htmlAttributes({ class: "session-header", "data-path": JSON.stringify(path), "data-agenda": JSON.stringify(agenda) });

export function renderHeader(header: SessionHeader): string {
  const { path, agenda, masthead, banner, hasDetails, slots, date, urlFor } = header;
  const slot = slots?.({ full: path, hasDate: date !== undefined }) ?? (() => "");
  const readings = path.readings.map(
    (each, index) => renderCitation(each, path.readings[index - 1], header) + renderRelatedGuide(each),
  );
  const uncited = path.related.filter(({ id }) => !path.readings.some((cited) => cited.id === id));
  const related = uncited.length > 0 ? renderRelated(uncited, urlFor) : "";
  const suggestion = renderSuggestion(path, agenda.file ? slot("decline") : undefined, urlFor);
  const details = hasDetails ? `<p class="header-links"><a href="#${ownTextAnchor}">Details and notes</a></p>` : "";
  return (
    `<div${headerAttributes(path, agenda)}>${banner}${masthead}${readings.join("")}${related}${suggestion}` +
    `${renderMeeting(header, slot("actions"))}${details}${renderChoiceSlot(path, slot("choice"))}` +
    `${agenda.file ? renderAgenda(header, slot("ask"), slot("shared")) : ""}</div>`
  );
}

/** A group's own meeting has a row of actions until it is over. */
function renderMeeting({ meeting, date, agenda, isPast }: SessionHeader, actions: string): string {
  if (!agenda.file || isPast) return meeting;
  const attributes = htmlAttributes({ class: "header-meeting", "data-date": date });
  return `<div${attributes}><div>${meeting}<p class="header-actions">${actions}</p></div></div>`;
}

/** Returns the element in which the reader chooses a paper, or nothing if the session offers no choice. */
export const renderChoiceSlot = ({ readings }: FullPath, content = ""): string =>
  readings.some(({ isOption }) => isOption) ? `<div class="header-choice">${content}</div>` : "";

const guideLink = (session: string, anchor: string, html: string): string =>
  `<a${htmlAttributes(linkAttributes({ kind: "session", session, anchor }, undefined))}>${html}</a>`;

/** Returns the words before a citation. An article that several readings share is announced once. */
function citationLead({ article, kind }: PathReading, previous: PathReading | undefined): string {
  if (!article) return kind === "lecture" ? "To watch:" : kind === "podcast" ? "To listen to:" : "To read:";
  const isShared =
    !previous?.isOption && previous?.article?.step === article.step && previous.article.guide === article.guide;
  return isShared ? "and to" : `Our ${article.minutes}-minute guide to`;
}

/** A paper that is one of several options is named where the reader chooses. One without a guide gets a button. */
function renderCitation(
  reading: PathReading,
  previous: PathReading | undefined,
  { path, urlFor }: SessionHeader,
): string {
  const { id, kind, link, authors, title, year, isOption, isPrivate } = reading;
  if (isOption) return "";
  const open =
    isText(kind) || isRecording(kind) ? linkAttributes({ kind: "paper", reading: id }, urlFor) : link && { href: link };
  const cite = `<cite>${escapeHtml(title)}</cite>`;
  const byline = escapeHtml([shortAuthors(authors), year].filter(Boolean).join(", "));
  if (open && !hasGuide(path)) {
    const label = `${kind === "lecture" ? "Watch" : kind === "podcast" ? "Listen to" : "Read"} the ${reading.noun}`;
    const details = [title !== path.title && cite, byline].filter(Boolean).join(" · ");
    return (
      `<p class="header-reading is-leading"${htmlAttributes(shadingIf(isPrivate))}>` +
      `<a${htmlAttributes({ ...open, class: "primary" })}>${label}</a> <span>${details}</span></p>`
    );
  }
  return (
    `<p class="header-reading"${htmlAttributes(shadingIf(isPrivate))}>${citationLead(reading, previous)} ` +
    `${open ? `<a${htmlAttributes(open)}>${cite}</a>` : cite}${byline && ` (${byline})`}</p>`
  );
}

function renderRelatedGuide({ title, guide, hasWrittenPlan, isPrivate }: PathReading): string {
  if (!guide?.isRelated || guide.lab === undefined || hasWrittenPlan) return "";
  const run = htmlAttributes(linkAttributes({ kind: "lab", reference: { lab: guide.lab } }, undefined));
  return (
    `<p class="header-related"${htmlAttributes(shadingIf(isPrivate))}><cite>${escapeHtml(title)}</cite> has no guide of its own. ` +
    `Its <a class="run-link"${run}>simulation</a> comes from the guide to a related paper, ` +
    `${guideLink(guide.session, "guide", `<cite>${escapeHtml(guide.title)}</cite>`)}.</p>`
  );
}

/** `decline` is the control that removes the suggestion, if the reader can edit the session. */
function renderSuggestion(
  { relatedIdea, picture }: FullPath,
  decline: string | undefined,
  urlFor: UrlFor | undefined,
): string {
  if (relatedIdea === undefined || !picture) return "";
  const run = htmlAttributes(linkAttributes({ kind: "lab", reference: picture }, urlFor));
  return (
    `<p class="header-related">The title suggests a related simulation, <a class="run-link"${run}>${escapeHtml(relatedIdea)}</a>. ` +
    `It shows the general idea, which may differ from the reading.` +
    `${decline === undefined ? "" : ` <span class="header-decline">${decline}</span>`}</p>`
  );
}

/** Lists the start of the agenda. Only one question of the guide is shown, because the path has them all. */
function renderAgenda({ agenda: { questions }, isPast }: SessionHeader, ask: string, shared: string): string {
  // The page script opens the question in the discussion.
  const question = (id: string, text: string): string =>
    `<button${htmlAttributes({ type: "button", "data-question": id })}>${escapeProse(text)}</button>`;
  const rest = (count: number): string => `<button type="button" class="link" data-question="">${count} more</button>`;
  const row = (link: string, source: string, more: number): string =>
    `<li>${link} <span>${[source, more > 0 && rest(more)].filter(Boolean).join(", with ")}</span></li>`;
  const own = questions.filter(({ under, guide, hands }) => under === undefined && !guide && !hands);
  const [first, ...others] = questions.filter(({ guide }) => guide);
  const rows = own
    .slice(0, AGENDA_ROWS_MAX)
    .map(({ id, text, by }, at) =>
      row(
        question(id, text),
        by === undefined ? "From your group" : `From ${by === guideAuthor ? "the guide" : escapeHtml(by)}`,
        at === AGENDA_ROWS_MAX - 1 ? own.length - AGENDA_ROWS_MAX + (first ? others.length + 1 : 0) : 0,
      ),
    );
  if (first?.guide && rows.length < AGENDA_ROWS_MAX)
    rows.push(row(question(first.guide.point, first.text), "From the guide", others.length));
  if (rows.length === 0) return "";
  const title = isPast ? "Your group discussed" : "Your group will discuss";
  return (
    `<section class="header-agenda" aria-label="${title}">` +
    `<p><span class="path-label">${title}</span>${isPast ? "" : `<span class="header-ask">${ask}</span>`}</p>` +
    `<ul class="header-shared">${shared}</ul><ul>${rows.join("")}</ul></section>`
  );
}
