// Quotes the authors' own statement of their contributions. Nothing is inferred for a paper that makes none.
import { spellNumber } from "#base/text";
import { leadingSentences, listMarker, type Paragraph, sentencesOf } from "../text/prose";

const itemLengthMax = 420;
const statement =
  /\b(?:our|we (?:\w+ )?(?:make|made|offer|present)|(?:paper|work|article)(?:['’]s| (?:\w+ )?(?:makes|has|presents|offers))|following|two|three|four|five) (?:[\w-]+,? ){0,4}contributions?\b|\bcontributions? (?:of|in) (?:this|our|the) (?:paper|work|article)|\b(?:we|paper|article) contributes?\b|^(?:\w+ ){0,2}contributions(?: are|[.:])/i;
const ordinal =
  /^(?:(?:Our|The|A) )?(?:first|second|third|fourth|fifth|next|final|last)(?:ly)?(?:,| we | contribution)/i;
const roadmap = /\b(?:rest|remainder) of (?:this|the) (?:paper|article)|\b(?:organi[sz]ed|structured) as follows/i;

interface StatedContributions {
  /** The paragraph that announces them. */
  readonly paragraph: Paragraph;
  readonly items: readonly string[];
}

/** Prefers a list to a passing remark. */
export function findContributions(introduction: readonly Paragraph[]): StatedContributions | undefined {
  const found = introduction.flatMap((paragraph, index) => {
    const sentences = sentencesOf(paragraph.text);
    const start = sentences.findIndex((sentence) => statement.test(sentence));
    if (start < 0) return [];
    const following = introduction.slice(index + 1).map(({ text }) => text);
    const items = itemsOf(sentences.slice(start), following).map((item, _, { length }) =>
      leadingSentences(item, length === 1 ? 2 * itemLengthMax : itemLengthMax),
    );
    return items.length === 0 ? [] : [{ paragraph, items }];
  });
  return found.find(({ items }) => items.length > 1) ?? found[0];
}

function takeWhile(texts: readonly string[], test: (text: string) => boolean): readonly string[] {
  const end = texts.findIndex((text) => !test(text));
  return end < 0 ? texts : texts.slice(0, end);
}

function itemsOf(sentences: readonly string[], following: readonly string[]): readonly string[] {
  const listed = takeWhile(following, (text) => listMarker.test(text));
  if (listed.length > 1) return listed.map((text) => text.replace(listMarker, ""));
  const continued = takeWhile(following, (text) => ordinal.test(text)).flatMap(sentencesOf);
  const all = takeWhile([...sentences, ...continued], (sentence) => !roadmap.test(sentence));
  const announced = [2, 3, 4, 5].find((count) =>
    new RegExp(`\\b${spellNumber(count)} (?:\\w+ )?contributions`).test(sentences[0] ?? ""),
  );
  const starts = all.flatMap((sentence, index) => (ordinal.test(sentence) ? [index] : [])).slice(0, announced);
  if (starts.length > 1) {
    const from = /^.{0,4}first/i.test(all[starts[0] ?? 0] ?? "") ? starts : [...new Set([0, ...starts])];
    return from.map((start, index) => all.slice(start, from[index + 1]).join(" "));
  }
  const text = all.join(" ").replace(/^(?:\w+ ){0,2}contributions[.:] ?/i, "");
  const [, ...numbered] = text.split(/ \(?(?:\d|i{1,3}|iv|v)\) (?<=(?:[:;,.]|and|are) \S+ )/);
  if (numbered.length > 1) return numbered;
  // An announcement without its list says nothing.
  return text === "" || /(?::|follows\.|contributions\.|fold\.)$/.test(text) ? [] : [text];
}
