// Random Markdown of nested blocks, of which random parts are private. Every word is unique and says whether it may be
// published, such as "zz12zz", or not, such as "qq13qq". The tree decides that, without any parser.
import * as fc from "fast-check";
import { format } from "oxfmt";

interface Node {
  readonly kind: "paragraph" | "fence" | "list" | "callout" | "table";
  readonly isPrivate: boolean;
  /** Chooses among the ways to write the block. */
  readonly style: number;
  readonly children: readonly Node[];
}

export interface Section {
  readonly isPrivate: boolean;
  readonly style: number;
  readonly blocks: readonly Node[];
  readonly subsections: readonly Section[];
}

export const sometimes = fc.nat(999).map((number) => number % 4 === 3);
const style = fc.nat(999);

export const blocksOf = (depth: number): fc.Arbitrary<readonly Node[]> =>
  fc.array(
    fc.record({
      kind: fc.constantFrom("paragraph", "fence", "list", "list", "callout", "table"),
      isPrivate: sometimes,
      style,
      children: depth === 0 ? fc.constant([]) : blocksOf(depth - 1),
    }),
    { maxLength: 3 },
  );

export interface Point {
  readonly isPrivate: boolean;
  readonly style: number;
  readonly blocks: readonly Node[];
}

/** Also serves for notes. */
export const points = fc.array(fc.record({ isPrivate: sometimes, style, blocks: blocksOf(1) }), {
  minLength: 1,
  maxLength: 4,
});

export const sectionsOf = (depth: number): fc.Arbitrary<readonly Section[]> =>
  fc.array(
    fc.record({
      isPrivate: sometimes,
      style,
      blocks: blocksOf(2),
      subsections: depth === 0 ? fc.constant([]) : sectionsOf(depth - 1),
    }),
    { maxLength: 3 },
  );

/** oxfmt garbles a point whose code has a line of colons, so that decoy is dropped. It is the line after a word. */
export const formatted = async (markdown: string): Promise<string> =>
  (await format("a.md", markdown.replace(/(?<=(?:zz|qq)\n)[ >]*:::\n/g, ""))).code;

export const wordsIn = (text: string): readonly string[] => [...new Set(text.match(/zz\d+zz|qq\d+qq/g))].toSorted();
export const isSecret = (word: string): boolean => word.startsWith("qq");

const indented = (text: string, first: string, rest: string): string =>
  text
    .split("\n")
    .map((line, at) => ((at === 0 ? first : rest) + line).trimEnd())
    .join("\n");

export class Writer {
  readonly #wordsPerLine: number;
  #count = 0;

  constructor(wordsPerLine: number) {
    this.#wordsPerLine = wordsPerLine;
  }

  word(isHidden: boolean): string {
    const mark = isHidden ? "qq" : "zz";
    return `${mark}${++this.#count}${mark}`;
  }

  /** `isHidden` says that a block around this one is private. */
  paragraph(isHidden: boolean, isTagged: boolean, choice: number): string {
    const words = ["", "", "", "."].map((stop) => this.word(isHidden || isTagged) + stop);
    const comment = [[], ["<!--", this.word(true), "-->"], ["%%", this.word(true), "%%"], []][choice % 4] ?? [];
    const tag = isTagged ? ["#private"] : [];
    const all = words.toSpliced(1 + (choice % 3), 0, ...comment).toSpliced(choice % 7, 0, ...tag);
    return all
      .map((word, at) => word + ((at + 1) % this.#wordsPerLine === 0 ? "\n" : " "))
      .join("")
      .trimEnd();
  }

  /** Unless `mayTag` is set, the blocks are written without tags. */
  blocks(nodes: readonly Node[], isHidden: boolean, mayTag = true): readonly string[] {
    return nodes.flatMap((node) => {
      const text = this.#block(node, isHidden, mayTag);
      const picture = isHidden && node.style % 5 === 0 ? [`![${this.word(isHidden)}](picture.png)`] : [];
      // Only a plain paragraph shows that a tagged last item has ended.
      return [...picture, text, ...(text.includes("#private") ? [this.word(isHidden)] : [])];
    });
  }

  /** Each point that is a follow-up stands under the one before it. `prefix` starts their ids. */
  points(points: readonly Point[], prefix: string, isHidden: boolean) {
    let isAboveHidden = false;
    return points.map(({ isPrivate, style: choice, blocks }, at) => {
      const isFollowUp = at > 0 && choice % 3 === 0;
      const isCovered = isHidden || (isFollowUp && isAboveHidden);
      const hides = (isAboveHidden = isCovered || isPrivate);
      const id = `${prefix}.${at + 1}`;
      const header = `::: point ${id}${isFollowUp ? ` under=${prefix}.${at}` : ""}`;
      const question = this.paragraph(hides, isPrivate, choice);
      const minutes = [`<!-- point: ${id} -->\n### Question`, this.word(hides), ...this.blocks(blocks, hides)];
      const answer = this.blocks(blocks, hides);
      return {
        text: [`${header}\n${question}`, ...answer, ":::"].join("\n\n"),
        minutes: minutes.join("\n\n"),
      };
    });
  }

  sections(sections: readonly Section[], level: number, isHidden: boolean): readonly string[] {
    const isUnderlined = level === 2 && (sections[0]?.style ?? 0) % 3 === 0;
    return sections.flatMap(({ isPrivate, blocks, subsections }) => {
      const hides = isHidden || isPrivate;
      const title = `${this.word(hides)}${isPrivate ? " #private" : ""}`;
      const heading = isUnderlined ? `${title}\n---` : `${"#".repeat(level)} ${title}`;
      return [
        heading,
        this.word(hides),
        ...this.blocks(blocks, hides),
        ...this.sections(subsections, level + 1, hides),
      ];
    });
  }

  #block({ kind, isPrivate, style: choice, children }: Node, isHidden: boolean, mayTag: boolean): string {
    const isTagged = isPrivate && mayTag;
    const hides = isHidden || isTagged;
    const tag = isTagged ? " #private" : "";
    switch (kind) {
      case "paragraph":
        return this.paragraph(isHidden, isTagged, choice);
      case "fence":
        return this.#fence(hides, tag, choice);
      case "table":
        return `| ${this.word(isHidden)} |\n|---|\n| ${this.word(hides)}${tag} |\n| ${this.word(isHidden)} |`;
      case "callout": {
        const text = [`[!NOTE]\n${this.paragraph(isHidden, isTagged, choice)}`, ...this.blocks(children, hides, false)];
        return indented(text.join("\n\n"), "> ", "> ");
      }
      case "list": {
        const first = choice % 5 < 2 ? this.#fence(hides, tag, choice) : this.paragraph(isHidden, isTagged, choice);
        // A tag in any block of an item but a nested list would cover the whole item.
        const rest = children.map((child) => this.#block(child, hides, mayTag && child.kind === "list"));
        const marker = ["- ", "1. ", "* "][choice % 3] ?? "";
        return indented([first, ...rest].join("\n\n"), marker, " ".repeat(marker.length));
      }
    }
  }

  #fence(isHidden: boolean, tag: string, choice: number): string {
    const mark = ["```", "~~~", "````"][choice % 3] ?? "";
    const decoy = ["## Minutes", ":::", "%%", "<!--", "# Title"][choice % 5] ?? "";
    return `${mark}sh\n${this.word(isHidden)}\n${decoy}\n${this.word(isHidden)}${tag}\n${mark}`;
  }
}
