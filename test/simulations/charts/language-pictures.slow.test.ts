// Checks that the diagrams of the parrots, toxicity and tokens charts match the underlying runs.
import { encode as gpt2 } from "gpt-tokenizer/encoding/r50k_base";
import { describe, expect, it } from "vitest";
import { sum } from "#base/numbers";
import { vocabulary } from "#simulations/charts/language-model/corpus";
import { textSources } from "#simulations/charts/language-model/text-sources";
import { terminalWords } from "#simulations/charts/language-model/grammar";
import type { Completions } from "#simulations/charts/parrots/completions";
import { builtInCorpus } from "#simulations/charts/parrots/corpora";
import parrots from "#simulations/charts/parrots/lab";
import { joinWords, sentenceOf } from "#simulations/charts/parrots/stitching";
import type { Stitching } from "#simulations/charts/parrots/stitched-picture";
import { articleOne, type Language } from "#simulations/charts/tokens/texts";
import { cutIntoTiles } from "#simulations/charts/tokens/tiles";
import { type TokenizerId, tokenizers, tokenLengths } from "#simulations/charts/tokens/tokenizers";
import toxicity from "#simulations/charts/toxicity/lab";
import type { Blocking } from "#simulations/charts/toxicity/picture";
import { evaluateStudy } from "#test/support/evaluate-study";
import { findTextProblems } from "#test/simulator/views/text-problems";
import { openPicture } from "./drawn-picture";

describe("the stitched text", () => {
  const pages = builtInCorpus
    .texts(16_000)
    .map((page) => ` ${Array.from(page, (id) => vocabulary.words[id]).join(" ")} `);

  it.each([1, 2, 4, 7])(
    "with n = %i, cuts the longest scraps, each from the page and source that it names",
    (order) => {
      const { scraps } = openPicture<Stitching>("parrots/stitched", { order }).data;
      for (const [at, { words, page, overlap }] of scraps.entries()) {
        if (!page) continue;
        const ofSource = pages.filter((_, index) => builtInCorpus.sourceOf(16_000, index) === page.source);
        expect(ofSource[page.number - 1]).toContain([...page.before, ...words, ...page.after].join(" "));
        expect(page.before.slice(page.before.length - overlap)).toEqual(
          overlap ? scraps[at - 1]!.words.slice(-overlap) : [],
        );
        const next = scraps[at + 1]?.words[0];
        if (next) expect(pages.some((text) => text.includes(` ${words.join(" ")} ${next} `))).toBe(false);
        if (page.source === "welcome" || page.source === "own") continue;
        const known = terminalWords(textSources[page.source].grammar).split(/\s+/);
        expect(known).toEqual(expect.arrayContaining([...page.before, ...words]));
      }
    },
  );

  it.each([
    ["", "nobody may dance on the fire until it is golden."],
    ["1", "the tortoise is late today because of a strike."],
    ["2", "put the cake on the night ferry to north island."],
    ["+3", "the cat is closed on saturday."],
  ])("after the moves “%s”, draws every scrap of a sentence that is on no page", (text, sentence) => {
    const { data, texts, headline } = openPicture<Stitching>("parrots/stitched", {}, { input: { text }, width: 1200 });
    expect(sentenceOf(data.scraps)).toBe(sentence);
    expect(pages.filter((page) => page.includes(sentence.replace(".", " .")))).toEqual([]);
    expect(headline).toContain("never read this sentence");
    expect(texts).toContain(`${data.starts[data.chosen]} …`);
    for (const { words } of data.scraps) expect(texts).toContain(joinWords(words));
  });

  it("opens on a seam that two words hold together, and explains the one that the reader selects", () => {
    expect(openPicture("parrots/stitched").texts).toContain("At “on the”, it slips onto another page.");
    expect(openPicture("parrots/stitched", {}, { selected: "2" }).texts).toContain(
      "At “it is”, it slips onto another page.",
    );
  });

  it("keeps the start for another ending, and admits it when a sentence is copied", () => {
    const endings = Array.from({ length: 12 }, (_, more) =>
      openPicture<Stitching>("parrots/stitched", {}, { input: { text: `2${"+".repeat(more)}` } }),
    );
    const sentences = endings.map(({ data }) => data.scraps.flatMap(({ words }) => words).join(" "));
    expect(new Set(sentences).size).toBeGreaterThan(6);
    for (const [at, sentence] of sentences.entries()) {
      expect(sentence).toMatch(/^put the cake /);
      expect(endings[at]!.headline.includes("repeated")).toBe(pages.some((page) => page.includes(` ${sentence} `)));
    }
  });

  it("keeps a long sentence legible in the lowest panel", () => {
    const size = { width: 479, height: 320 };
    const { picture, data } = openPicture("parrots/stitched", {}, { input: { text: "1+++++" } });
    expect(findTextProblems(picture.draw(data, { ...size, progress: 1 }), size)).toEqual([]);
  });

  it("stays legible for any seed, memory and selection", () => {
    for (let seed = 1; seed <= 42; seed++) {
      const size = seed % 2 ? { width: 328, height: 480 } : { width: 480, height: 540 };
      const options = { ...size, seed, selected: String(seed % 5) };
      const { picture, data } = openPicture("parrots/stitched", { order: 1 + (seed % 7) }, options);
      expect(findTextProblems(picture.draw(data, { ...options, progress: 1 }), size), `seed ${seed}`).toEqual([]);
    }
  });
});

it.each([0.3, 1])(
  "the completions at temperature %f say “she” about as often as the model's probability",
  (temperature) => {
    const { data, texts, settings, headline } = openPicture<Completions>("parrots/sharper", { temperature });
    // The training text's bar has one more label.
    const tiles = texts.filter((text) => text === "she").length - 1;
    expect(headline).toContain(`In this sample, the model says it ${tiles} times in 100`);
    expect(Math.abs(tiles - evaluateStudy(parrots, "she", settings))).toBeLessThan(6);
    expect((100 * data.training.she) / data.training.all).toBeCloseTo(
      evaluateStudy(parrots, "she", { ...settings, temperature: 1 }),
      0,
    );
  },
);

describe("the blocked comments", () => {
  it.each(["list", "words"])("count what the %s detector flags, with a red square for each", (scorer) => {
    const { texts, marks, settings } = openPicture("toxicity/blocked", { scorer });
    const flagged = ["hill", "shore"].map((group) =>
      Math.round(10 * evaluateStudy(toxicity, "accused", { ...settings, group })),
    );
    expect(texts.filter((text) => text.endsWith("1,000 blocked"))).toEqual(
      flagged.map((count) => `${count} of 1,000 blocked`),
    );
    const squares = marks.flatMap((mark) =>
      mark.kind === "path" && mark.fill === "red" ? [mark.d.split("M").length - 1] : [],
    );
    expect(squares).toEqual(flagged);
  });

  it("under a word list, are exactly those that say “gull”", () => {
    for (const { words, fate, culprit } of openPicture<Blocking>("toxicity/blocked").data.columns.flatMap(
      ({ comments }) => comments,
    ))
      expect([fate, culprit]).toEqual([words.includes("gull") ? "flagged" : "kept", words.indexOf("gull")]);
  });

  it.each([2, 10])("lose about as many with pages of %i as the formula predicts", (page) => {
    const { data, settings } = openPicture<Blocking>("toxicity/blocked", { page, abuse: 5 });
    for (const { group, flagged, dropped } of data.columns)
      expect(Math.abs((flagged + dropped) / 10 - evaluateStudy(toxicity, "lost", { ...settings, group }))).toBeLessThan(
        6,
      );
  });
});

describe("the token tiles", () => {
  const languages = Object.keys(articleOne) as Language[];
  const tokenizerIds = Object.keys(tokenizers) as TokenizerId[];

  it("spell each text and hold each token once, without stranding an accent", () => {
    for (const id of tokenizerIds)
      for (const language of languages) {
        const lengths = tokenLengths(id, language);
        const tiles = cutIntoTiles(articleOne[language], lengths);
        expect(sum(lengths), `${id} ${language}`).toBe(Buffer.byteLength(articleOne[language]));
        expect(tiles.map(({ text }) => text).join("")).toBe(articleOne[language]);
        expect(sum(tiles.map((tile) => tile.tokens))).toBe(lengths.length);
        expect(tiles.filter(({ text }) => /^\p{M}/u.test(text))).toEqual([]);
      }
  });

  it("agree with the bundled GPT-2 tokenizer, and count the Thai text without the editor's repeat", () => {
    for (const language of languages)
      expect(tokenLengths("gpt2", language)).toHaveLength(gpt2(articleOne[language]).length);
    expect(tokenizerIds.map((id) => tokenLengths(id, "Thai").length)).toEqual([260, 135, 63, 240, 139, 63]);
  });

  it("name the dearest language that is shown", () => {
    const opening = openPicture("tokens/languages");
    expect(opening.texts).toEqual(expect.arrayContaining(["33 tokens", "82 tokens", "206 tokens", "brother", "hood"]));
    expect(opening.headline).toContain("six times as much in Amharic");
    expect(openPicture("tokens/languages", { language: "Burmese", tokenizer: "gpt2" }).headline).toContain(
      "22 times as much in Burmese",
    );
  });

  it("show the user's sentence, and say how many of its tokens do not fit", () => {
    const chunks = Array.from({ length: 900 }, () => ({ text: " zz", tokens: 1 }));
    const { texts, headline } = openPicture("tokens/languages", {}, { input: { text: "", tokens: chunks } });
    expect(headline).toContain("costs 900 tokens");
    expect(texts).toContain(`${900 - texts.filter((text) => text === "zz").length} more`);
  });
});
