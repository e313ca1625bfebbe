// Which notes are on the agenda.
import { expect, it } from "vitest";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import type { Note } from "#reading/model/note";

const citation = { reading: "p", page: "3", quotation: "The seal is an entry." };
const note = (more: Partial<Note>): Note => ({
  id: "n-one",
  kind: "question",
  done: false,
  body: "Why a seal?",
  audience: "group",
  target: { session: "s1" },
  created: "",
  modified: "",
  ...more,
});
const listed = (more: Partial<Note>, ...agenda: string[]) =>
  sharedQuestions(
    [note(more)],
    agenda.map((text) => ({ text })),
  ).map(({ text, by, passage }) => [text, by ?? "", passage]);

it.each<[string, Partial<Note>, unknown[]]>([
  ["a member's", { author: "Mei", askedBy: "Mei", citation }, ["Why a seal?", "Mei", citation.quotation]],
  ["the leader's own", { askedBy: "Noor" }, ["Why a seal?", "Noor", undefined]],
  ["one on a website", { audience: undefined, author: "Mei", askedBy: "Mei" }, ["Why a seal?", "Mei", undefined]],
  ["one on a website without names", { audience: undefined, author: "Mei" }, ["Why a seal?", "", undefined]],
  ["one on an area", { citation: { ...citation, quotation: "" } }, ["Why a seal? (p. 3)", "", undefined]],
  [
    "one on an article's picture",
    { citation: { ...citation, quotation: "", heading: "Seals" } },
    ["Why a seal? (§ Seals)", "", undefined],
  ],
  [
    "one on code",
    { citation: { ...citation, quotation: "f();", isCode: true } },
    ["Why a seal?", "", "```\nf();\n```"],
  ],
  ["one with a picture", { body: "Why?\n\n![Picture](a.png)" }, ["Why?", "", undefined]],
])("lists a shared question: %s", (_, more, expected) => expect(listed(more)).toEqual([expected]));

it.each<[string, Partial<Note>]>([
  ["personal", { audience: "personal" }],
  ["commented", { body: "Why? %%Bob is wrong%%" }],
  ["in the leader's browser", { audience: undefined }],
  ["tagged private", { body: "Why a seal? #private" }],
  ["on private text", { coveredBy: "passage" }],
  ["from another season or group", { author: "Mei", origin: "Autumn" }],
  ["a view on a point", { answers: "point:abc" }],
  ["answered", { done: true }],
  ["not a question", { kind: "note" }],
  ["empty", { body: "", citation }],
])("does not list a note that is %s", (_, more) => expect(listed(more)).toEqual([]));

it.each(["why a seal", "Why a seal? (§2)", "Why a seal? (§ What seal() does)"])(
  "does not list what the agenda has as “%s”",
  (text) => expect(listed({ citation }, text)).toEqual([]),
);

it("lists once a question that ends in brackets and was imported with its place", () =>
  expect(listed({ body: "Why a seal (or a lock)" }, "Why a seal (or a lock) (§2)")).toEqual([]));
