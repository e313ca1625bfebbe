// Typesets a guide's prose as a two-column PDF. It stands in for the paper, which is not ours to reproduce.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import MarkdownIt from "markdown-it";
import type { Browser } from "playwright-core";
import { parse } from "yaml";
import { projectRoot } from "#test/editor/paths";

interface Guide {
  readonly short: string;
  readonly standfirst: string;
  readonly recap: readonly string[];
  readonly readings: readonly [{ readonly plan: readonly Readonly<Record<string, string>>[] }];
}

/** The browser clips at the page's margin, which would shave the last letter of a justified line. */
const STYLE = `
  @page { size: letter; margin: 1in 0.75in }
  body { margin: 0 0.25in; font: 10pt/12pt "Liberation Serif", Times, serif; text-rendering: geometricPrecision }
  header { margin-bottom: 24pt; text-align: center }
  main { columns: 2; column-gap: 0.3in; text-align: justify }
  h1 { font-size: 17pt }
  h2 { margin: 12pt 0 6pt; font-size: 12pt; text-align: left; break-after: avoid }
  blockquote { margin: -4pt 0 4pt; font-size: 8pt; font-style: italic; color: #666; break-after: avoid }
  p { margin: 0 }
  p + p { text-indent: 1em }`;

interface Additions {
  readonly byline?: string;
  /** The text of some sections, by number, such as "§5.2". */
  readonly paragraphs?: Readonly<Record<string, readonly string[]>>;
}

/** The sections are those of the guide's reading plan. Each holds the guide's paragraphs that cite it. */
export async function standInPaper(browser: Browser, guideFile: string, additions: Additions = {}): Promise<Buffer> {
  const { byline = "IDSRG Reader", paragraphs: added = {} } = additions;
  const [, frontMatter = "", body = ""] = readFileSync(join(projectRoot, guideFile), "utf8").split(/^---$/m);
  const { short, standfirst, recap, readings } = parse(frontMatter) as Guide;
  const paragraphs = body
    .replaceAll(/\[([^\]]+)\]\([^)]+\)/g, "$1")
    .replaceAll(/\[\^\w+\]|^(?:- |\d\. )(?:\*\*.+?\*\* )?|\*\*.+?\*\* /gm, "")
    .split("\n")
    .filter((line) => /^(?!Yes|No|It )[A-Z].{150,}\.$/.test(line));
  const sections = readings[0].plan.flatMap(({ read, skim, skip, text = "" }) => {
    const heading = read ?? skim ?? skip ?? "";
    const [number = ""] = heading.split(" ");
    const citing = added[number] ?? paragraphs.filter((line) => /§\d+(\.\d)?/.exec(line)?.[0] === number);
    return [`## ${heading.slice(1)}`, "> Stand-in text, not from the paper", ...(citing.length > 0 ? citing : [text])];
  });
  const markdown = ["## Abstract", [standfirst, ...recap].join(" "), ...sections].join("\n\n");
  const page = await browser.newPage();
  await page.setContent(`<title>Notes on ${short}: a stand-in paper</title><style>${STYLE}</style>
    <header><h1>Notes on ${short}: a stand-in paper</h1>${byline}</header>
    <main>${new MarkdownIt({ typographer: true }).render(markdown.replaceAll(/ \(§[^)]*\)/g, ""))}</main>`);
  const pdf = await page.pdf({ preferCSSPageSize: true });
  await page.close();
  return pdf;
}

/** Our own account of Raft's elections. It includes the few words by which the one-vote rule is located. */
const ELECTIONS = [
  "A leader proves that it is alive by sending heartbeats. A follower that hears none for a while concludes that the leader is gone, moves to the next term and asks the other servers to elect it.",
  "The candidate takes office once a majority has voted for it. Within a term, a server may vote for at most one candidate, however many ask (note that a candidate chooses itself). Any two majorities share a server, so a term cannot have two winners.",
  "It can have none, though. If several followers stand at the same moment, they divide the votes among themselves, and all of them have to try again in a later term.",
  "To make that rare, each server draws its timeout at random. One of them usually wakes first, and has won before the others notice that anything is wrong. An unlucky draw costs only another election, because safety does not depend on timing.",
];

export const standInRaft = (browser: Browser): Promise<Buffer> =>
  standInPaper(browser, "sessions/classics/1-raft.md", {
    // Without the reading's title, the margin would say that this may be a different paper.
    byline: "In place of In Search of an Understandable Consensus Algorithm (Extended Version)",
    paragraphs: { "§5.2": ELECTIONS },
  });

/** Our own account of the Synod's conditions, with the few words that locate B2, B3 and the remark on MaxVote. */
const BALLOTS = [
  "A ballot puts one value to a vote, and succeeds if its whole quorum votes for it. Majorities make good quorums, because the quorums of any two ballots then share a witness.",
  "That witness may have voted before. If so, the leader gives up its own value, and takes the one from the latest of those earlier ballots.",
  "Suppose that a ballot for tea succeeds. The next leader is bound to hear of tea, and so proposes it too. The same holds for the leader after that, and by induction no later ballot is for coffee. Nobody needs to know which ballot was the first to succeed.",
  "To put that argument formally requires some more notation. Given a priest *p* and a ballot number *b*, *MaxVote*(*b*, *p*) is defined to be the largest vote that *p* cast below *b*. A priest who has never voted is credited with a null vote, which ranks below every other.",
  "A leader hears from a whole quorum. For any nonempty set *Q* of priests, we therefore ask each member in turn, and call the answer *MaxVote*(*b*, *Q*): it is the maximum of all votes that they report.",
];

export const standInPaxos = (browser: Browser): Promise<Buffer> =>
  standInPaper(browser, "sessions/summer-2021/2-part-time-parliament.md", {
    byline: "In place of The Part-Time Parliament",
    paragraphs: { "§2.1": BALLOTS },
  });
