// Scenes without a run: images, drawings in steps, a paper's figures, and predictions without a cue.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { stillProof } from "#programs/cli/proofs/still-proof";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { borrowGuides } from "#reading/path/borrow-guides";
import { outlineOf } from "#reading/path/outline";
import { drawingAt } from "#reading/scenes/drawing-steps";
import { stagedScenes } from "#reading/path/guide-scenes";
import { parseSession } from "#reading/session/parse-session";
import { readSeason } from "#reading/season/read-season";
import { ferryTitle } from "#test/support/papers/ferry";
import { ferryDrawing, ferryFolderGuide, sessionOnFerry } from "#test/support/papers/ferry-folder";
import { movedFiles } from "#test/programs/site/moved-files";

const parse = (source: string) => parseSession(source, "guide.md", knownLabs);
const withText = (text: string) => parse(`${sessionOnFerry()}\n${text}`);
const folder = mkdtempSync(join(tmpdir(), "stills-"));
afterAll(() => rmSync(folder, { recursive: true }));

it("reads images and figures as cues, and gives a title to the opening and to a prediction without a cue", () => {
  const { session, problems } = parse(ferryFolderGuide);
  expect(problems).toEqual([]);
  expect(session.scenes).toMatchObject([
    { cue: { kind: "title" }, headline: "Two harbours" },
    { cue: { kind: "image", path: "log.svg", step: 1 }, alt: "One segment; it is open." },
    { cue: { kind: "image", step: 2 } },
    { cue: { kind: "title" }, prediction: { answers: [{ isRight: false }, { isRight: true }] } },
    { cue: { kind: "paper", reading: "paper", name: "Figure 1" } },
  ]);
});

it("asks a prediction in a text without cues, but leaves a to-do list alone", () => {
  expect(withText("- [x] Yes.\n  Indeed.\n- [ ] No.\n  Alas.").session.scenes[0]?.prediction).toBeDefined();
  expect(withText("- [x] Book a room\n- [ ] Order pizza").session.scenes).toEqual([]);
});

it("a quoted link to a photo leaves a text's implied scenes alone, and a prediction its picture", () => {
  const { session, problems } = withText("> [Whiteboard](board.jpg)\n\nWatch [a ballot](lab:paxos/one-leader).");
  expect([problems, session.scenes]).toMatchObject([[], [{ cue: { kind: "run" } }]]);
  const { scenes } = withText("- [x] Yes.\n  Indeed.\n- [ ] No.\n  Alas.").session;
  expect(stagedScenes({ scenes, picture: { lab: "paxos" }, title: "" })).toMatchObject([
    { cue: { kind: "run" }, prediction: {} },
  ]);
});

it("warns of a picture without a description, and of a scene's second prediction", () => {
  const question = "Which?\n\n- [x] One\n- [ ] Two\n\n";
  const { problems } = withText(
    `> [A log](log.png)\n\n> [A log](log.png "alt: Three entries")\n\n${question}${question}`,
  );
  expect(problems.map(({ message }) => message).join()).toMatch(/describe it in the link.*only one prediction/);
});

it.each([
  [1, ["open"]],
  [2, ["sealed"]],
  [undefined, ["sealed"]],
])("at step %s, the drawing shows %j", (step, words) =>
  expect(drawingAt(ferryDrawing, step).match(/(?<=data-step[^>]*>)\w+/g)).toEqual(words),
);

it.each([
  ["log.svg#2", ferryDrawing, /^$/],
  ["log.svg#3", ferryDrawing, /no step 3/],
  ["log.svg", ferryDrawing.replace("450 380", "900 760"), /text of 8 px/],
  ["log.svg", ferryDrawing.replace("viewBox", "box"), /needs “xmlns” and “viewBox”/],
  ["other.svg", ferryDrawing, /no file “other.svg”/],
])("proofreads the cue %s", async (link, svg, faults) => {
  writeFileSync(join(folder, "log.svg"), svg);
  const proof = await stillProof(withText(`> [A log](${link} "alt: A log")`).session.scenes[0]!, folder, "none");
  expect(proof?.faults.map(({ message }) => message).join()).toMatch(faults);
});

const guideFolder = readSeason(
  undefined,
  "ferry",
  movedFiles({ fileName: "guide.md", source: ferryFolderGuide }),
  knownLabs,
);
const borrowing = (source: string) => borrowGuides(parse(source).session, [guideFolder.season]);

it.each([
  ["title: ferry", true],
  [`title: "${ferryTitle}"`, true],
  ["title: ferry, sameAs: none", false],
  ["title: Ferries of the North Sea", false],
])("a reading with %s borrows the guide: %s", (fields, borrows) =>
  expect(borrowing(sessionOnFerry().replace("title: ferry", fields)).borrowed !== undefined).toBe(borrows),
);

it("a borrowed guide keeps its images and its label, uses the session's PDF, and lends no private text", () => {
  const session = borrowing(sessionOnFerry());
  const { scenes } = outlineOf(session);
  expect([scenes[1]?.cue, scenes[4]?.cue]).toMatchObject([{ guide: "ferry/ferry" }, { reading: "r1" }]);
  expect(JSON.stringify(session)).not.toContain("SECRETDOUBT");
});
