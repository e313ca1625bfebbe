// The "Start here" page: one session to begin or resume, whatever else is in progress, and other ways to get started.
import { firstSentence, formatCount, plural, spellNumber, upperFirst } from "../../base/text";
import { escapeHtml, escapeProse, htmlAttributes, withCurlyQuotes } from "../markdown/escape";
import { outlineOf } from "../path/outline";
import { partOf, type PartSummary, summariseParts } from "../path/parts";
import { partTitle, resumeLabel, type StepOutline } from "../path/path";
import { resumeStep, isStarted, type PathProgress } from "../path/progress";
import { guideAuthor } from "../session/point-header";
import { withNumber, type Season, type Session } from "../session/session";
import { type IconName, renderIcon } from "./icons";

export interface SessionCard {
  readonly session: Session;
  readonly title: string;
  readonly href: string;
  readonly date: string | undefined;
}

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

export interface StartHere {
  /** Everything that is unfinished, apart from `featured`. The most recently read first. */
  readonly inProgress: readonly WorkCard[];
  /** The most recently annotated first. */
  readonly annotated: readonly WorkCard[];
  /** Set for a newcomer, for whom `following` is this whole season. */
  readonly season: Season | undefined;
  readonly featured: SessionCard;
  /** The featured session's image URL for each kind of theme. */
  readonly picture: { readonly light: string; readonly dark: string } | undefined;
  /** Why the featured session is offered. */
  readonly reason: string;
  readonly progress: PathProgress;
  /** The featured session's steps, as this reader sees them. */
  readonly steps: readonly StepOutline[];
  readonly noteCount: number;
  readonly following: readonly SessionCard[];
  readonly shortcuts: readonly Shortcut[];
  readonly forwardHref: string;
}

const FOLLOWING_MAX = 6;
const CARDS_PER_ROW = 3;
const UNFOLDED_MAX = 6;
const BUTTON_NAME_LENGTH_MAX = 16;

export function renderStartHere(page: StartHere): string {
  const { season, steps, progress } = page;
  const step = isStarted(progress) ? resumeStep(steps, progress) : undefined;
  const heading = step
    ? `Welcome back. You stopped at <em>${escapeHtml(step.name)}${/[.?!]”?$/.test(step.name) ? "" : "."}</em>`
    : page.annotated.length > 0
      ? `Welcome back. <em>Pick up where your notes end.</em>`
      : `Read the great papers on distributed systems, <em>then try to break them.</em>`;
  const feature = renderFeature(page);
  const work = renderWork("Also in progress", page.inProgress) + renderWork("Recently annotated", page.annotated);
  const following = season ? renderSeason(season, page.following) : renderFollowing(page);
  const isCrowded = work !== "" || season !== undefined || page.following.length > CARDS_PER_ROW;
  const forward = htmlAttributes({
    class: "primary path-forward",
    href: page.forwardHref,
    "aria-keyshortcuts": "Control+Enter Meta+Enter",
  });
  return `<div class="path open"><div class="path-body"><div class="start-here${isCrowded ? " crowded" : ""}"><h1>${heading}</h1>
${season ? following + feature : (step ? feature + work : work + feature) + following}
<ul class="start-grid start-shortcuts">${page.shortcuts.map(renderShortcut).join("")}</ul></div></div>
<nav class="path-bar" aria-label="Session"><p class="path-hint">Your place is saved, so you can stop at any time.</p>
<a${forward}>${escapeHtml(step ? resumeLabel(step) : startLabel(page))} <span aria-hidden="true">→</span></a></nav></div>`;
}

function startLabel({ featured: { session } }: StartHere): string {
  const name = session.short ?? session.title;
  return name.length > BUTTON_NAME_LENGTH_MAX ? "Start reading" : `Start with ${name}`;
}

const renderLink = ({ href, title }: SessionCard | Shortcut | WorkCard): string =>
  `<a${htmlAttributes({ href })}>${escapeHtml(title)}</a>`;

const summaryOf = ({ session }: SessionCard): string => outlineOf(session).summary ?? "";

const renderPicture = (picture: NonNullable<StartHere["picture"]>): string =>
  `<div class="poster">${Object.entries(picture)
    .map(([theme, src]) => `<img alt=""${htmlAttributes({ class: theme, src })}>`)
    .join("")}</div>`;

function renderCards(cards: readonly SessionCard[]): string {
  const detailOf = (card: SessionCard): string => escapeProse(card.date ?? firstSentence(summaryOf(card)));
  const items = cards.map(
    (card) => `<li class="card">${renderLink(card)}<p class="path-meta">${detailOf(card)}</p></li>`,
  );
  return `<ol class="start-grid">${items.join("")}</ol>`;
}

function renderSeason({ title, group, question }: Season, all: readonly SessionCard[]): string {
  const cards = all.filter(({ session }) => !session.closing);
  const closing = all.find(({ session }) => session.closing);
  const answer = closing ? ` Our answer: ${renderLink(closing)}` : "";
  const count = `${upperFirst(spellNumber(cards.length))} ${plural(cards.length, "session")}`;
  const asked = question === undefined ? "" : `<h2>${escapeProse(question)}</h2>`;
  const evenings = cards.map((card) => ({
    ...card,
    title: withNumber(card.session, withCurlyQuotes(card.session.title)),
  }));
  return `<section class="start-season"><p class="path-meta"><b>${escapeHtml(title)}</b> ·
${count}${group && ` with the ${escapeHtml(group)}`}. Start with any of them.${answer}</p>
${asked}${renderCards(evenings)}</section>`;
}

function renderFeature(page: StartHere): string {
  const { featured, picture, progress, steps, reason } = page;
  const current = resumeStep(steps, progress);
  const parts = summariseParts(steps, progress).map((summary, at) => {
    const mark =
      summary.status === "done"
        ? `<i class="done" role="img" aria-label="Done">✓</i>`
        : `<i aria-hidden="true">${at + 1}</i>`;
    return `<li${current && summary.part === partOf(current) ? ' aria-current="step"' : ""}>${mark}${partTitle(summary.part)}
<span class="path-meta">${describePart(summary, page)}</span></li>`;
  });
  return `<section class="card start-feature"><div><p class="eyebrow">${escapeProse(reason)}</p>
<h2 class="path-heading">${renderLink(featured)}</h2><p>${escapeProse(summaryOf(featured))}</p>
<ol>${parts.join("")}</ol></div>${picture ? renderPicture(picture) : ""}</section>`;
}

function describePart({ part }: PartSummary, { featured, noteCount }: StartHere): string {
  if (part === "ready") return noteCount === 0 ? "" : `${formatCount(noteCount, "note")} so far`;
  const asked = featured.session.points.filter(({ by }) => by !== undefined && by !== guideAuthor).length;
  return part === "check" && asked > 0 ? `${formatCount(asked, "question")} from members` : "";
}

function renderFollowing({ following }: StartHere): string {
  if (following.length === 0) return "";
  return `<section><h2 class="path-label">After that</h2>${renderCards(following.slice(0, FOLLOWING_MAX))}</section>`;
}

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
    return `<li class="card">${renderLink(card)}<p class="path-meta">${details.filter(Boolean).join(" · ")}</p></li>`;
  });
  const list = (some: readonly string[]): string => `<ol class="start-grid">${some.join("")}</ol>`;
  const rest = items.slice(UNFOLDED_MAX);
  const fold = rest.length === 0 ? "" : `<details><summary>${rest.length} more</summary>${list(rest)}</details>`;
  return `<section class="start-work"><h2 class="path-label">${heading}</h2>${list(items.slice(0, UNFOLDED_MAX))}${fold}</section>`;
}

const renderShortcut = (shortcut: Shortcut): string =>
  `<li>${renderIcon(shortcut.icon)}<div>${renderLink(shortcut)}<p class="path-meta">${escapeHtml(shortcut.text)}</p></div></li>`;
