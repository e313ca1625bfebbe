// What the gate notices, and what it lets through. In the tables, "¶" stands for a line break.
import { expect, it } from "vitest";
import { findDoubts, type GateRules, taggedLinesIn } from "#reading/publishing/gate";
import { isPrivateFile } from "#reading/publishing/private-files";

const website: GateRules = { contacts: ["help@club.example"], withholdsMinutes: true };
const lines = (text: string): string => text.replaceAll("¶", "\n");
const doubts = (text: string, rules = website): string =>
  findDoubts(lines(text), rules)
    .map(({ line, kind }) => `${kind} ${line + 1}`)
    .join(", ");

it.each([
  ["- Staffing #private¶ - Ann is leaving", "tag 1"],
  ["Words.¶¶> [!private]¶> Ann", "tag 3"],
  ["Ann is leaving #private <!-- public -->", "tag 1"],
  ["```sh¶export KEY=1 #private¶```", "tag 2"],
  ["---¶presenter: Ann #private¶---", "tag 2"],
  ["Words. <!-- client --> gateway, and billing broke it. -->", "comment 1"],
  ["<!-- BEGIN PRIVATE NOTES -->¶Ann¶<!-- END PRIVATE NOTES -->", "comment 1, comment 3"],
  ["Words. %% Bo %% <!-- public -->", "comment 1"],
  ["%%¶Bo¶%%", "comment 1, comment 3"],
  ["[//]: # (an aside)", "comment 1"],
  [String.raw`\<\!-- an exported comment --\>`, "label 1"],
  ["<!— a comment from a word processor —>", "label 1"],
  ["```mermaid¶graph TD¶%% Ann¶```", "comment 3"],
  ["$$¶x % Ann¶$$", "comment 2"],
  ['---¶standfirst: "Words <!-- Ann -->"¶---', "comment 2"],
  ["#confidential Ann is leaving", "label 1"],
  ["Ann is leaving #privat", "label 1"],
  ["### Private notes", "label 1"],
  ["**Members only**", "label 1"],
  ["Ann is leaving (confidential)", "label 1"],
  ["Do not publish the next paragraph.", "label 1"],
  ["See [[Private/Staffing]].", "label 1"],
  ["---¶readings:¶  - id: a¶    private: true¶---", "label 4"],
  ['---¶readings:¶  - id: a¶    "private": true¶---', "label 4"],
  ['---¶readings: [{"id":"a","private":true}]¶---', "label 2"],
  ["---¶readings:¶  - { id: a, tags: [boats, private] }¶---", "label 3"],
  ["Join at https://zoom.us/j/5551234567", "call 1"],
  ["Join the video call at https://meet.uni.example/room", "call 1"],
  ["Door code: 4471.", "call 1"],
  ["## Minutes¶¶We met.", "minutes 1"],
  ["### Minutes (8 October)", "minutes 1"],
  ["## 8 October minutes", "minutes 1"],
  ["**Minutes:** Ann said that it failed.", "minutes 1"],
  ["<!-- point: s1.a.1 answered -->", "minutes 1"],
  ["<details><summary class='wide'><b>Minutes</b></summary>", "minutes 1"],
  ["Password tulip", "call 1"],
  ["## Meeting notes", "minutes 1"],
  ["Write to ann@corp.example.¶Or ring +44 20 7946 0958.", "contact 1, contact 2"],
])("notices %j", (text, expected) => expect(doubts(text)).toBe(expected));

it.each([
  "The relation (-->) grows into a stronger one (**-->**).",
  "<!-- key -->¶<!-- formerly: Old title -->¶<!-- reading: tides -->",
  "```html¶<!-- a comment in a listing -->¶```",
  "Write `<!-- … -->` or `%%` for a comment, and `#private` for a tag.",
  "```js¶this.#privateKey = key;¶```",
  "<!-- public -->¶```js¶class A { #private = 1 }¶```",
  "Do not share memory; send messages. Each replica's password is hashed.",
  "## Actions¶## Recap¶## Private keys¶## Confidential computing",
  "### Presentation (20-30 minutes)¶## Raft in ten minutes¶It takes 5 minutes: no more.",
  "The video ID is 64 bits, and the shard is its low byte.",
  "Clouds may be public, private, or hybrid.",
  "Write to help@club.example.",
  "---¶minutes: 60¶call: https://zoom.us/j/5551234567¶---",
])("lets %j through", (text) => expect(doubts(text)).toBe(""));

it("takes an answer for its own line alone", () => {
  expect(doubts("ann@corp.example <!-- public -->¶bo@corp.example¶## Private notes")).toBe("contact 2, label 3");
  expect(doubts("---¶title: Private notes # public¶short: CONFIDENTIAL¶---")).toBe("label 3");
});

it("guesses at minutes and contacts only where they are withheld", () =>
  expect(doubts("## Minutes¶ann@corp.example", {})).toBe(""));

it("notices an untagged copy of a tagged line", () => {
  const taggedLines = taggedLinesIn(["- Ann is leaving in March #private"]);
  expect(doubts("### Ann is leaving in March¶Ann is here.", { taggedLines })).toBe("repeat 1");
});

it("reads the cells of a sheet, and takes nothing in plain text for a comment", () =>
  expect(doubts("1,,2¶Ann,private,3¶a %% b", { isPlain: true })).toBe("label 2"));

it.each([
  ["---¶private: true¶---", true],
  ["---¶tags:¶  - club¶  - work/private¶---", true],
  ["---¶draft: yes¶---", true],
  ["---¶publish: false¶---", true],
  ["---¶status: Confidential¶---", true],
  ["---¶title: Staffing #private¶---", true],
  ["# Staffing #private¶¶Words.", true],
  ["# Staffing¶¶#club #private¶¶Words.", true],
  ["---¶tags: [private-key]¶publish: [notes]¶draft: false¶---", false],
  ["#private/start¶¶Ann¶¶#private/end", false],
  ["Words.¶¶## Staffing #private", false],
])("%j is private as a whole: %s", (text, expected) => expect(isPrivateFile(lines(text))).toBe(expected));
