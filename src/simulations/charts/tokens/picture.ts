// One text in three languages, cut into tokens.
import * as kit from "../chart-kit";
import { articleOne, type Language } from "./texts";
import { cutIntoTiles, describeCuts, joinAccents } from "./tiles";
import { type TokenizerId, tokenizers, tokenLengths } from "./tokenizers";

export type Settings = Readonly<{ language: Language; tokenizer: TokenizerId }>;

interface Passage {
  readonly name: string;
  readonly aside: string;
  readonly hue: kit.Hue;
  readonly tiles: readonly kit.TokenChunk[];
}

interface Prices {
  readonly tokenizer: string;
  /** English, then two languages in order of cost. The user's sentence takes the middle place. */
  readonly passages: readonly [Passage, Passage, Passage];
  readonly hasOwnSentence: boolean;
}

/** The scripts for which a subset of Noto Sans is bundled, because some systems lack them. */
const bundledScripts = ["Ethiopic", "Thai", "Myanmar", "Devanagari"].map((script) => ({
  family: `Noto Sans ${script}`,
  pattern: new RegExp(`\\p{sc=${script}}`, "u"),
}));

const tokenCount = (tiles: readonly kit.TokenChunk[]): number => kit.sum(tiles.map(({ tokens }) => tokens));

function compute({ language, tokenizer }: Settings, _: number, { tokens }: kit.PictureInput): Prices {
  const passageOf = (name: Language, hue: kit.Hue = "grey"): Passage => {
    const tiles = cutIntoTiles(articleOne[name], tokenLengths(tokenizer, name));
    return { name, aside: describeCuts(tiles), hue, tiles };
  };
  const chosen = passageOf(["English", "Amharic"].includes(language) ? "Yoruba" : language);
  const amharic = passageOf("Amharic");
  const [cheaper, dearer] =
    tokenCount(chosen.tiles) > tokenCount(amharic.tiles) ? [amharic, chosen] : [chosen, amharic];
  const own: Passage | undefined = tokens && {
    name: "Your sentence",
    aside: "as GPT-2 cuts it",
    hue: "purple",
    tiles: joinAccents(tokens),
  };
  return {
    tokenizer: tokenizers[tokenizer].title,
    passages: [passageOf("English", "blue"), own ?? cheaper, { ...dearer, hue: "orange" }],
    hasOwnSentence: own !== undefined,
  };
}

interface PlacedTile extends kit.TokenChunk {
  readonly x: number;
  readonly width: number;
}

function setTiles(tiles: readonly kit.TokenChunk[], width: number, size: number): readonly (readonly PlacedTile[])[] {
  const isLarge = size > 12;
  const gap = isLarge ? size * 0.2 : 2;
  const padding = isLarge ? size * 0.33 : 2.5;
  const stripeScale = size > 13 ? 1 : 0.8;
  const stripe = isLarge ? size * stripeScale : 8;
  const lines: PlacedTile[][] = [[]];
  let x = 0;
  for (const { text: piece, tokens } of tiles) {
    // Burmese letters are far wider than the estimate for other scripts.
    const letters = kit.measureText(piece.trim(), { size }) * (/\p{sc=Myanmar}/u.test(piece) ? 1.35 : 1);
    const own = Math.min(Math.max(letters + 2 * padding, tokens * (tokens > 3 ? stripe / 2 : stripe)), width);
    if (x > 0 && x + own > width) {
      lines.push([]);
      x = 0;
    }
    lines.at(-1)?.push({ text: piece.trim(), tokens, x, width: own });
    x += own + gap;
  }
  return lines;
}

/** Chooses the largest font size at which every tile fits. Failing that, truncates the longest passages. */
function fitPassages({ passages }: Prices, width: number, room: number, isSmall: boolean) {
  const layouts = (isSmall ? [14, 13, 12] : [24, 22, 20, 18, 17, 16, 15, 14, 13]).map((size) => ({
    size,
    pitch: Math.round(size * (size > 13 ? 1.85 : 1.6)),
    lines: passages.map(({ tiles }) => setTiles(tiles, width, size)),
  }));
  const layout = layouts.reduceRight((smaller, one) =>
    kit.sum(one.lines.map(({ length }) => length)) * one.pitch <= room ? one : smaller,
  );
  const counts = layout.lines.map(({ length }) => length);
  while (kit.sum(counts) * layout.pitch > room && Math.max(...counts) > 1)
    counts[counts.indexOf(Math.max(...counts))] = Math.max(...counts) - 1;
  return { ...layout, counts, pitch: kit.clamp(room / kit.sum(counts), layout.pitch, layout.size * 2.1) };
}

/** Draws one token's tile. `split` animates from 0, when the tiles of a line form one strip, to 1. */
function drawTile(tile: PlacedTile, y: number, height: number, hue: kit.Hue, size: number, split: number): kit.Marks {
  const box = { x: tile.x, y, width: tile.width + 4 * (1 - split), height };
  const stripe = tile.width / tile.tokens;
  const radius = 3 * split;
  return [
    kit.rect(box, { fill: kit.pale(hue, 0.28), radius }),
    Array.from({ length: Math.floor(tile.tokens / 2) }, (_, at) =>
      kit.rect(
        { x: tile.x + (2 * at + 1) * stripe, y, width: stripe, height },
        { fill: kit.pale(hue, 0.5), opacity: split },
      ),
    ),
    kit.text({ x: tile.x + tile.width / 2, y: y + height / 2 }, tile.text, {
      size,
      align: "middle",
      colour: "bright",
      family: bundledScripts.find(({ pattern }) => pattern.test(tile.text))?.family,
    }),
  ];
}

function draw(data: Prices, view: kit.PictureView<Prices>): kit.Marks {
  const { width, height, progress, previous } = view;
  const isSmall = kit.isNarrow(view);
  const titleSize = isSmall ? 13 : 17;
  const barHeight = isSmall ? 6 : 10;
  const headHeight = isSmall ? 28 : 42;
  const gap = isSmall ? 10 : 12;
  const small = { size: isSmall ? 12 : 13, colour: "muted" } as const;
  const hasMarkers = data.passages[0].tiles.some((tile) => tile.text === "");
  const source = "The text is Article 1 of the Universal Declaration of Human Rights.";
  const key = `One tile or stripe is one token.${hasMarkers ? " Blank tiles are markers that Llama adds." : ""}`;
  const note = kit.paragraph({ x: 0, y: 8 }, isSmall ? key : `${key} ${source}`, width, small);
  const room = height - 3 * (headHeight + gap) - note.height;
  const { size, pitch, lines, counts } = fitPassages(data, width, room, isSmall);
  const shareOf = ({ passages }: Prices, at: number): number =>
    tokenCount(passages[at]?.tiles ?? []) / Math.max(...passages.map(({ tiles }) => tokenCount(tiles)));
  let y = 0;
  const passages = data.passages.map(({ name, aside, hue, tiles }, at) => {
    const top = y;
    const shown = lines[at]?.slice(0, counts[at]) ?? [];
    y += headHeight + shown.length * pitch + gap;
    const isUnchanged = JSON.stringify(previous?.passages[at]?.tiles) === JSON.stringify(tiles);
    const split = isUnchanged ? 1 : kit.phase(progress, at * 0.2, 0.6 + at * 0.2);
    const title = { size: titleSize, bold: true, colour: hue === "grey" ? "ink" : hue } as const;
    const count = kit.formatCount(tokenCount(tiles), "token");
    const asideAt = { x: kit.measureText(name, title) + 9, y: top + titleSize / 2 + 2 };
    const asideFont = { ...small, size: isSmall ? 12 : 14 };
    const isCut = shown.length < (lines[at]?.length ?? 0);
    const drawn = shown.map((line, row) =>
      isCut && row === shown.length - 1 ? line.filter((tile) => tile.x + tile.width < width - 68) : line,
    );
    const share = kit.lerp(previous ? shareOf(previous, at) : 0, shareOf(data, at), isUnchanged ? progress : split);
    return [
      kit.text({ x: 0, y: top + titleSize / 2 + 1 }, name, title),
      asideAt.x + kit.measureText(aside, asideFont) + kit.measureText(count, title) + 6 < width &&
        kit.text(asideAt, aside, asideFont),
      kit.text({ x: width, y: top + titleSize / 2 + 1 }, count, { ...title, align: "end" }),
      kit.rect(
        { x: 0, y: top + titleSize + (isSmall ? 4 : 7), width: width * share, height: barHeight },
        { fill: hue, radius: 2 },
      ),
      drawn.map((line, row) =>
        line.map((tile) =>
          drawTile(tile, top + headHeight + row * pitch, pitch - (size > 13 ? 4 : 2), hue, size, split),
        ),
      ),
      isCut &&
        kit.text(
          { x: width, y: top + headHeight + (shown.length - 0.5) * pitch - 1 },
          `${tokenCount(tiles) - tokenCount(drawn.flat())} more`,
          { ...small, align: "end" },
        ),
    ];
  });
  return [passages, kit.group(note.marks, { y })];
}

export const tokensPicture = kit.definePicture<Settings, Prices>({
  field: {
    label: "Your own sentence (GPT-2 only)",
    placeholder: "Type in any language",
    maxLength: 2000,
    needsTokens: true,
  },
  motion: { opening: 1600, change: 600 },
  compute,
  headline({ passages: [english, middle, dearest], hasOwnSentence }) {
    const opening = "Models charge by the token.";
    if (hasOwnSentence) {
      const characters = kit.formatCount([...middle.tiles.map((tile) => tile.text).join("")].length, "character");
      const price = { text: kit.formatCount(tokenCount(middle.tiles), "token"), colour: middle.hue };
      return kit.rich`${opening} With GPT-2, your sentence of ${characters} costs ${[price]}.`;
    }
    const ratio = kit.spellNumber(Math.round(tokenCount(dearest.tiles) / tokenCount(english.tiles)));
    return kit.rich`${opening} The same text costs ${kit.orange(`${ratio} times as much in ${dearest.name}`)} as in ${kit.blue(english.name)}.`;
  },
  draw,
  describe: ({ tokenizer, passages }) =>
    `Article 1 of the Universal Declaration of Human Rights, cut into tokens by ${tokenizer}. ${passages
      .map(({ name, aside, tiles }) => `${name}: ${kit.formatCount(tokenCount(tiles), "token")}; ${aside}.`)
      .join(" ")}`,
  table: ({ passages }) => ({
    columns: ["Text", "Tokens", "Pieces, with their tokens if more than one"],
    rows: passages.map(({ name, tiles }) => [
      name,
      tokenCount(tiles),
      tiles.map(({ text: piece, tokens }) => `${piece.trim() || "␣"}${tokens > 1 ? ` (${tokens})` : ""}`).join(" | "),
    ]),
  }),
});
