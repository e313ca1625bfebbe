// The manuals for authors, which `find` points to and `read` returns one section at a time.
import { type Heading, readBlocks, splitIntoLines } from "#reading/markdown/block-model";
import { partPattern } from "./paper-text";

export const simulationManual = "write-your-own-simulation";
export const sessionManual = "write-a-session";
export const kitReference = "lab-kit";
export const exampleGuide = "example-guide";
export const exampleRemarks = "example-remarks";
export const exampleSimulation = "example-simulation";

const manuals = [
  {
    id: simulationManual,
    title: "How to write a simulation of your own, as a *.lab.ts file",
    topic: /\.lab\b|lab-kit|(?:check|run)_file|\b(?:writ|creat|author|own|new)\w*\b.*\b(?:simulation|lab)s?\b/i,
  },
  {
    id: sessionManual,
    title: "The format of a guide. To draft one, call start_guide, or start_remarks for remarks alone",
    topic: /front matter|(?:guide|session) format|\b(?:writ|creat|draft)\w* an? (?:guide|session)\b/i,
  },
];

export const isManual = (name: string): boolean => manuals.some(({ id }) => id === name);

/** Returns a line for the answer of `find` for each manual that the question is about. */
export const findManuals = (question: string): readonly string[] =>
  manuals.filter(({ topic }) => topic.test(question)).map(({ id, title }) => `session ${id}: ${title}`);

/** Returns a section of a manual or, without `partId`, its introduction and the list of sections. */
export function readManual(markdown: string, partId: string | undefined): string {
  const lines = splitIntoLines(markdown);
  const headings = readBlocks(markdown).filter(
    (block): block is Heading => block.kind === "heading" && (block.level === 2 || block.level === 3),
  );
  const parts = headings.map(({ text: title, start }, at) => ({
    id: title.toLowerCase().match(/\w+/g)?.join("-"),
    title,
    text: lines.slice(start, headings[at + 1]?.start).join("\n"),
  }));
  if (partId === undefined)
    return [...lines.slice(0, headings[0]?.start), ...parts.map(({ id, title }) => `${id}: ${title}`)].join("\n");
  const part = parts.find(({ id }) => id === partId);
  if (!part) throw new Error(`The guide has no part "${partId}"; it has ${parts.map(({ id }) => id).join(", ")}.`);
  return part.text.trim();
}

/** Returns a numbered part of the kit's type declarations or, without `partId`, the names that each part declares. */
export function readKitReference(declarations: string, partId: string | undefined): string {
  // Each part fits in an answer, and ends before a documentation comment.
  const parts = declarations.match(/[^]{1,7800}(?:\n(?= *\/\*\*)|$)|[^]{7800}/g) ?? [];
  const namesIn = (part: string): string =>
    part.match(/(?<=^(?:export )?(?:declare )?(?:interface|type|function|const) )\w+/gm)?.join(", ") ?? "continued";
  if (partId === undefined) return parts.map((part, at) => `${at + 1}: ${namesIn(part)}`).join("\n");
  const part = parts[Number(partId) - 1];
  if (part === undefined) throw new Error(`The reference has no part "${partId}"; it has 1 to ${parts.length}.`);
  return part;
}

/** Returns a numbered part of the example's files, by default the first. */
export function readExample(files: readonly { name: string; text: string }[], partId = "1"): string {
  const whole = files.map(({ name, text }) => `==> ${name} <==\n${text}`).join("\n");
  const parts = whole.match(partPattern) ?? [];
  const number = Number(partId);
  const part = parts[number - 1];
  if (part === undefined) throw new Error(`The example has no part "${partId}"; it has 1 to ${parts.length}.`);
  return number < parts.length
    ? `${part}[Part ${number} of ${parts.length}. Continue with part: "${number + 1}".]`
    : part;
}
