// The parts that "Start here" and a website's home page share: words beside a live scene, and a shelf of sessions.
import { plural, spellNumber } from "#base/text";
import { escapeHtml, escapeProse, htmlAttributes } from "../markdown/escape";
import type { Casts, GuideScenes, Scene } from "../model/scene";

/** What the page's script plays. With a switch in the page, that is the pair of runs for the scene's first rule. */
export interface StagedScene {
  readonly scene: Scene;
  readonly casts: Casts;
}

/** The session with which a newcomer is greeted. The invitation's words describe its first switch. */
export const firstSession = { season: "summer-2021", id: "s2", lab: "paxos" } as const;

/** Returns a guide's first scene with a sentence to cross out. */
export function firstSwitchScene({ scenes, casts }: GuideScenes): StagedScene | undefined {
  const scene = scenes.find(({ switches, prediction }) => switches[0]?.decisions && !prediction);
  return scene && { scene, casts };
}

interface Opening {
  /** All three are HTML. `still` is shown until the script has loaded. */
  readonly heading: string;
  readonly words: string;
  readonly still?: string | undefined;
  readonly staged: StagedScene | undefined;
}

export function renderOpening({ heading, words, still = "", staged }: Opening): string {
  const stage =
    staged &&
    `<section class="opening-stage" aria-label="Picture"${htmlAttributes({ "data-staged": JSON.stringify(staged) })}>` +
      `<div class="stage-frame scene-cover"><div class="stage-heading"><p class="stage-headline">${escapeHtml(staged.scene.headline)}</p></div>` +
      `<div class="stage-picture">${still}</div><p class="stage-caption"></p></div></section>`;
  return `<div class="opening"><h1>${heading}</h1><div class="opening-words">${words}</div>${stage ?? ""}</div>`;
}

/** `other` is the HTML of a second action. */
export const renderAction = (label: string, href: string, meta: string, other = ""): string =>
  `<p class="opening-action"><a class="primary"${htmlAttributes({ href })}>${escapeHtml(label)} <span aria-hidden="true">→</span></a>${other}
<span class="path-meta">${escapeProse(meta)}</span></p>`;

interface Invitation extends Pick<Opening, "still"> {
  readonly staged: StagedScene;
  /** The link to the first session. */
  readonly href: string;
}

/** Invites a newcomer to break a protocol. The style sheet swaps the two paragraphs when the switch is flipped. */
export function renderInvitation({ href, ...opening }: Invitation): string {
  const sentence = opening.staged.scene.switches[0]?.sentence ?? "";
  const words = `<p class="when-on">Three servers must agree on tea or coffee. This sentence of Paxos sees to it. <b>Cross it out.</b></p>
<p class="when-off">You broke Paxos. Its guide has more sentences like this one, and shows why each is there.</p>
<label class="opening-rule"><input type="checkbox" role="switch" checked autocomplete="off"><span>${escapeProse(sentence)}</span></label>
${renderAction("Start with Paxos", href, "Session 2 of Summer 2021.")}`;
  const heading = "Read the great papers on distributed systems, <em>then try to break them.</em>";
  return renderOpening({ ...opening, heading, words });
}

export interface ShelfCard {
  readonly title: string;
  readonly href: string;
  /** The picture's HTML; empty if there is none. */
  readonly picture: string;
  /** What the session teaches, or when it meets. */
  readonly line: string;
  readonly status?: "new" | "started" | "done";
}

export interface Shelf {
  readonly title: string;
  /** The season's question, and the article that answers it. */
  readonly question?: string | undefined;
  readonly answer?: { readonly title: string; readonly href: string } | undefined;
  readonly cards: readonly ShelfCard[];
}

const statusLabels = { new: "", started: "In progress", done: "✓ Read" } as const;

function renderCard({ title, href, picture, line, status = "new" }: ShelfCard): string {
  const tag = status === "new" ? "" : ` <span class="shelf-status">${statusLabels[status]}</span>`;
  return `<li><div class="shelf-picture" aria-hidden="true">${picture}</div>
<p><a${htmlAttributes({ href })}>${escapeProse(title)}</a>${tag}</p><p class="path-meta">${escapeProse(line)}</p></li>`;
}

/** `action` is HTML for the end of the header. */
export function renderShelf({ title, question, answer, cards }: Shelf, action = ""): string {
  if (cards.length === 0) return "";
  const asked = question === undefined ? "" : ` <p>${escapeProse(question)}</p>`;
  const answered = answer ? ` <a${htmlAttributes({ href: answer.href, title: answer.title })}>Our answer</a>` : "";
  return `<section class="shelf"><header><h2>${escapeProse(title)}</h2>${asked}${answered}${action}</header>
<ol>${cards.map(renderCard).join("")}</ol></section>`;
}

/** Returns a title such as "Summer 2021, in six sessions." */
export const shelfTitle = (season: string, count: number): string =>
  `${season}, in ${spellNumber(count)} ${plural(count, "session")}.`;
