// The answer pane, with the real notes and a stand-in for the editor: what it sends, and where it saves the answer.
import { render } from "preact";
import { describe, expect, test, vi } from "vitest";
import { turnsIn, withAnswer, withFollowUp, withQuestion } from "#reading/model/asked-question";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { NoteService } from "#programs/webview/notes/note-service";
import { visibleNotes } from "#programs/webview/notes/notes-state";
import { Pane } from "#programs/webview/pane/pane";
import { createStore } from "#programs/webview/platform/store";
import { enableUserLabs } from "#programs/webview/player/code/lab-code";
import { AnswerPane, type AnswerProps } from "#programs/webview/session/ask/answer-pane.tsx";
import { PageConversations } from "#programs/webview/pages/session/page-conversations";
import { passageOf } from "#programs/webview/session/ask/answer-source";
import { consentKeyOf } from "#programs/webview/session/ask/consent";
import { openQuestion } from "#programs/webview/session/ask/question";
import { writeSimulation } from "#programs/webview/session/ask/simulation";
import { browserNotes } from "#programs/webview/site/browser-notes";
import type { Note } from "#programs/wire/note";
import { tandemPdf } from "#test/support/drafted-simulation";
import { textOf } from "#test/support/papers/read-pdf";
import { fake } from "#test/support/stand-in/fake";
import { MemoryStorage, openTab } from "../notes/memory-storage";
import { control, controlNames, focusedName, openUser, settle } from "../user";

vi.mock("#programs/webview/session/ask/director-in-worker", () => ({
  directorInWorker: () => async () => ({ title: "", text: "A run." }),
}));

let lastId = 0;
const noteOf = (fields: Partial<Note>): Note => ({
  id: `n-${++lastId}`,
  kind: "question",
  done: false,
  target: { session: "" },
  body: "Why?",
  created: "",
  modified: "",
  ...fields,
});
const answered = (question: string, text = "It expires."): string => withAnswer(question, { model: "Oracle", text });

interface Stored {
  readonly commentary?: unknown;
  readonly related?: readonly unknown[];
}

function openSession(notes: readonly Note[], verdict = {}, paper?: unknown, { commentary, related = [] }: Stored = {}) {
  const copied: string[] = [];
  const clipboard = { writeText: async (text: string) => void copied.push(text) };
  const user = openUser("", { navigator: { platform: "Linux", clipboard } });
  const saved = browserNotes("page", () => {}, new MemoryStorage({ "idsrg page notes": JSON.stringify(notes) }));
  const drafts = openTab(new MemoryStorage());
  const service = new NoteService({
    drafts,
    announce: () => {},
    send: async ({ change }) => ({ note: saved.change(change) }),
  });
  service.start(notes);
  const sent: string[] = [];
  const consents = new Map<string, string>();
  const models = [{ id: "oracle", name: "Oracle", vendor: "stand-in", maxInputTokens: 100_000 }];
  const handlers: Record<string, (params: { paper: string; id: string; messages: { text: string }[] }) => unknown> = {
    isPrivateQuestion: () => ({ isPrivate: false, ...verdict }),
    commentary: () => ({ commentary }),
    editorLanguage: () => ({}),
    languageModels: ({ paper }) => ({ models, allowed: consents.get(paper) }),
    allowModel: ({ paper, id }) => consents.set(paper, id),
    askModel: ({ messages }) => sent.push(messages.map(({ text }) => text).join()),
  };
  const sessionPane = new Pane({ content: { kind: "picture" } }, { lastRunOf: () => undefined, casts: () => ({}) });
  const conversations = new PageConversations();
  const papers = new Map<string, unknown>();
  const host = {
    conversations,
    drafts,
    asking: () => ({ prepare: () => {} }),
    notes: service,
    notesView: { positionOf: () => undefined },
    pane: sessionPane,
    papers: { loads: createStore(papers, (state) => state), open: async () => ({ paper }) },
    call: async () => ({ items: [], context: related }),
    editor: async (name: string, params: never) => handlers[name]?.(params),
  };
  const open = async (note: Note, sends = true, session = "one", title = "Leases"): Promise<HTMLElement> => {
    const asked = { note, sends };
    sessionPane.store.dispatch({ kind: "asked", question: asked });
    const path = { session, readings: [], related: [{ id: "island", title }], scenes: [], topics: [], casts: {} };
    const props = { host, path, asked, place: "guide" } as unknown as AnswerProps;
    openQuestion(conversations.questions, props.host, props.path, props.asked);
    const root = await user.show(<AnswerPane {...props} question={conversations.questions.state.get(note.id)!} />);
    await settle();
    return root;
  };
  const act = async (name: string): Promise<void> => {
    await user.click(name);
    await settle();
  };
  return {
    ...user,
    act,
    open,
    copied,
    host,
    models,
    papers,
    sent,
    sessionPane,
    close: (root: HTMLElement) => settle(() => render(null, root)),
    begin: (text: string) => settle(() => conversations.receivers.forEach((receive) => receive({ text }))),
    receive: (text = "Because.") =>
      settle(() => conversations.receivers.forEach((receive) => receive({ text, end: { model: "Oracle" } }))),
    edit: async ({ id }: Note, body: string) => {
      await settle(() => service.submit({ kind: "edit", id, fields: { body } }));
      await settle();
    },
    notes: () => visibleNotes(service.state),
  };
}

const allow = "Allow for this paper";

test.each([
  ["Why?", "Why?"],
  ["Explain this", undefined],
])("the question %j on the session's own text goes without its passage, if at all", async (body, sent) => {
  const note = noteOf({ body, target: { session: "", quote: { exact: "Zq own", prefix: "", suffix: "", start: 0 } } });
  const page = openSession([note], { isOnOwnProse: true });
  const pane = await page.open(note);
  if (controlNames(pane).includes(allow)) await page.act(allow);
  expect(page.sent.map((request) => /<question>\n(.*)/.exec(request)?.[1])).toEqual(sent ? [sent] : []);
  expect(page.sent.join()).not.toContain("Zq");
});

test.each([
  ["Leases for Harbours", true],
  ["Leases for Harbours %%Zq is reviewing it%%", false],
])("the reading's title %j is sent: %s", async (title, isSent) => {
  const note = noteOf({ citation: { reading: "island", page: "1", quotation: "a lease" } });
  const page = openSession([note]);
  await page.open(note, true, "one", title);
  await page.act(allow);
  expect(page.sent.map((request) => request.includes(title))).toEqual([isSent]);
});

test("the rules of a private simulation are neither on the menu nor among the offers", async () => {
  enableUserLabs({ codeOf: async (lab) => ({ lab, version: 1, code: "", isPrivate: true }) });
  const rules = ["zq-first", "zq-second"].map((lab) => ({
    lab,
    id: "wait",
    title: "Zq waits",
    statement: "Zq waits.",
  }));
  const state = { file: { kind: "missing" }, stated: { rules } };
  const notes = { locationOf: () => undefined, hasCrop: () => false };
  const note = noteOf({ citation: { reading: "island", page: "1", quotation: "a lease" } });
  const page = openSession([note], {}, { state, store: createStore(state, () => state), notes });
  await page.open(note);
  await page.act(allow);
  expect(page.sent).toEqual([expect.not.stringMatching(/zq/i)]);
});

const passages = new PassageFinder(await textOf(tandemPdf()));

describe.each([false, true])(
  "what was stored about a simulation is withheld if that is now private: %s",
  (isPrivate) => {
    const cue = { kind: "run", target: { lab: "own", scenario: "normal" } };
    const remark = {
      id: "first",
      isDrafted: true,
      scene: { cue, headline: "ZqHeadline", switches: [] },
      fragments: [{ words: "A theatre" }],
      text: "ZqText",
      simulation: { lab: "own", summary: "ZqSummary", details: [] },
    };
    const citation = { reading: "island", page: "1", quotation: "" };
    const markersIn = (sent: readonly string[]): readonly string[] =>
      [...new Set(sent.join().match(/Zq\w+/g))].toSorted();
    const expected = (...markers: string[]): readonly string[] => (isPrivate ? [] : markers);

    function openPaper(notes: readonly Note[], related: readonly unknown[] = []) {
      enableUserLabs({ codeOf: async (lab) => ({ lab, version: 1, code: "", isPrivate }) });
      const state = {
        file: { kind: "shown" },
        content: { passages, pdf: { fingerprints: [] } },
        names: { labelOf: String },
        assumed: { found: [] },
        stated: { rules: [{ lab: "own", id: "wait", title: "Waits", statement: "It waits." }] },
        remarks: { current: { remark } },
      };
      const paperNotes = { locationOf: () => ({ kind: "page", page: 1 }), hasCrop: () => false };
      const paper = { state, store: createStore(state, () => state), notes: paperNotes };
      return openSession(notes, {}, paper, { commentary: { remarks: { remarks: [remark] } }, related });
    }

    async function ask(body: string, related: readonly unknown[] = []): Promise<readonly string[]> {
      const note = noteOf({ citation, body });
      const page = openPaper([note], related);
      await page.open(note);
      await vi.waitFor(() => control(allow));
      await page.act(allow);
      expect(page.sent).toHaveLength(1);
      return markersIn(page.sent);
    }

    test("its summary, from the request for another simulation", async () => {
      const { host, sent } = openPaper([]);
      const path = { session: "one", readings: [], related: [], scenes: [] };
      writeSimulation({ host, path, reading: { id: "island", steps: [] } } as never);
      const { conversation } = host.conversations.simulations.state.get("island")!;
      await vi.waitFor(() => expect(conversation.state.phase.kind).toBe("consent"), 20_000);
      conversation.dispatch({ kind: "allow", model: "oracle" });
      await vi.waitFor(() => expect(sent).toHaveLength(1));
      expect(markersIn(sent)).toEqual(expected("ZqSummary"));
    });

    test("its remarks, from a question's menu, page and related texts", async () => {
      const related = [{ title: "Shared", text: "ZqRelated", lab: "own" }];
      expect(await ask("Why?", related)).toEqual(expected("ZqHeadline", "ZqRelated", "ZqText"));
    });

    const fence = (lab: string): string => `\`\`\`lab\nlab: ${lab}\n\`\`\``;

    test.each([
      ["is about its run", answered(withQuestion("", "Why?", fence("own")), "ZqAnswer.")],
      ["has directed its run", answered("Why?", `ZqAnswer.\n\n${fence("own")}`)],
      ["shows its rule", answered("Why?", "ZqAnswer.\n\n**Picture:** rule-own-wait")],
      ["may have been told about it", answered("Why?", "ZqAnswer.")],
    ])("an earlier answer that %s", async (_, body) => {
      const markers = await ask(withQuestion(body, "And here?", fence("paxos")));
      expect(markers.includes("ZqAnswer")).toBe(!isPrivate);
    });

    test("in either case, the answers from one whose picture can no longer be traced", async () => {
      const first = answered("Why?", "ZqAnswer.\n\n**Picture:** scene-deleted");
      const markers = await ask(withFollowUp(answered(withFollowUp(first, "So?"), "ZqAnswerAgain."), "When?"));
      expect(markers.join()).not.toContain("ZqAnswer");
    });
  },
);

test.each(["Why? %%Zq%%", withFollowUp(answered("Why?", "It expires. <!-- Zq -->"), "When?")])(
  "nothing is sent for %j",
  async (body) => {
    const note = noteOf({ body });
    expect((await openSession([note]).open(note)).textContent).toContain("is private");
  },
);

test.each([
  [allow, []],
  ["Use a chat instead", ["Use a chat instead"]],
])("a question that becomes private is not sent after “%s” was offered", async (_, before) => {
  const note = noteOf({});
  const page = openSession([note]);
  const pane = await page.open(note);
  for (const name of before) await page.act(name);
  await page.edit(note, "Why? #private");
  if (before.length === 0) await page.act(allow);
  expect([page.sent, controlNames(pane).includes("Copy the request")]).toEqual([[], false]);
  expect(pane.textContent).toContain("is private");
});

test("consent for a session without a paper does not cover another", async () => {
  const [first, second] = [noteOf({}), noteOf({})];
  const page = openSession([first, second]);
  const pane = await page.open(first);
  await page.act(allow);
  await page.close(pane);
  expect(controlNames(await page.open(second, true, "two"))).toContain(allow);
  expect(page.sent).toHaveLength(1);
});

test("another member's answer is shown as theirs, and takes no follow-up", async () => {
  const theirs = noteOf({ author: "ada", audience: "group", body: answered("Why?", "Hers.") });
  const page = openSession([theirs, noteOf({ body: answered("Why?", "Mine.") })]);
  const pane = await page.open(theirs, false);
  expect(pane.textContent).toContain("Hers.");
  expect(controlNames(pane)).not.toContain("Ask a follow-up");
});

test("“Explain this” on another area of the page does not reopen the first one's answer", async () => {
  const at = (top: number) => ({
    reading: "island",
    page: "1",
    quotation: "",
    area: { left: 0, bottom: top - 50, right: 90, top },
  });
  const page = openSession([noteOf({ body: answered("Explain this"), citation: at(700) })]);
  const textFor = async (top: number) =>
    (await page.open(noteOf({ body: "Explain this", citation: at(top) }))).textContent;
  expect(await textFor(700)).toContain("It expires.");
  expect(await textFor(300)).not.toContain("It expires.");
});

test.each([
  ["Figure 3: Recovery time", "Figure 3: Recovery time"],
  ["This solution has three properties", ""],
])("an area near “%s” is described as “%s”", (text, passage) => {
  const area = { left: 0, bottom: 0, right: 90, top: 50 };
  const citation = { reading: "island", page: "1", quotation: "", area, landmark: { text, left: 0, top: 0 } };
  expect(passageOf(noteOf({ citation }), fake({}))).toBe(passage);
});

test("an answer keeps its follow-up, even if that was undone meanwhile", async () => {
  const note = noteOf({ body: withFollowUp(answered("Why?"), "When?") });
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  await page.edit(note, answered("Why?"));
  await page.receive();
  expect(page.notes().flatMap(({ body }) => turnsIn(body))).toMatchObject([
    { question: "Why?" },
    { question: "When?", answer: { text: "Because." } },
  ]);
});

const questionsIn = (requests: readonly string[]) =>
  requests.map((request) => /<question>\n([^]*)\n<\/question>/.exec(request)?.[1]);
const listing = "Why does this fail?\n\n    lock(a)\n    lock(a)";

test.each([
  ["Why?\n\nZq reminds me of work", "Why?"],
  ["Why?\nZq reminds me of work", "Why?"],
  [listing, listing],
])("an answer is copied, and %j is shown before it is asked again", async (written, kept) => {
  const note = noteOf({ body: answered(written) });
  const page = openSession([note]);
  await page.open(note, false);
  for (const name of ["Copy", "Ask again"]) await page.act(name);
  expect([page.copied, page.sent, control("Text to send").value]).toEqual([["It expires."], [], written]);
  await page.fill(kept, "Text to send");
  for (const name of ["Send", allow]) await page.act(name);
  await page.receive();
  expect(questionsIn(page.sent)).toEqual([kept]);
  expect(page.notes().flatMap(({ body }) => turnsIn(body))).toMatchObject([
    { question: written, answer: { text: "Because." } },
  ]);
});

test("a question that is made private while it is shown is not sent", async () => {
  const note = noteOf({ body: answered(listing) });
  const page = openSession([note]);
  const pane = await page.open(note, false);
  await page.act("Ask again");
  await page.fill("Why? %%Zq%%", "Text to send");
  await page.act("Send");
  expect(pane.textContent).toContain("is private");
});

test.each([
  ["Why?", "Ask again"],
  ["Why?", "Try again"],
  [listing, "Ask again"],
])("after Stop, %j is sent as it was asked by “%s”, without the notes added since", async (body, button) => {
  const note = noteOf({ body });
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  await page.begin("A lease expires. Its");
  await page.act("Stop");
  await page.edit(note, page.notes()[0]!.body.replace(body, `${body}\n\nZq reminds me of work`));
  await page.act(button);
  expect(questionsIn(page.sent)).toEqual([body, body]);
});

test("a follow-up goes without the notes below the first question", async () => {
  const note = noteOf({ body: withFollowUp(answered("Why?\nZq reminds me of work"), "When?") });
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  expect(page.sent).toEqual([expect.stringContaining("<earlier-question>\nWhy?\n</earlier-question>")]);
});

test("consent covers pictures even if the first request has neither a picture nor the paper", async () => {
  const note = noteOf({});
  const page = openSession([note]);
  Object.assign(page.models[0]!, { takesPictures: true });
  expect((await page.open(note)).textContent).toContain("It also gets pictures");
});

test.each(["personal", "group"] as const)("text typed before the answer to a %s question stays", async (audience) => {
  const note = noteOf({ audience });
  const page = openSession([note]);
  page.papers.set("guide", { paper: { host: { reading: "island" }, notes: { selectedText: () => undefined } } });
  await page.open(note);
  await page.fill("And when?", "Ask about this paper");
  await page.act(allow);
  expect(control("Ask a follow-up").value).toBe("And when?");
  await page.receive();
  expect(control("Ask a follow-up").value).toBe("And when?");
});

test("a follow-up that is entered while an answer arrives stays in the box, and can then be asked", async () => {
  const note = noteOf({});
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  await page.begin("It exp");
  await page.fill("And when?", "Ask a follow-up");
  await page.press("Enter");
  await page.receive("ires.");
  expect([control("Ask a follow-up").value, page.sent.length]).toEqual(["And when?", 1]);
  await page.press("Enter");
  await settle();
  expect(page.sent[1]).toContain("<question>\nAnd when?");
});

test("two PDFs with the same text need separate consent", () => {
  const keyOf = (fingerprint: string): string =>
    consentKeyOf({ pdf: { fingerprints: [fingerprint, null] }, passages: { paper: { text: "A lease." } } } as never);
  expect(keyOf("a1")).toBe(keyOf("a1"));
  expect(keyOf("a1")).not.toBe(keyOf("b2"));
});

test("a refusal that was once saved as an answer is not sent back", async () => {
  const note = noteOf({ body: withFollowUp(answered("Why?", "Sorry, I can't assist with that."), "When?") });
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  expect(page.sent).toEqual([expect.not.stringContaining("Sorry")]);
});

test("the focus stays in the pane when its button goes", async () => {
  const note = noteOf({});
  const page = openSession([note]);
  await page.open(note);
  await page.act(allow);
  expect(focusedName()).toBe("Your question");
});

test("a screen without the pane closes the question", async () => {
  const note = noteOf({});
  const page = openSession([note]);
  await page.close(await page.open(note));
  expect(page.sessionPane.isCovered).toBe(false);
});

test("an answer that leaves the screen late does not close the question that has replaced it", async () => {
  const [first, second] = [noteOf({}), noteOf({ id: "second" })];
  const page = openSession([first, second]);
  const earlier = await page.open(first, false);
  await page.open(second, false);
  await page.close(earlier);
  expect(page.sessionPane.state.content).toMatchObject({ question: { note: second } });
});
