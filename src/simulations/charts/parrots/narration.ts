// Describes the reader's latest move in a sentence that they are writing, for the goal and for a lesson's detours.
import * as kit from "../chart-kit";
import { isPunctuation } from "../language-model/vocabulary";
import type { PageSource } from "./corpora";
import { droppedCount } from "./filtered-picture";
import { pageSources } from "./page-sources";
import { joinWords } from "./stitching";
import { blockedWord, isRemoved, type Writing } from "./writing";

type Words = readonly [title: string, text: kit.Headline];

export const quoted = (words: readonly string[]): string => `“${joinWords(words)}”`;
export const nameOf = (source: PageSource): kit.Headline =>
  kit.styled(pageSources[source].title.toLowerCase(), { colour: pageSources[source].hue });
export const listOf = (sources: readonly PageSource[]): kit.Headline =>
  sources.flatMap(
    (source, at) => kit.rich`${at === 0 ? "" : at === sources.length - 1 ? " and " : ", "}${nameOf(source)}`,
  );

export const sourcesOf = ({ scraps }: Writing): readonly PageSource[] => [
  ...new Set(scraps.flatMap(({ page, words }) => (page && !words.every(isPunctuation) ? page.source : []))),
];

const isStuck = ({ isComplete, choices }: Writing): boolean => !isComplete && choices.length === 0;

export function outlook(writing: Writing): kit.Headline {
  const { context, choices, words, shelves } = writing;
  const [first] = choices;
  if (!first) return kit.rich`No page that is left continues ${quoted(words.slice(-1))}.`;
  if (context.length === 1)
    return kit.rich`No page now has ${quoted(words.slice(-2))}, so the parrot falls back on ${quoted(context)}.`;
  if (choices.length === 1)
    return kit.rich`In its pages, only ${quoted([first.word])} ever follows ${quoted(context)}.`;
  const sources = shelves
    .filter((_, shelf) => choices.some(({ counts }) => counts[shelf] !== 0))
    .map(({ source }) => source);
  return kit.rich`${quoted(context)} goes on in ${`${choices.length}`} ways, in the ${listOf(sources)}.`;
}

function sentenceWords(writing: Writing): Words {
  const { scraps, latest } = writing;
  const method =
    latest?.kind === "finish"
      ? "The parrot drew the remaining words at random, in proportion to their counts."
      : "You chose only words that the parrot might have drawn.";
  const sources = listOf(sourcesOf(writing));
  return scraps.length === 1
    ? ["Word for word", kit.rich`${method} This time, the whole sentence is in the ${sources}.`]
    : [
        "A sentence that is on no page",
        kit.rich`${method} Scraps of it are in the ${sources}, and any meaning is yours.`,
      ];
}

function choiceWords(writing: Writing): Words {
  const { scraps, words, choices, shelves } = writing;
  const [from, to] = scraps.slice(-2).map(({ page }) => page?.source);
  if (from && to && from !== to && scraps.at(-1)?.words.length === 1)
    return [
      "You have slipped onto another shelf",
      kit.rich`The sentence has left the ${nameOf(from)} for the ${nameOf(to)}. The parrot cannot notice, because all that it remembers is ${quoted(words.slice(-2))}.`,
    ];
  const isJunction = shelves.filter((_, shelf) => choices.some(({ counts }) => counts[shelf] !== 0)).length > 1;
  return [
    isJunction ? "Here the shelves meet" : "The parrot remembers two words",
    kit.rich`It has already forgotten ${quoted(words.slice(0, -2).slice(-4))}. ${outlook(writing)}`,
  ];
}

function filterWords(writing: Writing): Words {
  if (!writing.isFiltered) return ["The filter is off", outlook(writing)];
  const hit = writing.shelves.find((shelf, at) => !isRemoved(writing, at) && droppedCount(shelf) > 0);
  if (!hit) return ["The filter finds nothing to drop", kit.rich`No page that is left contains “${blockedWord}”.`];
  return [
    "The spam filter has silenced somebody",
    kit.rich`It drops every page that contains “${blockedWord}”: ${`${droppedCount(hit)} of the ${hit.dropped.length}`} ${nameOf(hit.source)}. ${outlook(writing)}`,
  ];
}

export function latestWords(writing: Writing): Words {
  const { latest, shelves } = writing;
  if (isStuck(writing)) return ["The parrot is lost for words", outlook(writing)];
  switch (latest?.kind) {
    case undefined:
    case "start":
      return ["A fresh start", kit.rich`${outlook(writing)} Click a word to go on.`];
    case "word":
    case "finish":
      return writing.isComplete ? sentenceWords(writing) : choiceWords(writing);
    case "filter":
      return filterWords(writing);
    case "shelf": {
      const name = kit.plainText(nameOf(shelves[latest.shelf]?.source ?? "own"));
      return [
        `The ${name} are ${isRemoved(writing, latest.shelf) ? "gone" : "back"}`,
        kit.rich`The parrot has counted its pages again. ${outlook(writing)}`,
      ];
    }
  }
}
