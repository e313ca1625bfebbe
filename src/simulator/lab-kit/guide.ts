// Parses a simulation's guide. In a paragraph, `[text](scenario)` links to a scenario and `[text](scenario#moment)` to
// one of its named steps.

export interface GuideSection {
  readonly title: string;
  readonly paragraphs: readonly string[];
}

/** Sections start with "# ", and blank lines separate paragraphs. */
export const parseGuide = (text: string): readonly GuideSection[] =>
  text
    .trim()
    .split(/^# /m)
    .filter((section) => section.trim() !== "")
    .map((section) => {
      const [title = "", ...paragraphs] = section.trim().split(/\n\s*\n|(?<=^[^\n]*)\n/);
      return {
        title,
        paragraphs: paragraphs
          .map((paragraph) => paragraph.trim().replaceAll(/\s+/g, " "))
          .filter((paragraph) => paragraph !== ""),
      };
    });

type Passage =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "link"; readonly text: string; readonly scenario: string; readonly moment?: string };

const linkPattern = /\[([^\]]+)\]\(([\w-]+)(?:#([\w-]+))?\)/g;

/** Splits a paragraph into text and links. */
export function splitLinks(paragraph: string): readonly Passage[] {
  const found: Passage[] = [];
  let at = 0;
  for (const match of paragraph.matchAll(linkPattern)) {
    const [whole, text = "", scenario = "", moment] = match;
    if (match.index > at) found.push({ kind: "text", text: paragraph.slice(at, match.index) });
    found.push({ kind: "link", text, scenario, ...(moment !== undefined && { moment }) });
    at = match.index + whole.length;
  }
  return at < paragraph.length ? [...found, { kind: "text", text: paragraph.slice(at) }] : found;
}

interface Outline {
  readonly scenarios: readonly { readonly id: string; readonly title: string; readonly watch: string }[];
}

/** Returns the guide of a simulation that has none of its own: a link to each scenario, and what to watch for. */
export const scenarioGuide = ({ scenarios }: Outline): readonly GuideSection[] => [
  {
    title: "Runs to watch",
    paragraphs: scenarios.map(
      ({ id, title, watch }) => `[${title.replaceAll(/[[\]]/g, "")}](${id})${watch && ` · ${watch}`}`,
    ),
  },
];
