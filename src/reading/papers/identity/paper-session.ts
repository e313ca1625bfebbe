// Makes a session for a single paper: a draft file for a group, or an undated one for a standalone PDF.
import { collapseWhitespace, foldText } from "#base/text";
import { escapeMarkdown } from "../../markdown/text-as-markdown";
import type { Reading, Session } from "../../model/session";
import type { Publication } from "./publication";
import { resolvePaper } from "./resolve-paper";

interface PaperSession extends Omit<Publication, "kind"> {
  readonly kind?: Reading["kind"] | undefined;
  readonly note?: string | undefined;
  readonly id: string;
  readonly number: number;
  /** The reading's id, by which notes cite the paper. */
  readonly reading: string;
  readonly title: string;
  readonly authors?: readonly string[] | undefined;
  readonly labs: readonly string[];
}

/** The plain text with which a new session starts. */
export interface SessionText {
  readonly abstract?: string | undefined;
  readonly summary?: readonly string[];
  readonly questions?: readonly string[];
}

/** Returns a session without a plan, so that each reader gets the plan that comes from the PDF. */
export function draftSessionSource(
  paper: PaperSession,
  { abstract, summary = [], questions = [] }: SessionText = {},
): string {
  const escaped = (text: string): string => escapeMarkdown(collapseWhitespace(text)).replace(/^:/, "\\:");
  const section = (title: string, blocks: readonly string[]): string =>
    blocks.length === 0 ? "" : `\n## ${title}\n\n${blocks.join("\n\n")}\n`;
  return [
    `${frontMatter(paper)}${questions.length === 0 ? "" : "groups:\n  - id: questions\n    title: Questions\n"}---\n`,
    section("Abstract", abstract ? [`> ${escaped(abstract)}`] : []),
    section("What the paper says", summary.map(escaped)),
    section(
      "Discussion",
      questions.map((ask, at) => `::: point ${paper.id}.questions.${at + 1}\n${escaped(ask)}\n:::`),
    ),
  ].join("");
}

type PaperDetails = Pick<PaperSession, "title" | "authors" | "note" | keyof Publication> & {
  readonly citekey?: string | undefined;
};

/** Presents a standalone PDF as a session with one reading and no meeting. */
export function undatedSession(id: string, number: number, details: PaperDetails): Session {
  const { authors = [], year, venue, link = "", note, citekey } = details;
  const title = details.title.trim() || id;
  const reading: Reading = {
    id,
    role: "primary",
    kind: details.kind ?? "paper",
    title,
    authors,
    ...(year && { year }),
    ...(venue && { venue }),
    ...(/^https?:\/\/\S+$/i.test(link) && { link }),
    ...(note && { note }),
    ...(citekey && { citekey }),
    line: 0,
  };
  const labs = resolvePaper(reading).closest?.labs ?? [];
  return { ...noText, fileName: `${id}.md`, id, number, title, readings: [reading], paper: id, labs };
}

const noText = {
  body: "",
  bodyLine: 0,
  articleWords: { shared: 0, byReading: {} },
  sections: [],
  groups: [],
  points: [],
  retired: [],
  open: false,
  paperMentions: [],
  scenes: [],
  casts: {},
  embeds: [],
  labLinks: [],
  entries: [],
  ruleLabs: [],
  seasonLinks: [],
  key: [],
} as const;

function frontMatter(paper: PaperSession): string {
  const { id, number, reading, title, authors = [], labs } = paper;
  const optional = (["year", "venue", "link", "note"] as const).flatMap((field) =>
    paper[field] === undefined ? [] : [`    ${field}: ${JSON.stringify(paper[field])}\n`],
  );
  // JSON is valid YAML, and quotes whatever a PDF may contain.
  const list = (items: readonly string[]): string => `[${items.map((item) => JSON.stringify(item)).join(", ")}]`;
  return `---
id: ${JSON.stringify(id)}
number: ${number}
title: ${JSON.stringify(title)}
when: "Not scheduled"
readings:
  - id: ${JSON.stringify(reading)}
    role: primary
    kind: ${paper.kind ?? "paper"}
    title: ${JSON.stringify(title)}
    authors: ${list(authors)}
${optional.join("")}${labs.length > 0 ? `labs: ${list(labs)}\n` : ""}`;
}

const idLengthMax = 48;

/** Derives an id from a file name, adding a number if it is taken. The result is also safe as a file name. */
export function uniquePaperId(name: string, usedIds: ReadonlySet<string>): string {
  const words = foldText(name)
    .slice(0, idLengthMax)
    .match(/[a-z\d]+/g);
  const slug = words?.join("-") ?? "paper";
  // Ids start with a letter, and Windows reserves the names of devices.
  const base = /^(\d|(con|prn|aux|nul|com\d|lpt\d)$)/.test(slug) ? `paper-${slug}` : slug;
  let id = base;
  for (let count = 2; usedIds.has(id); count++) id = `${base}-${count}`;
  return id;
}
