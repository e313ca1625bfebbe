// Parses a remarks file. Never throws: mistakes are reported on their lines, and the other remarks are returned.
//
//   ## In brief                                      optional, and followed by paragraphs
//   ## §2.1 Mathematical Results                     a step of the reading's plan
//   > [Headline](lab:paxos/figure-1)                 a guide's cue, or `lab:none`
//   > First words … [a phrase](step:voted) (p. 7)    the passage, in the paper's words, and its page
//   The answer.                                      followed by an optional table of symbols
//   [A claim](evidence:9 "the paper's words")        anywhere in the text
//   1. [A step](step:asked) of the walkthrough.      optional too
//   ## About the simulation ID                       what was checked of a drafted simulation, in paragraphs
import type { Token } from "markdown-it";
import { collapseWhitespace, lettersAndDigits } from "#base/text";
import { isCastFence, plainText } from "../markdown/blocks-plugin";
import { phraseAttribute } from "../render/links-plugin";
import { parseMarkdown } from "../render/markdown";
import type { MarkdownContext } from "../render/markdown-context";
import { safeDecodeUri } from "../model/anchor";
import { cueProblem, parseDestination } from "../model/destination";
import { readSteps } from "../path/steps";
import { withoutPrivateTags } from "../publishing/privacy";
import { readCasts, sceneProblems } from "../scenes/check-scenes";
import { type Block, hrefOf, lineOf, phrasesIn, switchesIn, titleOf } from "../scenes/find-scenes";
import { type Cue, labOf, type Scene } from "../model/scene";
import { parseCue, parseSceneOptions } from "../scenes/scene-syntax";
import { normalisedSource } from "../markdown/yaml/front-matter";
import { checkSyntax } from "../session/parse-body";
import { collectLinks } from "../session/parse-links";
import { parseSectionName } from "../session/parse-plan";
import { type Problem, Problems } from "../model/problem";
import type { LabRegistry, Reading } from "../model/session";
import { splitJoins, wasJoined, withAttributedClaims } from "./compat/drafted-runs";
import { evidenceLinksAsSpans } from "./evidence-links";
import {
  briefHeading,
  evidenceScheme,
  type Fragment,
  openingWords,
  type KeyRow,
  type Remark,
  remarkId,
  type Remarks,
  type SimulationReport,
  simulationsIn,
  type WalkthroughStep,
} from "./remark";
import { endOf, type RemarkBlocks, remarksSections, type RemarksSection, stepNamedBy } from "./remark-blocks";
import { reportOn, withReport } from "./reported-remarks";

/** 0-based. `end` is the first line after the remark. */
type RemarkLines = Readonly<Record<"cue" | "quotation" | "end", number>>;

export interface ParsedRemarks extends Remarks {
  /** By remark id. */
  readonly lines: ReadonlyMap<string, RemarkLines>;
  readonly problems: readonly Problem[];
}

type PlannedReading = Pick<Reading, "id" | "title" | "plan">;
type Render = (tokens: readonly Token[]) => string;
type Warn = (message: string, line: number) => void;

const noPicture = "lab:none";
const watchPrefix = "watch:";
const pagePattern = /\s\(p\.\s(\w+)\)$/;
const proseTypes: readonly string[] = ["paragraph_open", "ordered_list_open"];

/** A symbol is not a glossary's term: its brackets and commas are part of it, and the page makes its hover card. */
const withoutKeyMarkers = (text: string): string => text.replaceAll(/^<!--[ \t]*key[ \t]*-->[ \t]*$/gm, "");

export function parseRemarks(source: string, reading: PlannedReading, context: MarkdownContext): ParsedRemarks {
  const { registry } = context;
  const problems = new Problems();
  const warn: Warn = (message, line) => problems.warn({ line }, message);
  // A tag beside a cue or in a heading would hide what they are. `renderRemarks` flags the private remarks instead.
  const untagged = withoutPrivateTags(normalisedSource(source, problems, "Shorten its remarks."));
  const body = withAttributedClaims(withoutKeyMarkers(untagged));
  const { tokens, render: renderTokens } = parseMarkdown(body, { ...context, glossary: undefined });
  const render: Render = (inlines) => renderTokens(inlines.map(evidenceLinksAsSpans));
  const isOurs = (href: string): boolean =>
    href === noPicture || [watchPrefix, evidenceScheme].some((prefix) => href.startsWith(prefix));
  collectLinks(tokens, body, 0, registry, problems, isOurs);
  checkSyntax(tokens, 0, problems);
  const remarks: Remark[] = [];
  const lines = new Map<string, RemarkLines>();
  let step = readSteps(reading)[0]?.id ?? "";
  const paragraphs: string[] = [];
  const reports: SimulationReport[] = [];
  for (const section of remarksSections(tokens)) {
    const [lab] = simulationsIn(`## ${section.title}`);
    // A report ends the file, so a reader may add remarks below it.
    if (lab !== undefined || (section.title === briefHeading && section.remarks.length === 0)) {
      const texts = section.lead.flatMap(inlinesOf).map((inline) => render([inline]));
      if (lab === undefined) paragraphs.push(...texts);
      else reports.push(reportOn(lab, texts, registry));
    } else {
      step = stepOf(section, reading, problems) ?? step;
      for (const block of section.lead.filter(([token]) => !isCastFence(token)))
        warn(`This is not shown. Start a remark with a cue, such as "> [Headline](${noPicture})".`, lineOf(block));
    }
    const stepName = readSteps(reading).find(({ id }) => id === step)?.name ?? "";
    for (const blocks of section.remarks) {
      const [quotation, ...rest] = blocks.rest;
      const fragments = quotation?.[0].type === "blockquote_open" ? fragmentsIn(quotation) : [];
      if (!quotation || fragments.length === 0) {
        const message = `This remark has no passage. After a blank line, quote a few of the paper's words behind "> ".`;
        problems.error({ line: lineOf(blocks.cue) }, message);
        continue;
      }
      const [joins, options] = splitJoins(titleOf(blocks.link));
      const isJoined = blocks !== section.remarks[0] && wasJoined(joins, remarks.at(-1));
      // A run that was joined had no id, and must not take that of a later remark on its passage.
      const id = remarkId(`${isJoined ? "run " : ""}${openingWords(fragments)}`, lines);
      const blocksOfType = (wanted: string): readonly Block[] => rest.filter(([{ type }]) => type === wanted);
      const prose = rest.filter(([{ type }]) => proseTypes.includes(type));
      const scene = { id: `remark:${id}`, ...sceneOf(blocks, options, [quotation, ...prose], registry, warn) };
      const page = pagePattern.exec(inlinesOf(quotation).at(-1)?.content ?? "")?.[1];
      const inlines = prose.flatMap(inlinesOf);
      numberPhrases(inlines, phrasesIn(quotation).length);
      checkText(blocks, rest, warn);
      const remark: Remark = {
        id,
        step,
        scene: { ...scene, headline: scene.headline || stepName },
        ...(scene.headline === "" && { isUntitled: true }),
        ...(isJoined && { joinedTo: joins }),
        fragments,
        ...(page !== undefined && { page }),
        paragraphs: blocksOfType("paragraph_open").map((paragraph) => render(inlinesOf(paragraph))),
        walkthrough: walkthroughOf(blocksOfType("ordered_list_open").flatMap(inlinesOf), render),
        text: inlines.map(({ children }) => plainText(children ?? [])).join(" "),
        symbols: blocksOfType("table_open").flatMap((table) => symbolsIn(table, render, warn)),
      };
      remarks.push(remark);
      lines.set(id, { cue: lineOf(blocks.cue), quotation: lineOf(quotation), end: endOf(blocks) });
    }
  }
  const brief = paragraphs.length > 0 && { brief: { paragraphs } };
  const reported = remarks.map((remark) => {
    const simulation = reports.find(({ lab }) => lab === labOf(remark.scene.cue));
    return simulation ? withReport(remark, simulation) : remark;
  });
  return { remarks: reported, ...brief, casts: readCasts(tokens, registry, warn), lines, problems: problems.all() };
}

/** Without a written plan, the reader's own comes from the PDF's headings, and names its steps in the same way. */
function stepOf({ title, line, remarks }: RemarksSection, reading: PlannedReading, problems: Problems) {
  const { plan } = reading;
  if (title === "") {
    const [first] = remarks;
    if (first && plan) problems.warn({ line: lineOf(first.cue) }, `Above this remark, name its step after "## ".`);
    return undefined;
  }
  if (!plan) return readSteps({ ...reading, plan: [{ depth: "read", ...parseSectionName(title) }] })[0]?.id;
  const step = readSteps(reading)[stepNamedBy(title, plan)];
  if (!step) problems.error({ line }, `The reading's plan has no step "${title}". Name one by its number or title.`);
  return step?.id;
}

function sceneOf(
  { cue: block, link }: RemarkBlocks,
  title: string,
  passage: readonly Block[],
  registry: LabRegistry,
  warn: Warn,
): Omit<Scene, "id"> {
  const report = (message: string): void => warn(message, lineOf(block));
  const { waits, ...options } = parseSceneOptions(title, report);
  if (waits) report(`"wait" is only for a question's link.`);
  const phrases = passage.flatMap(phrasesIn);
  const scene = {
    ...options,
    cue: cueOf(hrefOf(link), registry, report),
    headline: plainText(block[2]?.children ?? []),
    switches: passage.flatMap((each) => switchesIn(each, registry)),
    ...(phrases.length > 0 && { phrases }),
  };
  for (const message of sceneProblems(scene, false, registry)) report(message);
  const isChart = scene.cue.kind === "run" && registry.lab(scene.cue.target.lab)?.kind === "study";
  if (!isChart && scene.switches.some(({ settings }) => settings !== undefined))
    report(`Only a chart has settings, so a "rule:" link beside this picture takes no "#".`);
  return scene;
}

/** A remark keeps its text if its picture cannot be shown. `collectLinks` reports an unknown simulation or drawing. */
function cueOf(href: string, registry: LabRegistry, report: (message: string) => void): Cue {
  const cue = href === noPicture ? undefined : parseCue(href);
  if (cue?.kind !== "turn" && cue?.kind !== "image")
    return cue && cueProblem(cue, registry) === undefined ? cue : { kind: "title" };
  report(`This picture is not shown. A remark's cue starts with "lab:", "figure:" or "reading:".`);
  return { kind: "title" };
}

const inlinesOf = (block: Block): readonly Token[] => block.filter(({ type }) => type === "inline");

const childrenOf = (inlines: readonly Token[]): readonly Token[] => inlines.flatMap(({ children }) => children ?? []);

const isPhrase = (token: Token): boolean =>
  token.type === "link_open" && parseDestination(hrefOf(token)).kind === "step";

const isWatch = (token: Token): boolean => token.type === "link_open" && hrefOf(token).startsWith(watchPrefix);

/** Splits a quotation at its ellipses, and at both ends of each phrase and each watch. */
function fragmentsIn(quotation: Block): readonly Fragment[] {
  const fragments: Fragment[] = [];
  let words = "";
  let role: Pick<Fragment, "phrase" | "watch"> | undefined;
  let isJoined = false;
  let phraseCount = 0;
  const endFragment = (): void => {
    if (lettersAndDigits(words) !== "") {
      fragments.push({ words: collapseWhitespace(words), ...(isJoined && { isJoined }), ...role });
      isJoined = true;
    }
    words = "";
  };
  for (const token of childrenOf(inlinesOf(quotation))) {
    if (isPhrase(token) || isWatch(token)) {
      endFragment();
      const watch = safeDecodeUri(hrefOf(token).slice(watchPrefix.length));
      role = isPhrase(token) ? { phrase: phraseCount++ } : { watch };
    } else if (token.type === "link_close" && role) {
      endFragment();
      role = undefined;
    } else {
      const [first = "", ...others] = (token.type.endsWith("break") ? " " : token.content).split(/…|\.{3}|\.\s\.\s\./);
      words += first;
      for (const other of others) {
        endFragment();
        isJoined = false;
        words = other;
      }
    }
  }
  words = words.replace(pagePattern, "");
  endFragment();
  return fragments;
}

function numberPhrases(inlines: readonly Token[], first: number): void {
  for (const [at, link] of childrenOf(inlines).filter(isPhrase).entries())
    link.attrSet(phraseAttribute, String(first + at));
}

/** A step moves the picture to its first phrase. One without any leaves the picture where the previous step put it. */
function walkthroughOf(items: readonly Token[], render: Render): readonly WalkthroughStep[] {
  const firstPhrases = items.map((item) => item.children?.find(isPhrase)?.attrGet(phraseAttribute) ?? undefined);
  return items.map((item, at) => {
    const phrase = firstPhrases.slice(0, at + 1).findLast((each) => each !== undefined);
    return { html: render([item]), phrase: phrase === undefined ? undefined : Number(phrase) };
  });
}

function checkText({ cue }: RemarkBlocks, blocks: readonly Block[], warn: Warn): void {
  if (!blocks.some(([{ type }]) => type === "paragraph_open"))
    warn("This remark has no text. Write a paragraph below its quotation.", lineOf(cue));
  for (const block of blocks) {
    if (![...proseTypes, "table_open"].includes(block[0].type) && !isCastFence(block[0]))
      warn(
        "This is not shown. A remark has a cue, a quotation, paragraphs, a numbered list and a table.",
        lineOf(block),
      );
    else if (childrenOf(inlinesOf(block)).some(isWatch))
      warn(`A "${watchPrefix}" link works only in the quotation.`, lineOf(block));
  }
}

function symbolsIn(table: Block, render: Render, warn: Warn): readonly KeyRow[] {
  const rows: { readonly line: number; readonly cells: Token[] }[] = [];
  for (const token of table) {
    if (token.type === "tr_open") rows.push({ line: token.map?.[0] ?? lineOf(table), cells: [] });
    else if (token.type === "inline") rows.at(-1)?.cells.push(token);
  }
  return rows.slice(1).flatMap(({ line, cells }) => {
    const [term, meaning] = cells.map(({ children }) => plainText(children ?? []));
    const html = { term: render(cells.slice(0, 1)), meaning: render(cells.slice(1, 2)) };
    if (term && meaning) return { term, meaning, html };
    warn("This row needs a symbol and its meaning.", line);
    return [];
  });
}
