// The content of a citation's card: each entry as printed, with the ways to reach the cited paper.
import type { Bibliography } from "#reading/papers/structure/bibliography";
import { linkOfEntry } from "#reading/papers/references/cited-entry";
import type { PdfLink } from "#reading/papers/text/paper-text";
import { htmlElement, quietButton } from "../../platform/html-element";
import type { ReaderHost } from "../../platform/connection";
import { announceFailure } from "../../ui/status";
import { ignoring } from "#programs/wire/failures";

export interface CitedEntry {
  readonly text: string;
  readonly link: string | undefined;
}

interface WayToOpen {
  readonly label: string;
  readonly href?: string;
  readonly open: () => void;
}

const searchWordsMax = 30;

/** Returns undefined if no bibliography has an entry for the keys. If several have one, each entry names its source. */
export async function citationCard(
  keys: readonly string[],
  bibliographies: readonly Bibliography[],
  links: readonly PdfLink[],
  host: ReaderHost,
): Promise<Node | undefined> {
  const items = keys.flatMap((key) => {
    const sources = bibliographies.filter(({ entries }) => entries.has(key));
    return sources.map(async ({ start, entries }) => {
      const { text = "", lines = [] } = entries.get(key) ?? {};
      const item = await entryItem({ text, link: linkOfEntry({ text, lines }, links) }, host);
      const doubt = `Possibly this entry, from the references on PDF page ${start.page}:`;
      if (sources.length > 1) item.prepend(htmlElement("p", { className: "cited-doubt" }, doubt));
      return item;
    });
  });
  return items.length === 0 ? undefined : htmlElement("div", {}, ...(await Promise.all(items)));
}

/** Returns the ways to reach a cited paper, best first. */
export async function waysToOpen(
  { text, link }: CitedEntry,
  { call, editor }: ReaderHost,
): Promise<readonly WayToOpen[]> {
  const { guide, lab, copy } =
    (await editor?.("cited", { entry: text }).catch(ignoring("the card still shows the reference"))) ?? {};
  const words = text.replace(/^\S*[\].]\s/, "").split(" ", searchWordsMax);
  const href = link ?? `https://scholar.google.com/scholar?q=${encodeURIComponent(words.join(" "))}`;
  return [
    ...(copy ? [{ label: "Open my copy", open: () => announceFailure(call("openPaper", copy)) }] : []),
    ...(guide ? [{ label: "Open guide", open: () => announceFailure(call("openSession", { session: guide })) }] : []),
    ...(lab ? [{ label: "Run simulation", open: () => announceFailure(call("openLab", { lab })) }] : []),
    {
      label: link ? "Open link" : "Search Google Scholar",
      href,
      open: () => announceFailure(call("openExternal", { href })),
    },
  ];
}

export async function entryItem(entry: CitedEntry, host: ReaderHost): Promise<HTMLElement> {
  const actions = (await waysToOpen(entry, host)).map(({ label, href, open }) =>
    Object.assign(quietButton(label, open), href && { title: href }),
  );
  return htmlElement(
    "div",
    { className: "cited-entry" },
    htmlElement("p", {}, entry.text),
    htmlElement("p", { className: "cited-actions" }, ...actions),
  );
}
