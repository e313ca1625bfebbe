// Prints a guide's article and remarks as its reader sees them: the text, with what the stage shows in its place.
import { allBlocks, readBlocks } from "#reading/markdown/block-model";
import type { Session } from "#reading/model/session";
import type { Proofs } from "./proofread";
import { visibleText } from "./subjects";
import { labelsIn } from "#programs/proofs/transcript";

type Row = Proofs["rows"][number];

function boxOf({ kind, text, panels, notes }: Row): string {
  const lines = panels.flatMap(({ label, marks, lines: captions }) => [
    label,
    ...captions,
    `Last picture: ${labelsIn(marks).join(" | ")}`,
  ]);
  const [title, ...rest] = kind === "switch" ? [`Crossed out: ${text.join(" ")}`, ...lines] : lines;
  return ["", `┌ ${title ?? ""}`, ...[...rest, ...notes].map((line) => `│ ${line}`), ""].join("\n");
}

export function articleText({ title, standfirst = "", body, bodyLine }: Session, { rows }: Proofs): string {
  const lines = body.split("\n").map(visibleText);
  const staged = rows.filter(({ kind, file }) => file === undefined && (kind === "scene" || kind === "switch"));
  const cues = new Set(staged.flatMap(({ kind, line }) => (kind === "scene" ? line - bodyLine : [])));
  for (const block of allBlocks(readBlocks(body))) {
    const isCue = (block.kind === "fence" || block.kind === "quote") && cues.has(block.start);
    const isCast = block.kind === "fence" && block.info.trim() === "cast";
    if (isCue || isCast || block.kind === "comment") lines.fill("", block.start, block.end);
  }
  const boxesAfter = (line: number): readonly string[] => staged.filter((row) => row.line === line).map(boxOf);
  const text = lines.flatMap((line, at) => [line, ...boxesAfter(bodyLine + at)]).join("\n");
  const remarks = rows
    .filter(({ file }) => file !== undefined)
    .map((row) => [...(row.kind === "remark" ? row.text : []), boxOf(row)].join("\n\n"));
  const simplifications = rows
    .filter(({ kind }) => kind === "simulation")
    .map(({ text: heading, notes }) => `## ${heading.join(" ")}\n\n- ${notes.join("\n- ")}`);
  return [
    `# ${title}`,
    standfirst,
    ...boxesAfter(0),
    text,
    ...(remarks.length > 0 ? ["## Remarks", ...remarks] : []),
    ...simplifications,
  ]
    .join("\n\n")
    .replaceAll(/\n{3,}/g, "\n\n")
    .trim();
}
