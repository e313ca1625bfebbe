// A presenter's talk: its first order, its length, and how it is stored with the paper.
import { describe, expect, it } from "vitest";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { PaperProgress } from "#programs/host/library/paper-progress";
import { acceptedIds, arranged, withOrder, withStopsDropped } from "#reading/meeting/arrangement";
import { figuresAskedAbout, noteSpot } from "#reading/meeting/note-spots";
import { stepBack, stepForward } from "#reading/meeting/moves";
import { type Material, runningOrder } from "#reading/meeting/running-order";
import { placeSpot } from "#reading/meeting/spots";
import { stopsToTrim, totalMinutes } from "#reading/meeting/timing";
import type { Note } from "#reading/model/note";
import { inferPageLabels } from "#reading/papers/structure/page-labels";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { pathNotStarted } from "#reading/path/progress";
import { progressChanges } from "#reading/path/progress-changes";
import { paperStopId, remarkStopId, type Talk } from "#reading/path/talk";
import { renderCommentary } from "#reading/remarks/commentary-file";
import { textOf } from "#test/support/papers/read-pdf";
import { slipway } from "#test/support/papers/slipway";
import { groupFile, groupSessions } from "#test/programs/host/fixtures/group-sessions";
import { MemoryStore } from "#test/programs/host/fixtures/memory-store";

const text = await textOf(slipway(2));
const paper = { passages: new PassageFinder(text), labels: inferPageLabels(text, undefined) };
const title = "Slipway: Moving Shards Without Pausing Writes";
const [alone, second] = groupSessions([groupFile(1, [title]), groupFile(2, ["Another Paper on Other Things", title])]);
const readingIn = (entry: typeof alone): string => entry!.session.readings.at(-1)!.id;

const remark = (name: string, cue = "lab:none"): string =>
  `> [${name}](${cue})\n\n> The words of ${name} in the paper\n\nAn answer.\n`;
const commentary = renderCommentary(
  [
    "## In brief\n\n**The idea:** Relay.\n\n**What to doubt:** One cluster.\n\n## §1 Introduction\n",
    ...["a", "b", "c", "d"].map((name) => remark(name)),
    remark("run", "lab:raft/disk-lost"),
  ].join("\n"),
  { ...alone!, reading: readingIn(alone) },
  knownLabs,
);
const material: Material = {
  ...commentary,
  hasPersonalRemarks: true,
  askedFigures: ["Figure 3"],
  questions: [],
  paper,
  reading: "p",
  runs: [],
  askedAt: {},
};

describe("the first order", () => {
  const stops = runningOrder(material);

  it("has the brief, the remark with a run, the figure that was asked about and the doubts, and one stock question", () => {
    expect(stops[0]).toMatchObject({
      heading: "The paper in brief",
      wordsHtml: expect.not.stringContaining("cluster"),
    });
    expect(stops.flatMap(({ remark: own, heading }) => (own ? heading : []))).toEqual(["a", "b", "run"]);
    expect(stops.find(({ isAskedAbout }) => isAskedAbout)?.label).toBe("Figure 3");
    expect(stops.slice(-3).map(({ label }) => label)).toEqual(["What to doubt", "To end", "Recap"]);
    expect(stops.filter(({ kind, isPersonal }) => kind === "standard" && !isPersonal)).toHaveLength(1);
  });

  it("marks whatever has the commentary's words as personal and as drafted", () => {
    const worded = stops.filter(({ wordsHtml, question }) => wordsHtml ?? question?.answerHtml);
    expect(worded.map((stop) => [stop.isPersonal, stop.isDrafted ?? stop.question?.isDrafted])).toEqual(
      Array.from({ length: 5 }, () => [true, true]),
    );
  });

  it("keeps an arranged figure that is no longer suggested", () => {
    const talk = withOrder({}, stops);
    const later = runningOrder({ ...material, askedFigures: [], added: acceptedIds(talk) });
    expect(arranged(later, talk).map(({ id }) => id)).toEqual(expect.arrayContaining(stops.map(({ id }) => id)));
  });

  it("pages through long words before it moves on, and back", () => {
    expect(stepForward(stops[0]!, [], { step: 0 }, 2)).toEqual({ label: "More", to: { step: 0, page: 1 } });
    expect(stepForward(stops[0]!, [], { step: 0, page: 1 }, 2)).toBeUndefined();
    expect(stepBack({ step: 0, page: 1 })).toEqual({ step: 0, page: 0 });
  });

  it("is trimmed from its stock question on, but never by a stop that the presenter added", () => {
    const total = totalMinutes(stops);
    expect(stopsToTrim(stops, {}, total)).toEqual([]);
    expect(stopsToTrim(stops, {}, total - 1)).toEqual(["meeting.use"]);
    const talk = { [remarkStopId("p", commentary.remarks[0]!.id)]: { isIncluded: true } };
    const left = arranged(stops, withStopsDropped(talk, stopsToTrim(stops, talk, 1)));
    expect(left.map(({ label, remark: own, heading }) => (own ? heading : label))).toEqual([
      "To begin",
      "a",
      "What to doubt",
      "Recap",
    ]);
  });
});

it("finds the figures that questions name or mark, and not those in notes or in a model's answers", () => {
  const { box, page } = placeSpot(paper, "Figure 2")!;
  const citation = { reading: "p", page: paper.labels.labelOf(page), quotation: "", area: box };
  const notes = [
    { kind: "question", body: "Is Figure 3 fair?\n\n> **Answer by M (a language model)**\n>\n> See Figure 1." },
    { kind: "question", body: "What is this?", citation },
    { kind: "note", body: "Figure 1 is pretty." },
  ] as Note[];
  expect(figuresAskedAbout(paper, notes)).toEqual(["Figure 3", "Figure 2"]);
  const quotation = "so the seal is just one more entry in its log";
  expect(noteSpot(paper, { reading: "p", page: "133", quotation }, "Neat")?.text).toBe(quotation);
});

describe("a stored talk", () => {
  const talkIn = (entry: typeof alone): Talk => ({
    [paperStopId(readingIn(entry), "Figure 3")]: { isIncluded: true, position: 0 },
    "own.run-1": { isIncluded: true, run: { lab: "raft", step: 12 } },
  });
  function open() {
    const store = new MemoryStore();
    const progress = new PaperProgress({ person: store, folder: new MemoryStore(), folderId: "" });
    const save = (talk: Talk) =>
      progress.change(alone!, progressChanges(pathNotStarted, { ...pathNotStarted, talk, talkMinutes: 20 }));
    const record = () => store.get(store.keys().find((key) => key.startsWith("idsrg.paper "))!);
    return { progress, save, record };
  }

  it("has an entry for each stop in the paper's record, and follows the paper to a session that names it otherwise", async () => {
    const { progress, save, record } = open();
    await save(talkIn(alone));
    expect(record()).toEqual({
      "talk paper/figure-3": { isIncluded: true, position: 0 },
      "talk own.run-1": { isIncluded: true, run: { lab: "raft", step: 12 } },
      talkMinutes: 20,
    });
    expect(readingIn(second)).not.toBe(readingIn(alone));
    expect(progress.pathIn(second!).talk).toEqual(talkIn(second));
  });

  it("keeps the stops that another window has added, and the fields of a later release", async () => {
    const { progress, save } = open();
    const later = { isIncluded: true, speaker: "Mei" };
    await save({ "own.note-a": later });
    await save({ "own.note-b": { isIncluded: true } });
    expect(progress.pathIn(alone!).talk).toEqual({ "own.note-a": later, "own.note-b": { isIncluded: true } });
  });
});
