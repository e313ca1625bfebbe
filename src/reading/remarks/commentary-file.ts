// A reader's own commentary on a paper: a remarks file, under front matter that says which paper it is on. This is a
// stored format.
//
//   ---
//   title: "The paper's title"
//   paper: "title:thepaperstitle"     the paper's id, and for a PDF of the reader's own also `pdf`, its fingerprint
//   model: "Some Model"
//   unfinished: true                  until the last of the model's replies has arrived
//   deleted: "A passage ¶ Another"    until then, the passages whose remarks the reader has deleted
//   noProtocol: "Some Model says …"   why the paper has no simulation
//   ---
//
// Each edit leaves the reader's own corrections as they are, and changes nothing if it is repeated.
import { collapseWhitespace } from "#base/text";
import { endingInBlankLine, keepingLineEndings, withLineFeeds } from "../lossless";
import { findFrontMatter, propertyIn, withoutFrontMatter } from "../markdown/front-matter";
import { withoutMarks } from "../model/inert-text";
import type { LabRegistry, Reading } from "../model/session";
import { remarksFolder } from "../session/remarks-file";
import { parseRemarks } from "./parse-remarks";
import { renderRemarks, type Subject } from "./reading-remarks";
import {
  briefHeading,
  commentaryReading,
  quotationOf,
  type Remarks,
  simulationHeading,
  type WrittenRemark,
} from "./remark";
import { sharedRemarks } from "./shared-remarks";

/** JSON is valid YAML, and quotes whatever a PDF may contain. */
const yamlFields = (fields: object, indent = ""): string =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]: [string, unknown]) => {
      const written = JSON.stringify(typeof value === "string" ? collapseWhitespace(value) : value);
      return `${indent}${name}: ${written}\n`;
    })
    .join("");

const unfinishedLine = "unfinished: true\n";

const deletedLine = /^deleted:[^\n]*\n/m;
const passageSeparator = " ¶ ";

/** Returns the passages on which the model must not write again, each with "…" between its fragments. */
export const deletedPassages = (text: string): readonly string[] =>
  propertyIn(text, "deleted").split(passageSeparator).filter(Boolean);

interface CommentaryHeader {
  readonly title: string;
  /** Set if the title was only read from the PDF. */
  readonly guessed: true | undefined;
  readonly paper: string;
  readonly pdf: string | undefined;
  readonly model: string;
}

export interface CommentaryAddition {
  /** In Markdown. Ignored if the file has a brief. */
  readonly brief?: string | undefined;
  readonly remarks: readonly WrittenRemark[];
  readonly isFinished: boolean;
  /** The Markdown of a brief and of remarks that were added earlier, and proved to be the model's reasoning. */
  readonly withdrawn?: readonly string[] | undefined;
}

/** Removes a text that the reader has not corrected, and its heading if nothing else is below that. */
function withoutWritten(body: string, markdown: string): string {
  const at = body.indexOf(`\n\n${markdown}\n`);
  if (at < 0) return body;
  const [above, below] = [body.slice(0, at), body.slice(at + markdown.length + 2)];
  return (/^\s*(?:## |$)/.test(below) ? above.replace(/\n+## [^\n]*$/, "") : above) + below;
}

/** `text` is empty for a new file. */
export const withAddition = (text: string, header: CommentaryHeader, addition: CommentaryAddition): string =>
  keepingLineEndings(text || `---\n${yamlFields(header)}${unfinishedLine}---\n`, (before) => {
    const head = before.slice(0, findFrontMatter(before)?.bodyOffset ?? 0);
    let body = (addition.withdrawn ?? []).reduce(withoutWritten, before.slice(head.length));
    if (addition.brief && !body.split("\n").includes(`## ${briefHeading}`))
      body = `\n## ${briefHeading}\n\n${addition.brief}\n${body}`;
    for (const { heading, markdown } of addition.remarks) {
      if (body.includes(markdown)) continue;
      const wanted = `## ${heading || "Remarks"}`;
      const isUnder = body.match(/^## [^\n]*/gm)?.at(-1) === wanted;
      body = `${endingInBlankLine(body) || "\n"}${isUnder ? "" : `${wanted}\n\n`}${markdown}\n`;
    }
    return (addition.isFinished ? head.replace(unfinishedLine, "").replace(deletedLine, "") : head) + body;
  });

/** `reason` is a whole sentence, which names the model. */
export const withNoProtocol = (text: string, reason: string): string =>
  keepingLineEndings(text, (before) => {
    const { opening, yaml, closing, bodyOffset } = findFrontMatter(before) ?? {};
    if (yaml === undefined) return before;
    const fields = yaml.replace(/^noProtocol:[^\n]*\n/m, "") + yamlFields({ noProtocol: withoutMarks(reason) });
    return opening + fields + closing + before.slice(bodyOffset);
  });

function parseBody(text: string, registry: LabRegistry) {
  const context = { groups: [], registry, home: () => undefined };
  return parseRemarks(withoutFrontMatter(text), { id: commentaryReading, title: "" }, context);
}

/** Returns the 0-based lines of a remark in a commentary or any other remarks file, or undefined if it has gone. */
export function linesOfRemark(text: string, id: string, registry: LabRegistry) {
  const offset = findFrontMatter(text)?.bodyLine ?? 0;
  const lines = parseBody(text, registry).lines.get(id);
  return lines && { start: offset + lines.cue, end: offset + lines.end };
}

/** An unfinished commentary records the remark's passage. */
export const withoutRemark = (text: string, id: string, registry: LabRegistry): string =>
  keepingLineEndings(text, (before) => {
    const lines = before.split("\n");
    const { start = 0, end = 0 } = linesOfRemark(before, id, registry) ?? {};
    const after = lines
      .toSpliced(start, end - start + Number(end > 0 && lines[end] === "" && end < lines.length - 1))
      .join("\n");
    const remark = parseBody(before, registry).remarks.find((each) => each.id === id);
    if (!remark) return after;
    const deleted = [...deletedPassages(before), quotationOf(remark.fragments)].join(passageSeparator);
    const head = after.slice(0, findFrontMatter(after)?.bodyOffset ?? 0);
    if (!head.includes(unfinishedLine)) return after;
    const recorded = head
      .replace(deletedLine, "")
      .replace(unfinishedLine, () => unfinishedLine + yamlFields({ deleted }));
    return recorded + after.slice(head.length);
  });

/** Returns a commentary's remarks as those of a session's reading. Those that cannot be shared are flagged. */
export function renderCommentary(text: string, { season, session, reading }: Subject, registry: LabRegistry): Remarks {
  const source = withoutFrontMatter(text);
  const withSource = (shown: string) => {
    const { publicVersion: _, ...own } = session;
    const remarks = { path: "", line: 0, source: shown };
    const readings = own.readings.map((each) => (each.id === reading ? { ...each, remarks } : each));
    return { ...own, readings, drafted: "assistant" } as const;
  };
  const shown = sharedRemarks(text).text;
  const drafted = { ...withSource(source), ...(shown !== source && { publicVersion: withSource(shown) }) };
  const rendered = renderRemarks({ season, session: drafted, reading }, registry);
  // Each session has its own id for the paper.
  const remarks = rendered.remarks.map(({ scene, ...remark }) => ({
    ...remark,
    scene: scene.cue.kind === "paper" ? { ...scene, cue: { ...scene.cue, reading } } : scene,
  }));
  return { ...rendered, remarks };
}

/** A title that is too short to identify a paper still finds a guide that has it as its short name. */
const shortLengthMax = 24;

const withoutReport = (text: string, lab: string): string =>
  text.replace(new RegExp(String.raw`^## ${simulationHeading} ${lab}[ \t]*$(?:\n(?!## |>).*)*\n?`, "m"), "");

/**
 * Returns the files of a guide folder named `id`, which hold a commentary without its private remarks.
 * Of the simulations with the ids `drafts`, only those that a shared remark shows go with it.
 */
export function commentaryAsGuide(text: string, id: string, paper: Reading, drafts: readonly string[] = []) {
  const { kind, title, authors, year, venue, link, sameAs } = paper;
  const { text: remaining, stop } = sharedRemarks(withLineFeeds(text));
  const labs = drafts.filter((lab) => remaining.includes(`lab:${lab}`) || remaining.includes(`rule:${lab}`));
  const shared = drafts.filter((lab) => !labs.includes(lab)).reduce(withoutReport, remaining);
  const path = `${remarksFolder}/${id}.md`;
  const short = title.length <= shortLengthMax ? title : undefined;
  const guide = yamlFields({ id, title, short, labs: labs.length > 0 ? labs : undefined });
  const reading = yamlFields(
    { role: "primary", kind, title, authors, year, venue, link, sameAs, remarks: path },
    "    ",
  );
  return {
    stop,
    labs,
    remarks: { path, text: `${shared.trim()}\n` },
    guide: `---\n${guide}drafted: assistant\nreadings:\n  - id: ${commentaryReading}\n${reading}---\n`,
  };
}
