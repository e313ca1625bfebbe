import { expect, it } from "vitest";
import { splitQuestion } from "../../../src/reading/path/split-question";

it.each([
  ["S1 crashes. S3 has nothing. Is it lost?", "S1 crashes. S3 has nothing.", "Is it lost?"],
  ["Three answer. What do you propose? Why?", "Three answer.", "What do you propose? Why?"],
  ["What is its idea? Explain it.", "", "What is its idea? Explain it."],
  ["Explain it. Be brief.", "", "Explain it. Be brief."],
  ["It takes 4.5 ms, e.g. in Iowa. Why?", "It takes 4.5 ms, e.g. in Iowa.", "Why?"],
  ["Which is simpler, Raft vs. Paxos?", "", "Which is simpler, Raft vs. Paxos?"],
  ["<em>It fails. Why?</em>", "", "<em>It fails. Why?</em>"],
  ['See <a href="x?y">it</a>. Why?', 'See <a href="x?y">it</a>.', "Why?"],
])("splits %j", (html, situation, question) => {
  expect(splitQuestion(html)).toEqual({ situation, question });
});
