// Finds the scenes in a parsed text. Their syntax is ordinary Markdown, which reads well anywhere:
//
//   > [Headline](lab:paxos/tea-or-coffee#chosen)     a cue: what the stage shows beside the text that follows
//   - [x] Answer                                     a prediction. Each answer's second line is its feedback
//   [Sentence](rule:paxos/B3 "With it / Without it") a switch
//   [Lima votes](step:chosen#Lima)                   a phrase, which moves the picture to a step
//
// A text without cues gets its scenes from its `lab` and `figure` blocks, and from each section's first link to a run.
import type { Token } from "markdown-it";
import { firstSentence } from "#base/text";
import { plainText } from "../markdown/blocks-plugin";
import { withCurlyQuotes } from "../markdown/escape";
import { isFigureFence, parseFigureFence } from "../markdown/figures-plugin";
import { isLabFence, readEmbed } from "../markdown/lab-embed";
import { articleSections, type TextSection } from "../markdown/text-sections";
import { cueProblem, parseDestination, ruleProblem } from "../model/destination";
import { namesInvention } from "../model/invention-link";
import { Problems } from "../model/problem";
import type { LabReference, LabRegistry } from "../model/session";
import {
  guideStepId,
  isStill,
  type Prediction,
  type Scene,
  type SceneOptions,
  type ScenePhrase,
  type Switch,
} from "../model/scene";
import { parseCue, parseOptionsIfAny, parsePredictionIds, parseSceneOptions, parseSwitchTitle } from "./scene-syntax";

/** The tokens of one top-level block. */
export type Block = readonly [Token, ...Token[]];

/** A scene, and the blocks from which it was read. */
export interface FoundScene {
  readonly scene: Scene;
  /** The block at which its passage starts: the heading, if it opens a section. */
  readonly start: Block;
  /** The cue, or the `lab` or `figure` block. Absent for a link within a sentence. */
  readonly source: Block | undefined;
  /** The prediction's list. */
  readonly list: Block | undefined;
}

/** Receives a warning, and the line of the text that it is about. */
type Report = (message: string, line: number) => void;

type Opening = Omit<FoundScene, "scene" | "list"> & { readonly scene: Omit<Scene, "switches"> };

const summaryHeading = /^The whole (?:design|algorithm|protocol|argument)$/i;

export const lineOf = ([token]: Block): number => token.map?.[0] ?? 0;

export function blocksOf({ heading, content }: TextSection): readonly Block[] {
  const blocks: [Token, ...Token[]][] = [];
  for (const token of [...heading, ...content]) {
    if (token.level === 0 && token.nesting >= 0) blocks.push([token]);
    else blocks.at(-1)?.push(token);
  }
  return blocks;
}

export function findScenes(
  tokens: readonly Token[],
  registry: LabRegistry,
  report: Report = () => {},
): readonly FoundScene[] {
  const sections = articleSections(tokens).map((section) => ({ ...section, blocks: blocksOf(section) }));
  const hasCues = sections.some(({ blocks }) => blocks.some(cueLinkOf));
  const counts = new Map<string, number>();
  const unique = (id: string): string => {
    counts.set(id, (counts.get(id) ?? 0) + 1);
    return counts.get(id) === 1 ? id : `${id}:${counts.get(id)}`;
  };
  const inSections = (find: (blocks: readonly Block[]) => readonly Opening[]): readonly (readonly Opening[])[] =>
    sections.map(({ blocks }) => find(blocks).filter(({ scene }) => cueProblem(scene.cue, registry) === undefined));
  const shown = inSections((blocks) => (hasCues ? writtenOpenings(blocks, report) : impliedOpenings(blocks, registry)));
  const ofRules = shown.flat().length > 0 ? [] : inSections((blocks) => ruleOpenings(blocks, registry));
  const [firstOfRules] = ofRules.flat();
  const openings = sections.flatMap((section, at) => {
    const own = firstOfRules && ofRules[at]?.includes(firstOfRules) ? [firstOfRules] : (shown[at] ?? []);
    const isFirst = section === sections.find(({ title }) => title !== "");
    // A picture from a later section would make no sense beside the opening.
    const lacksPicture = hasCues && isFirst && shown.slice(0, at + 1).flat().length === 0;
    const lead = section.blocks.slice(0, own[0] && section.blocks.indexOf(own[0].start));
    const title = lacksPicture || lead.some(isExplainedPrediction) ? titleOpening(section) : [];
    const isSummary = summaryHeading.test(section.title);
    return [...title, ...own].map((opening) => ({
      ...opening,
      isSummary,
      reading: section.reading,
      section: section.blocks,
    }));
  });
  const all = sections.flatMap(({ blocks }) => blocks);
  return openings.map(({ scene, start, source, reading, section, isSummary }, at) => {
    const next = openings[at + 1];
    const passage = all.slice(all.indexOf(start), next && all.indexOf(next.start));
    const asks = hasCues && scene.cue.kind !== "title" ? isPrediction : isExplainedPrediction;
    const [list, ...surplus] = passage.filter((block) => section.includes(block) && asks(block));
    for (const block of surplus) report("A scene asks only one prediction. Put a cue above this one.", lineOf(block));
    const id = unique(scene.id);
    const question = (list && questionIn(all[all.indexOf(list) - 1])) ?? { question: scene.headline };
    const prediction = list && readPrediction(list, id, question, report);
    const switches = passage.flatMap((block) => switchesIn(block, registry));
    const phrases = passage.flatMap(phrasesIn);
    return {
      scene: {
        ...scene,
        id,
        ...(prediction && { prediction }),
        switches,
        ...(phrases.length > 0 && { phrases }),
        ...(reading && { reading }),
        ...(isSummary && { isSummary }),
      },
      start,
      source,
      list,
    };
  });
}

/** Returns the link of a quotation that holds nothing else. */
export function quotedLinkOf(block: readonly Token[]): Token | undefined {
  const [quote, , inline, , end] = block;
  const [link, ...rest] = inline?.children ?? [];
  const isAlone = rest.findIndex(({ type }) => type === "link_close") === rest.length - 1;
  const isQuote = quote?.type === "blockquote_open" && quote.level === 0 && end?.type === "blockquote_close";
  return isQuote && link?.type === "link_open" && isAlone ? link : undefined;
}

/** Without a description, a link to an image or to a paper's figure is an ordinary link. */
function lacksDescription(link: Token): boolean {
  const cue = parseCue(hrefOf(link));
  return cue !== undefined && isStill(cue) && parseSceneOptions(titleOf(link), () => {}).alt === undefined;
}

/** Returns the link of a quotation that holds nothing else, if it leads to something that the stage can show. */
export function cueLinkOf(block: readonly Token[]): Token | undefined {
  const link = quotedLinkOf(block);
  return link && parseCue(hrefOf(link)) && !lacksDescription(link) ? link : undefined;
}

export const hrefOf = (link: Token): string => String(link.attrGet("href"));
export const titleOf = (link: Token): string => String(link.attrGet("title") ?? "");
const isHeading = (block: Block | undefined): block is Block => block?.[0].type === "heading_open";

function writtenOpenings(blocks: readonly Block[], report: Report): readonly Opening[] {
  return blocks.flatMap((block, at) => {
    const link = cueLinkOf(block);
    const before = blocks[at - 1];
    const cue = link && parseCue(hrefOf(link));
    const quoted = quotedLinkOf(block);
    if (quoted && lacksDescription(quoted))
      report(`To show this picture on the stage, describe it in the link's title: "alt: …".`, lineOf(block));
    if (!cue) return [];
    const { waits, ...options } = parseSceneOptions(titleOf(link), (message) => report(message, lineOf(block)));
    if (waits)
      report(`"wait" is only for a question's link. To make a figure wait, link to its step #0.`, lineOf(block));
    const scene = { id: hrefOf(link), cue, headline: plainText(block[2]?.children ?? []), ...options };
    return { scene, start: isHeading(before) ? before : block, source: block };
  });
}

/** A section's first scene starts with the section, and a later one with the paragraph that leads up to its block. */
function impliedOpenings(blocks: readonly Block[], registry: LabRegistry): readonly Opening[] {
  const figures = blocks.flatMap((block, at) => {
    const scene = sceneOfFence(block[0], registry);
    const before = blocks[at - 1];
    return scene ? [{ scene, start: before?.[0].type === "paragraph_open" ? before : block, source: block }] : [];
  });
  const [linked] = figures.length > 0 ? [] : blocks.flatMap((block) => scenesOfLinks(block, registry));
  const openings = linked && blocks[0] ? [{ scene: linked, start: blocks[0], source: undefined }] : figures;
  return openings.map((opening, at) => ({ ...opening, start: (at === 0 && blocks[0]) || opening.start }));
}

function titleOpening({
  anchor,
  title,
  blocks,
}: TextSection & { readonly blocks: readonly Block[] }): readonly Opening[] {
  const scene = { id: `title:${anchor}`, cue: { kind: "title" }, headline: title } as const;
  return blocks[0] ? [{ scene, start: blocks[0], source: undefined }] : [];
}

/** A switch needs a stage, so a text that has nothing else to show starts with the switch's simulation. */
const ruleOpenings = (blocks: readonly Block[], registry: LabRegistry): readonly Opening[] =>
  blocks.flatMap((start) =>
    switchesIn(start, registry).map(({ lab }) => ({
      scene: diagramOfRun({ lab }, registry),
      start,
      source: undefined,
    })),
  );

/** A space-time diagram stays in the text. */
function sceneOfFence(token: Token, registry: LabRegistry): Opening["scene"] | undefined {
  const captioned = (caption: string): Pick<Scene, "headline" | "detail"> => {
    const headline = firstSentence(caption);
    const detail = withCurlyQuotes(caption.slice(headline.length).trim());
    return { headline: withCurlyQuotes(headline), ...(detail && { detail }) };
  };
  const figure = isFigureFence(token) ? parseFigureFence(token.content, 0, new Problems()) : undefined;
  if (figure)
    return {
      id: `figure:${figure.name}`,
      cue: { kind: "figure", name: figure.name },
      ...captioned(figure.caption ?? ""),
    };
  const embed = isLabFence(token) ? readEmbed(token.content, 0, new Problems()) : undefined;
  if (!embed || embed.view === "space-time") return undefined;
  return { ...diagramOfRun(embed.reference, registry), ...(embed.caption && captioned(embed.caption)) };
}

/** An exercise has no scenarios, and opens in the editor. */
function scenesOfLinks(block: Block, registry: LabRegistry): readonly Opening["scene"][] {
  return openLinksIn(block).flatMap(({ link }) => {
    const to = parseDestination(hrefOf(link));
    const isShown =
      to.kind === "lab" && !namesInvention(to.reference) && registry.lab(to.reference.lab)?.scenarios.length;
    return isShown ? [diagramOfRun(to.reference, registry)] : [];
  });
}

/** Names a run as its simulation does. */
function diagramOfRun(target: LabReference, registry: LabRegistry): Pick<Scene, "id" | "cue" | "headline"> {
  const lab = registry.lab(target.lab);
  const scenario = lab?.scenarios.find(({ id }) => id === target.scenario);
  const moment = scenario?.moments.find(({ id }) => id === target.moment);
  return {
    id: ["lab", target.lab, target.scenario, target.moment ?? target.step].join(":"),
    cue: { kind: "run", target },
    headline: (moment ?? scenario ?? lab)?.title ?? "",
  };
}

function linksIn(block: Block): readonly { readonly link: Token; readonly text: string }[] {
  const links = [];
  for (const { type: kind, children } of block) {
    if (kind !== "inline" || !children) continue;
    for (const link of children.filter(({ type }) => type === "link_open")) {
      const rest = children.slice(children.indexOf(link));
      const end = rest.findIndex(({ type }) => type === "link_close");
      links.push({ link, text: plainText(rest.slice(0, end)) });
    }
  }
  return links;
}

const openLinksIn = (block: Block): ReturnType<typeof linksIn> =>
  block[0].type === "folded_open" || block[0].type === "point_open" ? [] : linksIn(block);

export const switchesIn = (block: Block, registry: LabRegistry): readonly Switch[] =>
  linksIn(block).flatMap(({ link, text }) => {
    const to = parseDestination(hrefOf(link));
    if (to.kind !== "rule" || ruleProblem(to, registry) !== undefined) return [];
    const { lab, rule: id, settings } = to;
    return { lab, id, sentence: text, ...(settings && { settings }), ...parseSwitchTitle(titleOf(link)) };
  });

export const phrasesIn = (block: Block): readonly ScenePhrase[] =>
  openLinksIn(block).flatMap(({ link, text }) => {
    const to = parseDestination(hrefOf(link));
    return to.kind === "step" ? { text, step: to.step, marks: to.marks } : [];
  });

const checkbox = /^\[([ xX])\] /;
const itemsOf = (list: Block): readonly Token[] => list.filter(({ type }) => type === "inline");
const isTicked = ({ content }: Token): boolean => checkbox.exec(content)?.[1] !== " ";

/** Whether a block is a list of one-paragraph tasks, of which exactly one is ticked. */
function isPrediction(block: Block): boolean {
  const items = itemsOf(block);
  const isFlat = items.length === block.filter(({ type, level }) => type === "list_item_open" && level === 1).length;
  const areTasks = items.length > 1 && items.every(({ content }) => checkbox.test(content));
  return block[0].type === "bullet_list_open" && isFlat && areTasks && items.filter(isTicked).length === 1;
}

/** Away from a cue, only the feedback tells a prediction from a to-do list with one task done. */
const isExplainedPrediction = (block: Block): boolean =>
  isPrediction(block) && answerTokensIn(block).every(([, feedback]) => feedback.length > 0);

/** Splits each item of a prediction into the answer, without its box, and the feedback. */
export const answerTokensIn = (list: Block): readonly (readonly [readonly Token[], readonly Token[]])[] =>
  itemsOf(list).map(({ children }) => {
    const [box, ...rest] = children ?? [];
    const line = box ? [withoutCheckbox(box), ...rest] : [];
    const end = line.findIndex(({ type }) => type === "softbreak" || type === "hardbreak");
    return end < 0 ? [line, []] : [line.slice(0, end), line.slice(end + 1)];
  });

/** Returns a copy, because the list's own tokens may be read again. */
function withoutCheckbox(token: Token): Token {
  const copy = Object.create(Object.getPrototypeOf(token) as object) as Token;
  return Object.assign(copy, token, { content: token.content.replace(/^[☐☑]\s*/u, "") });
}

type Question = Pick<Prediction, "question" | "setup">;

/** Returns the question with which a paragraph ends: its bold text, or else its last sentence. */
function questionIn(block: Block | undefined): Question | undefined {
  const tokens = block?.[0].type === "paragraph_open" ? (block[1]?.children ?? []) : [];
  const text = plainText(tokens).trim();
  if (!text.endsWith("?")) return undefined;
  const boldStart = tokens.findLastIndex(({ type }) => type === "strong_open");
  const boldEnd = tokens.findLastIndex(({ type }) => type === "strong_close");
  const bold = plainText(tokens.slice(boldStart + 1, Math.max(boldEnd, 0))).trim();
  const question = bold.endsWith("?") ? bold : (text.split(/(?<=[.!?])\s+(?=\p{Lu})/u).at(-1) ?? text);
  const setup = text.slice(0, text.lastIndexOf(question)).trim();
  return { question, ...(setup && { setup }) };
}

function readPrediction(list: Block, sceneId: string, question: Question, report: Report): Prediction {
  const items = itemsOf(list);
  const comment = String(list[0].meta?.["id"] ?? "");
  const { id, numbers } = parsePredictionIds(comment, items.length, (message) => report(message, lineOf(list) - 1));
  const claimsOf = (item: Token | undefined): Pick<SceneOptions, "claims"> => {
    const [, text = ""] = /<!--([^]*?)-->/.exec(item?.content ?? "") ?? [];
    const claims = parseOptionsIfAny(text, (message) => report(message, item?.map?.[0] ?? 0))?.claims;
    return claims ? { claims } : {};
  };
  return {
    id: guideStepId(id ?? `predict:${sceneId.replace(/^lab:/, "")}`),
    ...question,
    answers: answerTokensIn(list).map(([answer, feedback], at) => ({
      choice: (numbers?.[at] ?? at + 1) - 1,
      text: plainText(answer),
      feedback: plainText(feedback),
      isRight: items.findIndex(isTicked) === at,
      ...claimsOf(items[at]),
    })),
  };
}
