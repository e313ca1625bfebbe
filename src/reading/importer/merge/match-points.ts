// Matches the points of a changed page to existing ones by their words. Ids follow their points and are never reused,
// so a note cannot end up on the wrong point.
import type { RetiredPoint, Session } from "#reading/model/session";
import { pointMarkdown } from "../paragraph";
import type { PagePointGroup } from "../page";
import { normaliseWords, splitWords } from "#reading/words";
import { slugify, claimUniqueName } from "#reading/slug";

interface PointIds {
  /** Group ids, in page order. */
  readonly groups: readonly string[];
  /** The full point ids of each group. */
  readonly points: readonly (readonly string[])[];
  readonly retired: readonly RetiredPoint[];
}

interface OldPoint {
  readonly id: string;
  readonly group: string;
  /** The point's Markdown, followed by its plain text. */
  readonly text: string;
  readonly plainText: string;
}

/** `session` is the prefix of the point ids, and `before` is the existing session. */
export function assignPointIds(session: string, groups: readonly PagePointGroup[], before?: Session): PointIds {
  const known =
    before?.points
      .filter(({ file }) => file === undefined)
      .map((each) => ({ ...each, text: pointMarkdown(before, each), plainText: each.text })) ?? [];
  // A point that returns regains its id, and with it its notes.
  const groupOf = (id: string): string => id.split(".")[1] ?? "";
  const gone = (before?.retired ?? []).map((each) => ({ ...each, plainText: each.text, group: groupOf(each.id) }));
  const ids = groupIds(groups, known, before);
  const weights = weightsOf([...known, ...groups.flatMap(({ points }) => points)].map(({ text }) => text));
  const elsewhere = new Set(known.map(({ text }) => plain(text)));
  const points = groups.map((group, at) => {
    const here = ({ group: of }: OldPoint): boolean => of === ids[at];
    const own = known.filter(here);
    const left = gone.filter(here);
    const same = matchTexts(group, own, left, weights, elsewhere);
    let last = Math.max(0, ...[...own, ...left].map(({ id }) => Number(id.split(".")[2])));
    return same.map((old) => old?.id ?? `${session}.${ids[at]}.${++last}`);
  });
  const unused = [...gone, ...known].filter(({ id }) => !points.flat().includes(id));
  return { groups: ids, points, retired: unused.map(({ id, plainText }) => ({ id, text: plainText })) };
}

/** Matches groups by the points that they share, or failing that by title. */
function groupIds(groups: readonly PagePointGroup[], known: readonly OldPoint[], before?: Session): readonly string[] {
  const old = before?.groups ?? [];
  const pairs = groups
    .flatMap((group, at) =>
      old.map(({ id, title }) => {
        const texts = new Set(known.filter((point) => point.group === id).map(({ text }) => plain(text)));
        const common = group.points.filter(({ text }) => texts.has(plain(text))).length;
        return { at, id, weight: common * 2 + (plain(title) === plain(group.title) ? 1 : 0) };
      }),
    )
    .filter(({ weight }) => weight > 0)
    .toSorted((a, b) => b.weight - a.weight);
  const found = new Map<number, string>();
  for (const { at, id } of pairs) if (!found.has(at) && ![...found.values()].includes(id)) found.set(at, id);
  const taken = new Set(old.map(({ id }) => id));
  return groups.map((group, at) => found.get(at) ?? claimUniqueName(slugify(group.title) || `group-${at + 1}`, taken));
}

/** Matches identical texts first, then unambiguous rewordings. A text in `elsewhere` has moved from another group. */
function matchTexts(
  { points }: PagePointGroup,
  old: readonly OldPoint[],
  gone: readonly OldPoint[],
  weights: ReadonlyMap<string, number>,
  elsewhere: ReadonlySet<string>,
): readonly (OldPoint | undefined)[] {
  const texts = points.map(({ text }) => text);
  const free = new Set([...old, ...gone]);
  const found = texts.map((text) => {
    const same = [...free].find((each) => plain(each.text) === plain(text));
    if (same !== undefined) free.delete(same);
    return same;
  });
  for (const each of gone) free.delete(each);
  const unmatched = [...texts.entries()].filter(([at, text]) => found[at] === undefined && !elsewhere.has(plain(text)));
  const pairs = unmatched
    .flatMap(([at, text]) => [...free].map((each) => ({ at, each, alike: alike(text, each.text, weights) })))
    .toSorted((a, b) => b.alike - a.alike);
  for (const { at, each, alike: score } of pairs) {
    if (score < minSimilarity || found[at] !== undefined || !free.has(each)) continue;
    // Two equally likely candidates leave the point unmatched.
    if (pairs.some((other) => other.alike > score - 0.1 && (other.at === at) !== (other.each === each))) continue;
    found[at] = each;
    free.delete(each);
  }
  return found;
}

/** The similarity from which a text counts as a rewording. Common words carry less weight. */
const minSimilarity = 0.6;

function weightsOf(texts: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const text of new Set(texts.map(plain)))
    for (const word of new Set(text.split(" "))) counts.set(word, (counts.get(word) ?? 0) + 1);
  return new Map([...counts].map(([word, count]) => [word, 1 / count]));
}

function alike(one: string, other: string, weights: ReadonlyMap<string, number>): number {
  const [here, there] = [one, other].map((text) => new Set(splitWords(text))) as [Set<string>, Set<string>];
  const weigh = (all: Iterable<string>): number => [...all].reduce((sum, word) => sum + (weights.get(word) ?? 1), 0);
  const most = weigh(here) + weigh(there);
  return most === 0 ? 0 : (2 * weigh([...here].filter((word) => there.has(word)))) / most;
}

/** Normalises a text to its words, unless it has none. */
const plain = (text: string): string => normaliseWords(text) || text.trim();
