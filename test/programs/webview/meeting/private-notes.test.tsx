// Nothing personal reaches the meeting's screen, its minutes or its recap unless the presenter has put it there.
import { render } from "preact";
import { act } from "preact/test-utils";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Agenda } from "#reading/meeting/agenda";
import { viewsOf } from "#reading/meeting/running-order";
import { fixedTopics } from "#reading/meeting/stop-topics";
import type { MinutedQuestion, MinutesEntry } from "#reading/minutes/minutes";
import { turnsIn, withAnswer, withFollowUp } from "#reading/model/asked-question";
import { noteStopId, type Talk, turnStopId } from "#reading/path/talk";
import { doubtLabel, type Remark, type Remarks } from "#reading/remarks/remark";
import type { ScreenProps } from "#programs/webview/meeting/meeting-model";
import { MeetingScreen } from "#programs/webview/meeting/meeting-view.tsx";
import { noteStops, presentableNotes } from "#programs/webview/meeting/own-stops";
import { createStore } from "#programs/webview/platform/store";
import { writeFence } from "#programs/webview/session/ask/run-fence";
import { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import { openPage } from "../page";

const noteOf = (id: string, body: string, more: Partial<Note> = {}): Note => ({
  id,
  body,
  html: `<p>${body.replaceAll("\n", "<br>\n")}</p>`,
  kind: "note",
  done: false,
  audience: "personal",
  target: { session: "s" },
  created: "",
  modified: "",
  ...more,
});
const answered = (body: string, text: string): string => withAnswer(body, { model: "Oracle", text });
const thread = answered(withFollowUp(answered("Why ZqFirst?", "ZqBecause."), "Why wait?"), "Clocks drift.");
const notes = [
  noteOf("n-key", "Key point\nReads are local."),
  noteOf("n-other", "ZqOther thought"),
  noteOf("n-tagged", "ZqTagged #private"),
  noteOf("n-covered", "ZqCovered", { coveredBy: "file" }),
  noteOf("n-theirs", "ZqTheirs", { author: "Mei", audience: "group" }),
  noteOf("n-thread", thread, { kind: "question" }),
];
const remarkOf = (headline: string): Remark => ({
  id: headline,
  step: "",
  scene: { id: "", cue: { kind: "title" }, headline, switches: [] },
  fragments: [{ words: "A passage" }],
  paragraphs: ["An explanation."],
  walkthrough: [],
  text: "",
  symbols: [],
  isDrafted: true,
});
const remarks: Remarks = { remarks: ["One?", "Two?", "Three?", "ZqSpare?"].map(remarkOf), casts: {} };
const paragraphs = ["ZqIdea", `<strong>${doubtLabel}:</strong> ZqDoubt`];
const briefed = { ...remarks, brief: { paragraphs, isDrafted: true } } as unknown as Remarks;
const agenda = { title: "T", questions: [], minuted: [], members: [], charts: [], labs: [] };
const included = (...ids: readonly string[]): Talk => Object.fromEntries(ids.map((id) => [id, { isIncluded: true }]));

async function lead(
  talk: Talk,
  isPreparing = true,
  { commentary = remarks, own = notes, reading = "p", lengthMinutes = 20 } = {},
) {
  const Observer = class {
    observe = vi.fn();
    disconnect = vi.fn();
  };
  const copied: string[] = [];
  const page = openPage("<main></main>", {
    ResizeObserver: Observer,
    MutationObserver: Observer,
    navigator: { clipboard: { writeText: async (text: string) => void copied.push(text) } },
  });
  Object.assign(document, { fonts: new EventTarget() });
  Object.assign(Element.prototype, { scrollTo: vi.fn(), scrollIntoView: vi.fn() });
  const root = page.find("main");
  const filed = new Map<string, MinutesEntry & MinutedQuestion>();
  const entry = (id: string): MinutesEntry => filed.get(id) ?? { text: "", answered: false };
  const state = { point: "", talk, notes: own, proceedings: { shown: [], isMinuted: false, isPreparing } };
  const actions: Partial<ScreenProps["actions"]> = {
    drafts: new DraftStore(async () => {}),
    revision: createStore(0, (count) => count),
    minutes: { entry, status: { kind: "saved" } } as never,
    edit: ({ id, text: heading }, change) => filed.set(id, { id, ...entry(id), ...change, heading } as never),
    turnTo: (id = "") => (state.point = id),
    changeTalk: (change) => (state.talk = change(state.talk)),
    begin: () => (state.proceedings = { ...state.proceedings, isPreparing: false }),
    setShown: vi.fn(),
    restartClock: vi.fn(),
  };
  const fixed = {
    agenda: { group: "", day: "", ...agenda, papers: [{ id: reading }] } as unknown as Agenda,
    actions,
    askedAt: {},
    shared: [],
    playedRuns: [],
    lengthMinutes,
    hasNotesLoaded: true,
    guides: { readings: [], scenes: [], casts: {} },
    papers: { open: vi.fn(), loads: createStore(new Map([[reading, {}]]), (loads) => loads) },
    loadCommentary: async () => commentary,
  };
  const draw = async (change?: () => void): Promise<string> => {
    const props = () => ({ ...fixed, ...state }) as unknown as ScreenProps;
    await act(async () => change?.());
    await act(async () => render(<MeetingScreen {...props()} />, root));
    return root.innerHTML;
  };
  onTestFinished(() => render(null, root));
  await draw();
  await vi.waitFor(async () => expect(await draw()).not.toContain("The idea"));
  const press = (words: string) =>
    draw(() =>
      [...root.querySelectorAll<HTMLElement>("button, label")]
        .find((each) => each.textContent.includes(words))!
        .click(),
    );
  /** Takes minutes at every stop, copies the recap, and returns each screen on the way. */
  const present = async (): Promise<string> => {
    const screens = [await press("PgDn"), await press(" of "), await press("Overview")];
    while (copied.length === 0 && screens.length < 40) {
      await type("Agreed");
      screens.push(await press("PgDn"));
    }
    return screens.join("\n");
  };
  const type = (text: string) =>
    draw(() => void actions.drafts?.put({ type: "question", key: "agenda", text, by: "" }));
  return { draw, press, present, type, state, filed, copied };
}

it("a note that was not added never appears on the meeting's screen, in its minutes or in the recap", async () => {
  const { draw, present, filed, copied } = await lead(
    included(noteStopId("n-key"), noteStopId("n-thread", "Why wait?")),
  );
  expect(await draw()).not.toContain("Zq");
  const screens = await present();
  for (const shown of ["Key point", "Reads are local.", "Clocks drift.", "Answer by Oracle (a language model)"])
    expect(screens).toContain(shown);
  expect(screens).toMatch(/Drafted by an assistant<\/p>(?:(?!<header)[^])*Two\?/);
  expect(screens).not.toContain("my notes and answers");
  expect(copied[0]).toMatch(/Two\? \(drafted by an assistant\)\n• Agreed[^]*Key point\n• Agreed/);
  expect(screens + copied.join()).not.toContain("Zq");
  // Minutes may be published, so they have not even the words that were added.
  expect(JSON.stringify([...filed])).not.toMatch(/Zq|Key point|Why wait|Two\?/);
});

it("offers the other notes, answers and remarks on request before the meeting, but none that is private", async () => {
  const { press, present } = await lead({});
  const offered = await press("Add from my notes");
  expect(offered.match(/Zq\w+/g)).toEqual(["ZqOther", "ZqFirst", "ZqSpare"]);
  expect(offered).toContain("2 notes that may be private");
  await press("ZqOther");
  expect(new Set((await present()).match(/Zq\w+/g))).toEqual(new Set(["ZqOther"]));
});

it("says above the offers that a note with a private label is withheld", async () => {
  const { press } = await lead({}, true, { own: [noteOf("n-label", "PRIVATE: ZqLabelled"), noteOf("n", "Plain")] });
  const offered = await press("Add from my notes");
  expect(offered).toMatch(/Not offered: 1 note that may be private[^]*<fieldset/);
  expect(offered).not.toContain("ZqLabelled");
});

it("names the stops that trimming has dropped, until the meeting begins", async () => {
  const { press } = await lead({}, true, { lengthMinutes: 1 });
  const status = () => document.querySelector(".status")?.textContent;
  await press("Trim to 1 min");
  expect(status()).toMatch(/^Dropped “What problem.*…”, “Two\?”, “Three\?” and 1 more\. Undo$/);
  await press("PgDn");
  expect(status()).toBe("");
});

it("leaves out an added note that has become private or has gone, and says so only in the preparation", async () => {
  const { draw, present } = await lead(included(...["n-tagged", "n-covered", "n-gone"].map((id) => noteStopId(id))));
  expect(await draw()).toContain("3 stops are left out");
  expect(await present()).not.toMatch(/Zq|left out/);
});

it("shows none of a commentary that the presenter has not accepted", async () => {
  const { present } = await lead({}, false);
  expect(await present()).not.toMatch(/One\?|explanation|Zq/);
});

it("replaces a question's words with its new heading, in the recap too", async () => {
  const { present, copied } = await lead({ [noteStopId("n-thread")]: { isIncluded: true, title: "The reason" } });
  expect((await present()) + copied.join()).not.toContain("ZqFirst");
  expect(copied[0]).toContain("The reason\n• Agreed");
});

it("shows the answer that was added when a follow-up has been asked twice", async () => {
  const body = ["ZqEarlier.", "Clocks drift."].reduce(
    (before, text) => answered(withFollowUp(before, "Why?"), text),
    answered("What?", "ZqBecause."),
  );
  const { present } = await lead(included(turnStopId("n", turnsIn(body), 2)), true, { own: [noteOf("n", body)] });
  const screens = await present();
  expect(screens).toContain("Clocks drift.");
  expect(screens).not.toContain("Zq");
});

it("does not take an accepted standard question for the commentary's doubts", async () => {
  const { present } = await lead({ "meeting.evidence": { position: 0 } }, false, { commentary: briefed });
  expect(await present()).not.toContain("Zq");
});

it("accepts only the brief of the paper that was prepared, and files its minutes under the standard headings", async () => {
  const { present, state, filed } = await lead({}, true, { commentary: briefed });
  expect(await present()).toMatch(/ZqIdea[^]*ZqDoubt/);
  for (const { text } of [fixedTopics.brief, fixedTopics.evidence]) expect(JSON.stringify([...filed])).toContain(text);
  const other = await lead(state.talk, false, { commentary: briefed, reading: "q" });
  expect(await other.present()).not.toContain("Zq");
});

it("shows the run that a question was about, at its step, only with the answers that cite it", () => {
  const fence = writeFence({ lab: "raft", scenario: "disk-lost", step: 5 }, "Raft", {});
  const first = answered(`Why here?\n\n${fence}`, "A vote (_run, step 4_).");
  const second = answered(withFollowUp(first, "And then?"), "Another (_run, step 5_).");
  const body = answered(withFollowUp(second, "Show me recovery."), "The simulation cannot show that.");
  const material = { reading: "p", paper: undefined, pictures: [] };
  const stops = noteStops(material, presentableNotes([noteOf("n", body)]), () => true);
  const expected = [
    { lab: "raft", step: 5 },
    { shows: "run", isRevealed: false },
  ];
  expect(stops.map((stop) => [stop.run?.target, viewsOf(stop, [])[0]])).toMatchObject([
    expected,
    expected,
    [undefined, { shows: "subject" }],
  ]);
});

it("makes a stop, and no minutes, of what is typed while the order is prepared", async () => {
  const { press, present, type, filed } = await lead({});
  await type("Results\n<b>40%</b> less storage");
  await press("add to my talk");
  expect(filed.size).toBe(0);
  expect(await present()).toMatch(/Results<\/h1>[^]*<li>&lt;b&gt;40%/);
  expect(JSON.stringify([...filed])).not.toContain("Results");
});
