// `ideas`: lists the ideas that a paper mentions. Assistants get the same list.
import { join } from "node:path";
import { formatCount, plural } from "#base/text";
import type { PaperContent } from "#reading/guide-check/source-paper";
import { findIdeas, type IdeaMention } from "#reading/ideas/find-ideas";
import { mainUse, primerOf } from "#reading/ideas/place-ideas";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { buildPaperText } from "#reading/papers/text/paper-text";
import { readIdeaCatalogue } from "#programs/site/read/read-ideas";
import { UsageError } from "../arguments";
import { commandUsage } from "../help";
import type { OptionValues } from "../options";
import { readPdf } from "./read-pdf";

interface Place {
  /** Counts the PDF's pages from 1. */
  readonly page: number;
  readonly printedPage: string;
  readonly section: string | undefined;
  readonly sentence: string;
}

interface ReportedIdea {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly mentions: number;
  readonly pages: readonly number[];
  readonly firstUse: Place;
  /** Its first use in the section that uses it most, where it is underlined too. */
  readonly card: Place;
  readonly beforeYouStart: boolean;
  /** SIMULATION/SCENARIO. */
  readonly clip: string | undefined;
  readonly guide: string | undefined;
}

export async function ideasCommand({ json }: OptionValues, [path]: readonly string[]): Promise<number> {
  if (path === undefined) throw new UsageError(`Name a paper's PDF.\n${commandUsage("ideas")}`);
  const { ideas, problems } = await reportIdeas(await readPdf(path), ".");
  for (const problem of problems) console.error(problem);
  console.log(json ? JSON.stringify({ ideas }, undefined, 2) : formatIdeas(ideas));
  return 0;
}

/** `problems` are those of the project's own catalogue. */
export async function reportIdeas(
  { pages, labels }: PaperContent,
  project: string,
): Promise<{ readonly ideas: readonly ReportedIdea[]; readonly problems: readonly string[] }> {
  const catalogue = await readIdeaCatalogue(join(__dirname, ".."), [project]);
  const paper = buildPaperText(pages);
  const { labelOf } = inferPageLabels(paper, labels);
  const found = findIdeas(paper, catalogue.ideas);
  const primer = primerOf(found);
  const placeOf = ({ page, section, sentence }: IdeaMention): Place => ({
    page,
    printedPage: labelOf(page),
    section: section?.label,
    sentence,
  });
  const ideas = found.map((each): ReportedIdea => {
    const { id, title, summary, clip, guide } = each.idea;
    return {
      id,
      title,
      summary,
      mentions: each.mentions.length,
      pages: [...new Set(each.mentions.map(({ page }) => page))],
      firstUse: placeOf(each.firstUse),
      card: placeOf(mainUse(each)),
      beforeYouStart: primer.includes(each),
      clip: clip && [clip.target.lab, clip.target.scenario].filter(Boolean).join("/"),
      guide: guide?.session,
    };
  });
  return { ideas, problems: catalogue.problems };
}

const pagesListedMax = 8;
const caveat =
  "Found by matching words, so some may be missed, and the paper need not rely on every idea that it mentions. " +
  "Pages count from the PDF's first.";

export function formatIdeas(ideas: readonly ReportedIdea[]): string {
  if (ideas.length === 0) return "No ideas were recognised. They are found by matching words, so some may be missed.";
  const entries = ideas.map(({ id, title, summary, mentions, pages, firstUse, clip }) => {
    const listed = pages.slice(0, pagesListedMax).join(", ") + (pages.length > pagesListedMax ? ", …" : "");
    const first = [firstUse.section, `page ${firstUse.page}`].filter(Boolean).join(", ");
    return [
      `${id}: ${title}`,
      `  ${summary}`,
      `  ${formatCount(mentions, "mention")}, on ${plural(pages.length, "page")} ${listed}. See ${first}.`,
      ...(clip === undefined ? [] : [`  Clip: ${clip}`]),
    ].join("\n");
  });
  return [...entries, caveat].join("\n\n");
}
