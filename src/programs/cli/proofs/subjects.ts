// Lists the parts of a guide that come with a picture, each with its words. Nothing is run here.
import { uniqueBy } from "#base/maps";
import { escapeRegExp, upperFirst } from "#base/text";
import { readLinks } from "#reading/markdown/inline-model";
import { parseMarkdown } from "#reading/render/markdown";
import { replaceSpans, sliceOf } from "#reading/markdown/spans";
import { articleSections } from "#reading/markdown/text-sections";
import { labHref, resolveLabReference } from "#reading/model/destination";
import { namesInvention } from "#reading/model/invention-link";
import { withoutComments } from "#reading/publishing/comments";
import { findScenes, type FoundScene } from "#reading/scenes/find-scenes";
import { labOf, type QuestionRun } from "#reading/model/scene";
import type { Problem } from "#reading/model/problem";
import type { LabEntry, LabLink, LabRegistry, Session } from "#reading/model/session";

/** `scene` is an index in the guide's scenes, and `rule` one in that scene's switches. */
type Shown =
  | {
      readonly kind: "scene";
      readonly scene: number;
      /** The larger numbers of earlier passages, which the text may go on using. */
      readonly introduced: string;
      /** The line of each answer to the prediction that this scene resolves. */
      readonly answerLines: readonly number[];
    }
  /** `watches` names the values that it shows in the margin. */
  | { readonly kind: "remark"; readonly scene: number; readonly watches: readonly string[] }
  | { readonly kind: "switch"; readonly scene: number; readonly rule: number }
  /** `linkText` is empty for a question of the front matter. */
  | { readonly kind: "link" | "question"; readonly run: QuestionRun; readonly linkText: string }
  | ({ readonly kind: "entry" } & Pick<LabEntry, "run" | "controls">)
  | { readonly kind: "proposal"; readonly proposal: string }
  | { readonly kind: "simulation" };

/** Words that a text takes from its run, with a `run:` link. `quantity` names the chart's value that they state. */
export interface Quoted {
  readonly words: string;
  readonly quantity?: string | undefined;
  readonly sentence: string;
  /** Undefined in the front matter. */
  readonly line: number | undefined;
}

/** Plain data, so that it can be sent to the process that runs a group's own simulation. */
export type Subject = Shown & {
  /** The link's destination, preceded by the point's id or the question's number if there is one. */
  readonly id: string;
  /** Undefined for a drawing. */
  readonly lab: string | undefined;
  /** For a remark or its switch, the path of its file within the season's folder. */
  readonly file?: string;
  /** The zero-based line of the file. */
  readonly line: number;
  /** The paragraphs that the reader sees with the picture. */
  readonly text: readonly string[];
  readonly quoted: readonly Quoted[];
};

export const titleOf = ({ file, line, kind, id }: Subject): string =>
  file === undefined ? `Line ${line + 1}. ${upperFirst(kind)} ${id}` : `Line ${line + 1} of ${file}. ${id}`;

/** A paragraph, a heading, a list item or a table's row, on the file's lines from `start` up to `end`. */
interface Paragraph {
  readonly start: number;
  readonly end: number;
  readonly markdown: string;
}

/** Removes comments and the destinations of links. A switch's sentence keeps its brackets. */
export function visibleText(markdown: string): string {
  const text = withoutComments(markdown);
  return replaceSpans(text, readLinks(text), ({ href, label }) => {
    // An anchor spells out a heading of another file, which may be private.
    if (!/^\w+:|\.md#/i.test(href)) return undefined;
    return href.startsWith("rule:") ? `[${sliceOf(text, label)}]` : sliceOf(text, label);
  });
}

/** A text of the front matter has no `start`. */
type Text = Pick<Paragraph, "markdown"> & Partial<Paragraph>;

export function quotedIn({ markdown, start }: Text): readonly Quoted[] {
  return readLinks(markdown)
    .filter(({ href }) => href === "run:")
    .map(({ label, title, from: index }) => {
      const before = markdown.slice(0, index);
      const sentenceEnd = /[.?!]\**\s/;
      const sentence = `${before.split(sentenceEnd).at(-1)}${markdown.slice(index).split(sentenceEnd)[0]}`;
      const line = start === undefined ? undefined : start + before.split("\n").length - 1;
      return {
        words: sliceOf(markdown, label).replaceAll(/[\\*]/g, ""),
        quantity: title || undefined,
        sentence: visibleText(sentence),
        line,
      };
    });
}

const wordsOf = (paragraphs: readonly Text[]): Pick<Subject, "text" | "quoted"> => ({
  text: paragraphs.map(({ markdown }) => visibleText(markdown)),
  quoted: paragraphs.flatMap(quotedIn),
});

function linkTextIn(paragraphs: readonly Paragraph[], href: string): string {
  const link = new RegExp(`\\[([^\\]]*)\\]\\(${escapeRegExp(href)}[ )]`);
  return link.exec(paragraphs.map(({ markdown }) => markdown).join("\n"))?.[1] ?? "";
}

interface Subjects {
  /** In the order of the text, followed by the questions of the front matter and by the simulations. */
  readonly subjects: readonly Subject[];
  /** One for each `run:` link that has no run. */
  readonly problems: readonly Problem[];
}

export function subjectsOf(session: Session, source: string, registry: LabRegistry): Subjects {
  const { body, bodyLine, paper } = session;
  const { tokens } = parseMarkdown(body, { groups: [], registry, defaultPaper: paper, home: () => undefined });
  const lines = body.split("\n");
  const paragraphsIn = (part: typeof tokens): readonly Paragraph[] =>
    uniqueBy(
      part.flatMap(({ type, map }) => (type === "inline" && map ? [map] : [])),
      ([start]) => start,
    ).map(([start, end]) => ({
      start: bodyLine + start,
      end: bodyLine + end,
      markdown: lines.slice(start, end).join("\n").trim(),
    }));
  const folds = tokens.flatMap(({ type, map }) => (/^(?:folded|point)_open$/.test(type) && map ? [map] : []));
  const article = paragraphsIn(articleSections(tokens).flatMap(({ heading, content }) => [...heading, ...content]));
  const open = article.filter(({ start }) => !folds.some(([from, to]) => isWithin(start - bodyLine, from, to)));
  const all = paragraphsIn(tokens);
  const found = findScenes(tokens, registry);
  const cues = new Set(found.flatMap(({ source: cue }) => (cue?.[0].map ? bodyLine + cue[0].map[0] : [])));

  const ofScenes = sceneSubjects(
    session,
    found,
    open.filter(({ start }) => !cues.has(start)),
  );
  const ofPoints = session.points.flatMap(({ id, line, end, run }): readonly Subject[] => {
    if (!run) return [];
    const own = all.filter(({ start }) => isWithin(start, line, end));
    const href = labHref(run.target);
    const linkText = linkTextIn(own, href);
    return [{ kind: "question", id: `${id} ${href}`, lab: run.target.lab, run, linkText, line, ...wordsOf(own) }];
  });
  const isOfPoint = ({ line, reference }: LabLink): boolean =>
    session.points.some(
      ({ run, ...point }) => run && isWithin(line, point.line, point.end) && labHref(run.target) === labHref(reference),
    );
  const ofLinks = session.labLinks
    .filter(({ reference }) => !namesInvention(reference))
    .filter((link) => !cues.has(link.line) && link.exerciseTitle === undefined && !isOfPoint(link))
    .map(({ reference: target, options, line }): Subject => {
      const own = all.filter(({ start, end }) => isWithin(line, start, end));
      const { text, quoted } = wordsOf(own);
      // In a passage or a point, the words come from its own run.
      const hasOwnRun =
        (found.length > 0 && open.some(({ start, end }) => isWithin(line, start, end))) ||
        session.points.some((point) => isWithin(line, point.line, point.end));
      const run = { target, ...(options?.claims && { claims: options.claims }) };
      const id = labHref(target);
      return {
        kind: "link",
        id,
        lab: target.lab,
        run,
        linkText: linkTextIn(own, id),
        line,
        text,
        quoted: hasOwnRun ? [] : quoted,
      };
    });
  const ofEntries = session.entries
    .filter(({ run }) => resolveLabReference(run, registry).kind === "runs")
    .map(({ run, controls, line }): Subject => {
      const [, end = 0] = folds.find(([from]) => bodyLine + from === line) ?? [];
      const { text } = wordsOf(all.filter(({ start }) => isWithin(start, line + 1, bodyLine + end)));
      return { kind: "entry", id: labHref(run), lab: run.lab, run, controls, line, text, quoted: [] };
    });

  // The parser has reported the links that lead nowhere.
  const exists = (subject: Subject): boolean =>
    !("linkText" in subject) || resolveLabReference(subject.run.target, registry).kind === "runs";
  const subjects = [
    ...[...ofScenes, ...ofPoints, ...ofLinks, ...ofEntries]
      .filter(exists)
      .toSorted((one, other) => one.line - other.line),
    ...checkSubjects(session, source.split("\n").slice(0, bodyLine)),
    ...simulationSubjects(ofScenes, registry),
  ];
  const tested = subjects.flatMap(({ quoted }) => quoted);
  const isTested = (words: string, line: number): boolean =>
    tested.some((each) => each.words === words && each.line === (line < bodyLine ? undefined : line));
  const problems = source.split("\n").flatMap((text, line) =>
    quotedIn({ markdown: text })
      .filter(({ words }) => !isTested(words, line))
      .map(({ words }): Problem => ({ line, severity: "error", message: `There is no run beside “${words}”.` })),
  );
  return { subjects, problems };
}

const isWithin = (line: number, start: number, end: number): boolean => start <= line && line < end;

/** A scene that carries its own passage is not among those that were `found` in the text. */
function sceneSubjects(
  session: Session,
  found: readonly FoundScene[],
  paragraphs: readonly Paragraph[],
): readonly Subject[] {
  const lines = session.body.split("\n");
  const lineOf = (block: FoundScene["source"]): number => session.bodyLine + (block?.[0].map?.[0] ?? Infinity);
  return session.scenes.flatMap((scene, at): readonly Subject[] => {
    const inText = found.findIndex((each) => each.scene.id === scene.id);
    const written = found[inText];
    const start = lineOf(written?.start);
    const end = lineOf(found[inText + 1]?.start);
    const passage = paragraphs.filter((each) => isWithin(each.start, start, end));
    const line = written ? lineOf(written.source ?? written.start) : 0;
    const switches = scene.switches.map(({ lab, id, sentence }, rule): Subject => {
      const href = `rule:${lab}/${id}`;
      const link = new RegExp(`\\(${escapeRegExp(href)}[ )]`);
      const own = lines.findIndex((text, index) => session.bodyLine + index >= start && link.test(text));
      const place = own < 0 ? line : session.bodyLine + own;
      return { kind: "switch", id: href, lab, scene: at, rule, line: place, text: [sentence], quoted: [] };
    });
    const earlier = paragraphs.filter((each) => each.start < start).map(({ markdown }) => visibleText(markdown));
    const introduced = [...new Set(earlier.join(" ").match(/\d[\d,.]*\d/g))].join(" ");
    const lab = labOf(scene.cue);
    const askedAt = lineOf(found[inText - 1]?.start);
    const answerLines = paragraphs
      .filter((each) => isWithin(each.start, askedAt, start) && /^(?:[-*+]|\d+[.)]) +\[[ x]\]/i.test(each.markdown))
      .map((each) => each.start);
    const words = wordsOf(passage);
    // The reader makes a turn's run, and an image has none, so the text can take nothing from them.
    const quoted = scene.cue.kind === "run" || scene.cue.kind === "figure" ? words.quoted : [];
    return [
      { kind: "scene", id: scene.id, lab, scene: at, introduced, answerLines, line, ...words, quoted },
      ...switches,
    ];
  });
}

function checkSubjects({ check = [] }: Session, frontMatter: readonly string[]): readonly Subject[] {
  const start = frontMatter.findIndex((text) => text.startsWith("check:"));
  const lineOf = (words: string): number =>
    Math.max(
      start,
      frontMatter.findIndex((text, line) => line > start && text.includes(words)),
      0,
    );
  return check.flatMap(({ ask, answer = "", evidence, proposals = [] }, at): readonly Subject[] => {
    const number = `question-${at + 1}`;
    if (evidence?.kind !== "simulation")
      return proposals.map(({ lab, id }) => {
        const name = `${lab}/${id}`;
        return {
          kind: "proposal",
          id: `${number} ${name}`,
          lab,
          proposal: id,
          line: lineOf(name),
          ...wordsOf([{ markdown: ask }]),
        };
      });
    const { kind: _, caption, ...run } = evidence;
    const href = labHref(run.target);
    const texts = [ask, ...(caption ? [`Caption: ${caption}`] : []), `Answer: ${answer}`];
    const words = wordsOf(texts.map((markdown) => ({ markdown })));
    const line = lineOf(href.replace("lab:", ""));
    return [{ kind: "question", id: `${number} ${href}`, lab: run.target.lab, run, linkText: "", line, ...words }];
  });
}

const simulationSubjects = (scenes: readonly Subject[], registry: LabRegistry): readonly Subject[] =>
  uniqueBy(scenes, ({ lab }) => lab).flatMap(({ lab, line }): Subject | [] => {
    if (lab === undefined) return [];
    const text = [`What “${registry.lab(lab)?.title ?? lab}” simplifies`];
    return { kind: "simulation", id: lab, lab, line, text, quoted: [] };
  });
