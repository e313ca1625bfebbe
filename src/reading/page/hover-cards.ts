// Renders hover cards for glossary terms and for links to readings, discussion points and sessions. They are templates,
// which the page script displays on demand.
import { htmlAttributes, escapeHtml, escapeProse } from "../markdown/escape";
import { glossaryCardName } from "../render/glossary-plugin";
import { linkAttributes } from "../render/link-attributes";
import type { UrlFor } from "../render/markdown-context";
import { hoverCardName } from "../render/links-plugin";
import { shadingIf } from "../markdown/shading-plugin";
import { shortAuthors } from "../model/citation";
import { papersOfGuide } from "../papers/identity/known-papers";
import { sessionIdLookup } from "../session/season-ids";
import type { GlossaryEntry, Reading, Season, SeasonLink, Session } from "../model/session";
import { isText } from "../model/reading-kind";
import { readingNoun } from "../session/reading-noun";

export function renderHoverCards(season: Season, session: Session, urlFor?: UrlFor): string {
  const findSessionId = sessionIdLookup(season);
  const links = new Map(session.seasonLinks.map((link) => [hoverCardName(link.kind, link.id), link]));
  const linked = [...links].flatMap(([name, link]) => {
    const targetSession = season.sessions.find(({ id }) => id === findSessionId(link.kind, link.id));
    const content = targetSession ? cardFor(link, targetSession, session, urlFor) : guideCard(link.id);
    return content === undefined ? [] : [template(name, content)];
  });
  const files = [{ season, session }, ...(session.borrowed ?? []).filter(({ isRelated }) => !isRelated)];
  const words = files
    .flatMap((file) => [...file.session.key, ...(file.season.glossary ?? [])])
    .filter(({ word }, at, all) => all.findIndex((each) => each.word === word) === at);
  return [...linked, ...words.map((word) => template(glossaryCardName(word.word), keyWord(word)))].join("\n");
}

function template(name: string, content: string): string {
  return `<template${htmlAttributes({ "data-card": name })}>${content}</template>`;
}

/**
 * Renders a glossary entry. In a table that translates between two vocabularies, each side is labelled with its column.
 */
function keyWord({ word, meaning, from, to }: GlossaryEntry): string {
  if (from === "Term") return `<p class="card-title">${escapeHtml(word)}</p><p>${escapeHtml(meaning)}</p>`;
  const side = (column: string, words: string): string =>
    `${column === "" ? "" : `<span class="key-column">${escapeHtml(column)}:</span> `}${escapeHtml(words)}`;
  return `<p>${side(from, word)}</p><p class="card-title">${side(to, meaning)}</p>`;
}

function cardFor(
  { kind, id }: SeasonLink,
  targetSession: Session,
  currentSession: Session,
  urlFor?: UrlFor,
): string | undefined {
  const sessionLine =
    targetSession === currentSession ? "" : `<p class="facts">${escapeHtml(sessionName(targetSession))}</p>`;
  switch (kind) {
    case "session":
      return `<p class="card-title">${escapeHtml(sessionName(targetSession))}</p>${standfirst(targetSession)}`;
    case "point": {
      const point = targetSession.points.find((each) => each.id === id);
      return point && `<p class="card-title">${escapeProse(point.text)}</p>${sessionLine}`;
    }
    case "reading": {
      const reading = targetSession.readings.find((each) => each.id === id);
      return (
        reading &&
        `<p class="card-title"><cite>${escapeHtml(reading.title)}</cite></p><p class="facts">${renderReadingDetails(reading)}</p>${sessionLine}${link(reading, targetSession, urlFor)}`
      );
    }
  }
}

/** Describes a built-in guide in another season by its papers. */
function guideCard(name: string): string | undefined {
  const papers = papersOfGuide(name).map(
    ({ title, authors, year }) =>
      `<p class="card-title">Guide to <cite>${escapeHtml(title)}</cite></p>` +
      `<p class="facts">${escapeHtml(`${shortAuthors(authors)}, ${year}`)}</p>`,
  );
  return papers.length === 0 ? undefined : papers.join("");
}

function sessionName({ number, title }: Session): string {
  return number < 1 ? title : `Session ${number}: ${title}`;
}

function standfirst(session: Session): string {
  return session.standfirst === undefined ? "" : `<p>${escapeProse(session.standfirst)}</p>`;
}

function link(reading: Reading, targetSession: Session, urlFor?: UrlFor): string {
  if (isText(reading.kind)) {
    const link = htmlAttributes(
      linkAttributes({ kind: "paper", reading: reading.id, session: targetSession.id }, urlFor),
    );
    return `<p class="card-link"><a${link}>Open the ${readingNoun(reading.kind, reading.title)}</a></p>`;
  }
  if (reading.link === undefined) return "";
  return `<p class="card-link"><a${htmlAttributes({ class: "external", href: reading.link, title: reading.link })}>Open the ${reading.kind}</a></p>`;
}

/** Renders authors, year and venue as spans, which the stylesheet separates. Shades those that `shown` lacks. */
export function renderReadingDetails(reading: Reading, shown = reading): string {
  const factsOf = ({ authors, year, venue, kind }: Reading) => [
    authors.join(", "),
    year,
    venue,
    kind === "paper" ? undefined : kind,
  ];
  return factsOf(reading)
    .filter((fact) => fact !== undefined && fact !== "")
    .map(
      (fact) => `<span${htmlAttributes(shadingIf(!factsOf(shown).includes(fact)))}>${escapeHtml(String(fact))}</span>`,
    )
    .join(" ");
}
