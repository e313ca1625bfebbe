// The "Start here" page: one session to begin or resume, whatever else is in progress, and other ways to get started.
import { formatCount } from "#base/text";
import { escapeHtml, escapeProse, htmlAttributes } from "../markdown/escape";
import { type IconName, renderIcon } from "./icons";
import { renderAction, renderInvitation, renderOpening, renderShelf, type Shelf, type StagedScene } from "./opening";

export interface Shortcut {
  readonly icon: IconName;
  readonly title: string;
  readonly text: string;
  readonly href: string;
}

/** A paper or session that the reader has begun or annotated. */
export interface WorkCard {
  readonly title: string;
  readonly href: string;
  /** Where the reader stopped, or else a byline. */
  readonly detail: string;
  readonly noteCount: number;
  readonly openQuestions: number;
  readonly openTodos: number;
}

/** The session to begin or resume. */
export interface Featured {
  /** The name on its tab, and that name without a number. */
  readonly title: string;
  readonly name: string;
  readonly href: string;
  readonly summary: string;
  /** Where the reader stopped; undefined if they have not begun. */
  readonly place: string | undefined;
  /** Facts for beside the button, such as the next meeting. */
  readonly remarks: readonly string[];
  /** Set if the session is the group's next meeting. The questions are its members'. */
  readonly meeting?: { readonly leadHref: string; readonly questions: readonly string[] };
  readonly staged: StagedScene | undefined;
}

export interface StartHere {
  /** Whether the reader has no progress, notes or group. `featured.staged` then has a sentence to cross out. */
  readonly isNewcomer: boolean;
  readonly featured: Featured;
  /** Everything that is unfinished, apart from `featured`. The most recently read first. */
  readonly inProgress: readonly WorkCard[];
  /** The most recently annotated first. */
  readonly annotated: readonly WorkCard[];
  readonly shelf: Shelf;
  /** The number of the season's readings that are not on this computer, and the link that gets them. */
  readonly missing: { readonly count: number; readonly href: string };
  readonly shortcuts: readonly Shortcut[];
}

const UNFOLDED_MAX = 3;
const BUTTON_NAME_LENGTH_MAX = 22;

/** `still` is the HTML of the newcomer's picture, which is shown until the page's script has loaded. */
export function renderStartHere(page: StartHere, still?: string): string {
  const { href, staged } = page.featured;
  const opening = page.isNewcomer && staged ? renderInvitation({ href, staged, still }) : renderWelcome(page);
  const download =
    page.missing.count === 0
      ? ""
      : ` <a${htmlAttributes({ class: "start-download", href: page.missing.href })}>Get the season’s readings</a>`;
  return `<div class="start-here">${opening}${renderShelf(page.shelf, download)}
<ul class="start-shortcuts">${page.shortcuts.map(renderShortcut).join("")}</ul></div>`;
}

function renderWelcome({ featured, inProgress, annotated }: StartHere): string {
  const { title, name, href, summary, place, remarks, staged, meeting } = featured;
  const stressed = (words: string): string => `<em>${escapeProse(words)}${/[.?!]”?$/.test(words) ? "" : "."}</em>`;
  const greeting = place !== undefined || inProgress.length + annotated.length > 0 ? "Welcome back. " : "";
  const heading = meeting
    ? `Your next meeting is ${stressed(title)}`
    : greeting + (place === undefined ? `Next comes ${stressed(title)}` : `You stopped at ${stressed(place)}`);
  const subject = name.length > BUTTON_NAME_LENGTH_MAX ? "reading" : name;
  const label = place === undefined ? `Start ${subject === name ? "with " : ""}${subject}` : `Continue ${subject}`;
  const words =
    (summary && `<p>${escapeProse(summary)}</p>`) +
    (meeting
      ? renderAction(
          place === undefined ? "Read" : "Continue reading",
          href,
          [...remarks, ...(place === undefined ? [] : [`You stopped at ${place}`])].join(" · "),
          `<a${htmlAttributes({ class: "start-lead", href: meeting.leadHref })}>Lead the meeting</a>`,
        ) + renderQuestions(meeting.questions)
      : renderAction(
          label,
          href,
          [...(place !== undefined && subject !== name ? [title] : []), ...remarks].join(" · "),
        )) +
    renderWork("Also in progress", inProgress) +
    renderWork("Recently annotated", annotated);
  return renderOpening({ heading, words, staged });
}

function renderQuestions(questions: readonly string[]): string {
  if (questions.length === 0) return "";
  const items = questions.slice(0, UNFOLDED_MAX).map((text) => `<li>${escapeProse(text)}</li>`);
  return `<section class="start-work"><h2 class="path-meta">Members have asked</h2><ol>${items.join("")}</ol></section>`;
}

const renderLink = ({ href, title }: Shortcut | WorkCard): string =>
  `<a${htmlAttributes({ href })}>${escapeHtml(title)}</a>`;

function renderWork(heading: string, cards: readonly WorkCard[]): string {
  if (cards.length === 0) return "";
  const items = cards.map((card) => {
    const { detail, noteCount, openQuestions, openTodos } = card;
    const details = [
      escapeHtml(detail),
      noteCount > 0 && formatCount(noteCount, "note"),
      openQuestions > 0 && formatCount(openQuestions, "open question"),
      openTodos > 0 && formatCount(openTodos, "to-do"),
    ];
    return `<li>${renderLink(card)} <span class="path-meta">${details.filter(Boolean).join(" · ")}</span></li>`;
  });
  const list = (some: readonly string[]): string => `<ol>${some.join("")}</ol>`;
  const rest = items.slice(UNFOLDED_MAX);
  const fold = rest.length === 0 ? "" : `<details><summary>${rest.length} more</summary>${list(rest)}</details>`;
  return `<section class="start-work"><h2 class="path-meta">${heading}</h2>${list(items.slice(0, UNFOLDED_MAX))}${fold}</section>`;
}

const renderShortcut = (shortcut: Shortcut): string =>
  `<li>${renderIcon(shortcut.icon)}<div>${renderLink(shortcut)}<p class="path-meta">${escapeHtml(shortcut.text)}</p></div></li>`;
