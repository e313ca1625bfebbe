// What a meeting's recap may say.
import { expect, it } from "vitest";
import { recapOf } from "#reading/meeting/public-recap";

const topics = [
  { id: "a", text: "Why leases?" },
  { id: "x", text: "Who is leaving? #private" },
];

it.each([
  ["a stop", topics, []],
  ["a heading of the minutes that is no stop", [], topics],
])("leaves out %s that is private, with its minutes and tasks", (_, stops, others) => {
  const recap = recapOf(stops, others, (id) => ({ text: `- Said ${id}\n- To do: ask ${id}`, answered: false }));
  expect(recap).toEqual({ concluded: [{ ...topics[0], lines: ["Said a"] }], actions: ["ask a"], open: [] });
});

it.each(["#private", "<!-- aside -->", "%% aside", "(confidential)", "[[n#^n-1|my doubt]]"])(
  "has nothing of a stop whose minutes contain %s",
  (mark) => {
    const recap = recapOf([topics[0]!], [], () => ({ text: `- Said\n- To do: ask\n\n${mark}`, answered: false }));
    expect(recap).toEqual({ concluded: [], actions: [], open: [] });
  },
);
