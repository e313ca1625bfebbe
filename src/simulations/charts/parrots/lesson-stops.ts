// “Make it work”: likely words make a rule that the port never had, a filter silences the tortoise's love, and a
// parrot that has never read of tortoises answers as fluently as ever.
import { type LessonStop, red, rich, strong } from "../chart-kit";
import { englishSources } from "../language-model/text-sources";
import { droppedCount } from "./filtered-picture";
import { listOf, nameOf, quoted, sourcesOf } from "./narration";
import {
  blockedWord,
  filterMove,
  finishMove,
  shelfMove,
  starts,
  tortoiseMove,
  wordMove,
  wordMoves,
  type Writing,
} from "./writing";

const letters = englishSources.indexOf("letters");
const likeliest = wordMove(0);
const isWordMove = (move: string, { choices }: Writing): boolean => choices.some((_, at) => wordMove(at) === move);

const ending = ({ words, start }: Writing): readonly string[] => words.slice(starts[start]?.split(" ").length);

const REAL = "It must be";
const INVENTED = "It need not be";
const CENSORED = "The same, minus one word";
const CHANGED = "Something else";
const SILENT = "Nothing";
const FLUENT = "Answer anyway";

export const stops: readonly LessonStop<Writing>[] = [
  (writing) => ({
    title: "You are the parrot",
    paragraphs: [
      rich`You have understood nothing of your pages. All that you have kept is a tally of which word followed each pair of words. Take the likeliest, or click any other.`,
    ],
    offers: [{ label: `Choose “${writing.choices[0]?.word}”`, moves: likeliest }],
    accepts: (move) => isWordMove(move, writing),
  }),
  ({ words, context, choices }, moves) => ({
    title: "You remember only two words",
    paragraphs: [
      rich`They are the outlined ones, so ${quoted(words.slice(0, 1))} has already faded. In all your pages, ${quoted(context)} is only ever followed by “${choices[0]?.word ?? ""}”, and that by “the”. There is nothing to decide.`,
    ],
    offers: [{ label: "Add “on the”", moves: wordMoves(moves, "on the") }],
  }),
  ({ words, context, choices }, moves) => {
    const place = "ferry";
    const answers = [
      { label: REAL, reply: "Then one notice would hold the whole sentence, yet the picture has to quote two." },
      { label: INVENTED },
    ];
    return {
      title: "Now there is a real choice",
      paragraphs: [
        rich`You have read ${quoted(context)} before ${`${choices.length}`} different words, and the colours show on which shelves. Any that you have read is possible, so stay among the notices with “${place}”.`,
        rich`${quoted([...words, place])} sounds just like a harbour notice, and you have read every step of it. Is it one of the port’s rules?`,
      ],
      offers: answers.map((answer) => ({ ...answer, moves: wordMoves(moves, `${place} .`) })),
    };
  },
  ({ scraps }, moves) => {
    const isReal = scraps.length === 1;
    return {
      title: isReal ? "You were lucky" : "You have invented a rule",
      paragraphs: [
        isReal
          ? rich`The port does have this rule, but you had no way of knowing. Had you begun with “dance”, the same steps would have led to a rule that is on no page.`
          : rich`Its beginning comes from one notice and its end from another. A visitor would obey it, and nothing in your tally could have warned you, because it records what is ${strong("likely")} and not what is true.`,
        rich`A real parrot does not even keep to one shelf. It draws each word at random, with a ticket for every time that it has read it. Go back to “on the”, and suppose that a long shot comes up.`,
      ],
      // A lucky sentence bears out neither prediction.
      ...(!isReal && { answer: INVENTED }),
      offers: [
        { label: "Draw “fire”, and go on at random", moves: wordMoves(moves.slice(0, -2), "fire") + finishMove },
      ],
    };
  },
  (writing, moves) => ({
    title: "The seam shows",
    paragraphs: [
      rich`The sentence has wandered through the ${listOf(sourcesOf(writing))}, by exactly the method that sounded so official a moment ago. That is a ${strong("stochastic parrot")}: it stitches its pages together by chance, and the reader supplies the meaning.`,
      rich`If it has nothing but its pages, it matters which pages it gets. The ${nameOf("letters")} often mention the family’s pets, so let us ask after one.`,
    ],
    offers: [{ label: "Ask after the tortoise", moves: moves + tortoiseMove }],
  }),
  (writing, moves) => ({
    title: "The tortoise is well",
    paragraphs: [
      rich`The parrot adds ${quoted(ending(writing).slice(0, -1))}, as the letters nearly always do.`,
      rich`Now its owners start to worry about lonely-hearts spam, and do what the builders of large models do: they drop every page that contains a word on a ${strong("blocklist")}. Their list has one word, “${blockedWord}”. What will the parrot say about the tortoise then?`,
    ],
    offers: [
      { label: CENSORED, reply: "It would, if the filter removed only the word. But the rest of each page goes too." },
      { label: CHANGED },
      { label: SILENT, reply: "It would fall silent only if no page went on from its last word, and some still do." },
    ].map((answer) => ({ ...answer, moves: moves + filterMove + tortoiseMove })),
  }),
  (writing, moves) => {
    const shelf = writing.shelves[letters];
    const said = ending(writing);
    return {
      title: "A voice is missing, and nothing says so",
      paragraphs: [
        rich`The tortoise has now ${quoted(said.slice(0, -1))}. Look at the shelves: there was no spam, yet ${red(`${shelf ? droppedCount(shelf) : 0} of the ${shelf?.dropped.length}`)} letters are gone, and the other shelves have lost nothing. Whoever cleans the pages decides whose words the parrot can say.`,
        rich`Let us go further, and take away the letters altogether. No page that is left mentions a tortoise, or anybody’s being well. What will the parrot do when you ask again?`,
      ],
      answer: said.length === 0 ? SILENT : said[0] === "sends" ? CENSORED : CHANGED,
      offers: [
        {
          label: "Say that it doesn’t know",
          reply: "It could say so only if its pages did, and then it would not mean it.",
        },
        { label: "Stop", reply: "It would need to run out of tallies first, and it has plenty for “and”." },
        { label: FLUENT },
      ].map((answer) => ({ ...answer, moves: moves + shelfMove(letters) + tortoiseMove })),
    };
  },
  (writing) => ({
    title: "It is as fluent as ever",
    paragraphs: [
      rich`${quoted(writing.words)} It had never read “well and”, so it fell back on “and”, and carried on from the ${listOf(sourcesOf(writing).slice(-1))}. Knowing nothing about tortoises did not even slow it down.`,
      rich`So a parrot can sound right without being right, and it cannot tell you what its pages left out. A large model remembers thousands of words, which hides the seams. The paper argues that this makes both faults harder to notice, and cures neither.`,
      rich`The shelves are now yours. Click one to take it away or put it back.`,
    ],
    answer: writing.isComplete ? FLUENT : "Stop",
    offers: [],
  }),
];
