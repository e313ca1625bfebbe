// Writes proofs as one web page, which has no scripts and loads nothing.
import { escapeHtml } from "#reading/markdown/escape";
import { marksToFile } from "#simulator/views/draw/svg-file";
import { pictureSize } from "#programs/proofs/panels";
import type { Panel } from "#programs/proofs/proof";
import type { Proofs } from "./proofread";
import { titleOf } from "./subjects";

const style = `
body { margin: 16px; color: #3b3b3b; background: #fff; font: 14px/1.4 Helvetica, Arial, sans-serif; }
section { display: flex; align-items: start; gap: 16px; padding: 12px 0; border-top: 1px solid #858585; }
section > :first-child { flex: 0 1 440px; }
section > :last-child { display: flex; flex: 1; flex-wrap: wrap; gap: 16px; }
h2, h3 { margin: 0 0 4px; font-size: inherit; overflow-wrap: anywhere; }
h2 { color: #0063d3; }
p { margin: 6px 0; white-space: pre-line; }
figure { width: ${pictureSize.width}px; margin: 0; }
svg { outline: 1px solid #d4d4d4; overflow: visible; }
.note { color: #006a6b; }
.fault { color: #c41100; font-weight: bold; }`;

const paragraphs = (texts: readonly string[], name = ""): string =>
  texts.map((text) => `<p${name && ` class="${name}"`}>${escapeHtml(text)}</p>`).join("");

function panelHtml({ label, marks, lines }: Panel): string {
  const svg = marksToFile(marks, "", { size: pictureSize, theme: "light", title: label });
  const heading = label && `<h3>${escapeHtml(label)}</h3>`;
  return `<figure>${heading}${svg}<figcaption>${paragraphs([lines.join("\n")])}</figcaption></figure>`;
}

function rowHtml(row: Proofs["rows"][number]): string {
  const { text, panels, notes, faults } = row;
  const problems = faults.map(({ severity, message }) => `${severity}: ${message}`);
  const heading = `<h2>${escapeHtml(titleOf(row))}</h2>`;
  const words = [heading, paragraphs(text), paragraphs(notes, "note"), paragraphs(problems, "fault")];
  return `<section><div>${words.join("")}</div><div>${panels.map(panelHtml).join("")}</div></section>`;
}

export const proofsPage = ({ title, rows }: Proofs): string =>
  [
    `<!doctype html><html lang="en"><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">`,
    `<title>Proofs: ${escapeHtml(title)}</title><style>${style}</style>`,
    `<main><h1>Proofs: ${escapeHtml(title)}</h1>`,
    ...rows.map(rowHtml),
    "</main></html>\n",
  ].join("\n");
