// What the planner does with the organiser's edits, and what it asks of its host.
import { describe, expect, it, vi } from "vitest";
import type { MarkedLine } from "#reading/importer/marked-source/lines";
import { emptyPlan, type Plan, type PlannedMeeting } from "#reading/planner/plan";
import { type Actions, createActions } from "#programs/webview/pages/planner/actions";
import { describeGuides } from "#programs/webview/pages/planner/paper-actions";
import { initialState, type Planning, update } from "#programs/webview/pages/planner/state";
import { tableRows } from "#programs/webview/pages/planner/table-rows";
import { createStore } from "#programs/webview/platform/store";
import type { PlanDraft, PlannerSetup } from "#programs/wire/planner";
import { settled } from "../notes/memory-storage";
import { openPage, statusText } from "../page";

const today = "2027-01-04";
const blank = emptyPlan(today, "UTC");
const paperOf = (title: string) => ({ title, link: `https://example.org/${title}.pdf` });
const meetingOn = (key: string, day: string, number?: number): PlannedMeeting => ({
  key,
  number,
  day,
  time: "18:00",
  status: "planned",
  title: key,
  short: "",
  presenter: "",
  papers: [paperOf(key)],
});
const plan: Plan = { ...blank, meetings: [meetingOn("Tides", "2027-01-11", 1), meetingOn("Gulls", "2027-01-18", 2)] };
const storing = (change: Partial<Plan> = {}) => ({ plan: { ...plan, ...change }, sessions: [] });
const rename = (text: string) => ({ kind: "set", field: "title", text }) as const;

/** The host answers with `answers`, which the test may change. */
async function start(setup: Partial<PlannerSetup> = {}, browser = openPage()) {
  const ready = { season: "winter", stored: { plan }, draftName: "winter", library: [], today, ...setup };
  const answers: Record<string, () => unknown> = { ready: () => ready, previewImport: () => setup.draft?.pending };
  const call = vi.fn(async (method: string, _: unknown) => answers[method]?.());
  const store = createStore(initialState, update);
  const actions = createActions(store, { call, saveState() {} } as never);
  actions.start();
  await settled();
  const sent = (method: string) => call.mock.calls.flatMap(([name, params]) => (name === method ? [params] : []));
  const draft = () => (sent("keepDraft").at(-1) as { draft?: PlanDraft }).draft;
  const state = () => store.state as Planning;
  const titles = () => state().plan.meetings.map(({ title }) => title);
  return { actions, answers, sent, draft, state, titles, dispatch: store.dispatch, browser };
}

describe("the draft", () => {
  it.each<[string, (actions: Actions) => void, object | undefined]>([
    ["an edit", (actions) => actions.edit(rename("B")), { base: plan, plan: { title: "B" } }],
    ["Undo", (actions) => actions.undo(), undefined],
    ["Discard", (actions) => actions.discard(), undefined],
    ["typing the stored title", (actions) => actions.edit(rename(plan.title)), undefined],
    ["typing in the box", (actions) => [actions.undo(), actions.type("Raft")], { plan, pasted: "Raft" }],
    ["unticking", (actions) => actions.untick("Gulls"), { plan: { meetings: [{}, { status: "cancelled" }] } }],
  ])("follows %s", async (_, act, expected) => {
    const { actions, draft } = await start();
    actions.edit(rename("A"));
    act(actions);
    expect({ draft: draft() }).toMatchObject({ draft: expected });
  });

  it("survives a reload until the host has stored its latest version", async () => {
    const { actions, answers, browser } = await start();
    actions.edit(rename("A"));
    answers["keepDraft"] = () => new Promise(() => {});
    actions.edit(rename("B"));
    await settled();
    expect((await start({}, browser)).state().plan.title).toBe("B");
    expect((await start({}, browser)).state().plan.title).toBe(plan.title);
  });

  it("is laid over files that have changed since", async () => {
    const draft = { base: plan, plan: { ...plan, title: "Mine" }, pasted: "Raft" };
    const { state } = await start({ draft, stored: storing({ where: "Room 2" }) });
    expect(state()).toMatchObject({ plan: { title: "Mine", where: "Room 2" }, pasted: "Raft", panel: "papers" });
  });
});

it("opens the panel for papers only for a season without any", async () => {
  expect((await start()).state().panel).toBeUndefined();
  expect((await start({ stored: storing({ meetings: [] }) })).state().panel).toBe("papers");
});

it("undoes the typing in one field as one step", async () => {
  const { actions, state } = await start();
  for (const time of ["10:00", "11:00"]) actions.edit({ kind: "time", time });
  for (const text of ["A", "AB"]) actions.edit(rename(text));
  for (const key of ["Tides", "Tides", "Gulls"]) actions.edit({ kind: "describe", key, field: "short", text: "A" });
  for (const index of [0, 0, 1]) actions.edit({ kind: "paper", key: "Tides", index, paper: paperOf("A") });
  expect(state().history).toHaveLength(7);
  actions.undo();
  actions.edit({ kind: "paper", key: "Tides", index: 1, paper: paperOf("B") });
  expect(state().history).toHaveLength(7);
});

describe("saving", () => {
  async function saved(answer: () => unknown, setup?: Partial<PlannerSetup>) {
    const planner = await start(setup);
    planner.answers["save"] = answer;
    planner.actions.edit(rename("Mine"));
    planner.actions.unfold("Tides");
    planner.actions.save();
    planner.actions.save();
    await settled();
    return planner;
  }
  const success = () => ({ outcome: "saved", stored: storing({ title: "Mine" }) });

  it("happens once, forgets the draft, and can be undone in one step", async () => {
    const { sent, draft, state, actions } = await saved(success);
    expect(sent("save")).toMatchObject([{ base: plan, plan: { title: "Mine" } }]);
    expect([draft(), state().isSaving, state().unfolded]).toEqual([undefined, false, undefined]);
    actions.edit(rename("Later"));
    actions.undo();
    expect(state().plan.title).toBe("Mine");
    actions.undo();
    expect(draft()).toMatchObject({ base: { title: "Mine" }, plan });
  });

  const pending = { source: { file: "", text: "" }, interpretation: { corrections: {} }, plan, keys: [] } as never;
  const importing = { draft: { base: plan, plan, pasted: "", pending } };

  it("an import merges it again after a reload, and after a refusal", async () => {
    const { sent, state } = await saved(() => ({ outcome: "refused", stored: storing({ where: "A" }) }), importing);
    expect([sent("previewImport").length, state().history]).toEqual([2, []]);
  });

  it("an import cannot be undone", async () => expect((await saved(success, importing)).state().history).toEqual([]));

  it("stops if a correction fails", async () => {
    const { actions, answers, sent, draft, state } = await start(importing);
    expect(draft()?.pending).toEqual(pending);
    answers["previewImport"] = () => Promise.reject(new Error("Unreadable."));
    actions.correct((all) => all);
    actions.save();
    await settled();
    expect([sent("save"), state().warning]).toEqual([[], "Unreadable."]);
  });

  it("a new season cannot be undone", async () =>
    expect((await saved(success, { season: undefined })).state().history).toEqual([]));

  it.each([
    ["is cancelled", () => ({ outcome: "cancelled", stored: storing() }), "", /^$/],
    ["is refused", () => ({ outcome: "refused", stored: storing({ where: "Room 2" }) }), "Room 2", /nothing was saved/],
    ["fails", () => Promise.reject(new Error("The disk is full.")), "", /disk is full/],
  ])("keeps the edits if it %s, and any warning until the next edit", async (_, answer, where, warning) => {
    const { state, actions } = await saved(answer);
    expect(state()).toMatchObject({ isSaving: false, plan: { title: "Mine", where } });
    expect(state().warning ?? "").toMatch(warning);
    actions.edit(rename("Again"));
    expect(state().warning).toBeUndefined();
  });

  it("ignores the files, and a second request, while it changes them", async () => {
    const { state, dispatch, actions, sent } = await saved(() => new Promise(() => {}));
    actions.save();
    await settled();
    expect(sent("save")).toHaveLength(1);
    dispatch({ kind: "filesChanged", stored: storing({ where: "Room 2" }) });
    expect(state()).toMatchObject({ isSaving: true, stored: { plan } });
  });
});

it.each([
  ["are unchanged", false, {}, { title: "Mine" }, 1, /^$/],
  ["change another field", false, { where: "Room 2" }, { title: "Mine", where: "Room 2" }, 0, /^$/],
  ["change the same field", false, { title: "Theirs" }, { title: "Mine" }, 0, /will replace the season “Theirs”/],
  ["are unchanged after Discard", true, {}, { title: plan.title }, 2, /^$/],
  ["change after Discard", true, { title: "Theirs" }, { title: "Theirs" }, 0, /^$/],
])("the table follows files that %s", async (_, discards, change, expected, steps, warning) => {
  const { actions, dispatch, state } = await start();
  actions.edit(rename("Mine"));
  if (discards) actions.discard();
  dispatch({ kind: "filesChanged", stored: storing(change) });
  expect(state()).toMatchObject({ plan: expected, stored: storing(change), history: { length: steps } });
  expect(state().warning ?? "").toMatch(warning);
});

describe("adding papers", () => {
  const fog = { name: "", paper: paperOf("Fog") };

  it("leaves out those that are planned, and says so", async () => {
    const { actions, titles, state } = await start();
    actions.addPapers([paperOf("Tides")]);
    expect([statusText(), state().history]).toEqual(["Already on the schedule: Tides.", []]);
    actions.addPapers([paperOf("Fog"), paperOf("Ice")]);
    expect([statusText(), titles()]).toEqual(["Added two papers.", ["Tides", "Gulls", "Fog", "Ice"]]);
  });

  it.each<[string, (actions: Actions) => unknown, string]>([
    ["Replace", (actions) => actions.replace("Tides"), "Fog Gulls"],
    ["unticking a saved paper", (actions) => actions.untick("Tides"), "Fog Gulls"],
    [
      "Replace and another panel",
      (actions) => [actions.replace("Tides"), actions.showPanel("import")],
      "Tides Gulls Fog",
    ],
    ["Replace and an edit", (actions) => [actions.replace("Tides"), actions.edit(rename("A"))], "Tides Gulls Fog"],
    ["unticking and Undo", (actions) => [actions.untick("Tides"), actions.undo()], "Tides Gulls Fog"],
  ])("puts a guide in its place after %s", async (_, act, expected) => {
    const { actions, titles } = await start();
    act(actions);
    actions.tick(fog);
    expect(titles().join(" ")).toBe(expected);
  });

  it("has no date to take over from a paper that was never saved", async () => {
    const { actions, state } = await start({ stored: storing({ meetings: [meetingOn("Ice", "2027-01-11")] }) });
    actions.untick("Ice");
    expect([state().plan.meetings, state().replacing]).toEqual([[], undefined]);
  });

  it("replaces a meeting's paper with the first of several", async () => {
    const { actions, titles } = await start();
    actions.addPapers([paperOf("Fog"), paperOf("Ice")], { key: "Tides" });
    expect(titles()).toEqual(["Fog", "Gulls", "Ice"]);
    expect(statusText()).toBe("Replaced Tides with Fog. Added one paper.");
  });

  it("attaches a PDF to a paper or to the book, without adding a meeting", async () => {
    const { actions, state } = await start();
    const chosen = [{ title: "Scan", link: "", file: "a.pdf" }];
    actions.addPapers(chosen, { key: "Gulls", index: 0 });
    actions.addPapers(chosen, "book");
    const meetings = [plan.meetings[0], { papers: [{ ...paperOf("Gulls"), file: "a.pdf" }] }];
    expect(state().plan).toMatchObject({ bookFile: "../../a.pdf", meetings });
  });

  it.each([
    ["closes the panel", plan, undefined],
    ["asks a new season for its day and time", blank, "settings"],
  ])("from the box empties it, and %s", async (_, stored, panel) => {
    const { actions, state, titles, sent } = await start({ stored: storing(stored) });
    actions.showPanel("papers");
    actions.type("Fog at sea");
    actions.addPasted();
    expect([titles().at(-1), state().pasted, state().panel, sent("choosePdfs")]).toEqual(["Fog at sea", "", panel, []]);
  });

  it("hands the paths of PDFs to the host, with the meeting that they are for", async () => {
    const { actions, state, titles, sent } = await start();
    actions.replace("Gulls");
    actions.type(' "/papers/a.pdf"');
    actions.addPasted();
    expect(sent("choosePdfs")).toEqual([{ paths: ["/papers/a.pdf"], target: { key: "Gulls" } }]);
    expect([titles(), state().pasted]).toEqual([["Tides", "Gulls"], ""]);
  });

  it("imports a pasted sheet, and drops a correction that arrives after Undo", async () => {
    const { actions, answers, state, sent, draft } = await start();
    const source = { file: "", text: "Date\tPaper\n2027-03-10\tFog" };
    const pending = { source, interpretation: { corrections: {} }, plan, keys: [] };
    answers["previewImport"] = () => pending;
    actions.showPanel("papers");
    actions.type(source.text);
    actions.addPasted();
    await actions.settled();
    expect([sent("previewImport"), state().panel]).toEqual([[{ source }], undefined]);
    expect(draft()).toMatchObject({ pending, pasted: "" });
    answers["previewImport"] = () => {
      actions.undo();
      return { ...pending };
    };
    actions.correct((all) => all);
    await actions.settled();
    expect([state().pending, state().pasted]).toEqual([undefined, source.text]);
  });

  it("names those that have guides", () => {
    const described = (...names: string[]) => describeGuides(names.map((name) => ({ ...fog, name })));
    expect([described(""), described("", "A"), described("A", "B")]).toEqual([
      "",
      "A has a guide.",
      "A and B have guides.",
    ]);
  });
});

it.each([
  ["keeps a typed title", paperOf("Tides"), { title: "Tides", year: 1999 }],
  ["fills in a missing title", { ...paperOf("Tides"), title: "" }, { title: "Found", year: 1999 }],
  ["is dropped if the link has changed", paperOf("Fog"), { title: "Fog" }],
])("a look-up %s", async (_, paper, expected) => {
  const { actions, answers, state } = await start();
  answers["lookUp"] = () => ({ title: "Found", year: 1999 });
  actions.lookUp("Tides", paperOf("Tides").link);
  actions.edit({ kind: "paper", key: "Tides", index: 0, paper });
  await settled();
  const { title, year } = state().plan.meetings[0]!.papers[0]!;
  expect({ title, year }).toEqual(expected);
});

it.each([
  ["", "", [], /^No meeting/, undefined],
  ["Monday", "", [["Monday"]], /enter its address/, "settings"],
  ["Monday", "https://example.org/", [["Monday"]], /^Copied for the chat: Monday$/, undefined],
])("copies the announcement %j for the website %j", async (text, site, copied, said, panel) => {
  const writeText = vi.fn();
  const browser = openPage("", { navigator: { clipboard: { writeText } } });
  const { actions, answers, state } = await start({ stored: storing({ site }) }, browser);
  answers["announcement"] = () => ({ text });
  actions.copyAnnouncement();
  await settled();
  expect([writeText.mock.calls, state().panel]).toEqual([copied, panel]);
  expect(statusText()).toMatch(said);
});

describe("the table's rows", () => {
  const meetings = [...plan.meetings, meetingOn("Fog", "2027-02-01"), meetingOn("Ice", "")];
  /** A capitalised word is a line of that meeting. Any other is the kind of unused text on a line. */
  const lineOf = (word: string, index: number) =>
    ({
      index,
      text: word,
      rows: /^[A-Z]/.test(word) ? [word] : [],
      cells: [{ spans: [{ unused: { kind: word, value: "" } }] }],
    }) as unknown as MarkedLine;
  const rowsBeside = (source: string) =>
    tableRows({ ...plan, meetings, daysOff: ["2027-01-25"] }, source.split(" ").map(lineOf))
      .map(({ entry, fold, lines }) => entry?.key.replace("2027-01-25", "off") ?? fold ?? lines[0]?.text)
      .join(" | ");
  const links = (count: number) => "link ".repeat(count).trim();

  it.each([
    ["Gulls Tides", "Tides | Gulls | off | Fog | Ice"],
    ["Gulls Gulls words Tides date", "Fog | off | Gulls | words | Tides | Ice | date"],
    ["words Tides date Fog link", "words | Tides | date | Gulls | off | Fog | Ice | link"],
    ["Fog words", "Tides | Gulls | off | Fog | Ice | words"],
    ["words words", "words | words | Tides | Gulls | off | Fog | Ice"],
    ["words words link Ice", "2 lines of text, with no date or link | link | Ice | Tides | Gulls | off | Fog"],
    [`${links(9)} date Tides`, "9 lines with 9 unused links, and no date | date | Tides | Gulls | off | Fog | Ice"],
    [`${links(8)} words Tides`, `${"link | ".repeat(8)}words | Tides | Gulls | off | Fog | Ice`],
  ])("beside the source %j are %j", (source, expected) => expect(rowsBeside(source)).toBe(expected));

  it.each([
    ["words Tides Gulls Fog", { Tides: "01-18", Gulls: "01-11" }, "words Gulls Tides Fog"],
    ["words Fog Gulls Tides", { Tides: "01-18", Gulls: "01-11" }, "words Fog Tides Gulls"],
    ["words Tides Gulls Fog date", { Tides: "03-01" }, "words Gulls Fog Tides date"],
    ["Tides Gulls words Fog", { Gulls: "01-19" }, "Tides Gulls words Fog"],
  ])("beside the source %j follow the new dates %j", (source, days: Record<string, string | undefined>, expected) => {
    const imported = { ...plan, meetings: meetings.slice(0, 3) };
    const edited = imported.meetings.map((each) => ({ ...each, day: `2027-${days[each.key] ?? each.day.slice(5)}` }));
    const rows = tableRows({ ...plan, meetings: edited }, source.split(" ").map(lineOf), imported);
    expect(rows.map(({ lines }) => lines[0]?.text).join(" ")).toBe(expected);
  });
});
