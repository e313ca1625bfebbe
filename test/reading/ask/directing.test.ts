// An answer that is a run: the rounds with the simulator, and what is saved.
import { describe, expect, it } from "vitest";
import { direct } from "#simulator/lab-kit/direct/direct";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab, paxos } from "#simulations/index";
import { type AnswerProgress, answerTask, withChange } from "#reading/ask/answer-task";
import { readSavedReply } from "#reading/ask/saved-reply";
import { offerSimulations, type OfferSources } from "#reading/ask/simulation-offers";
import { stepsCitedIn } from "#reading/ask/step-citations";
import type { Received } from "#reading/ask/task";
import { markTurn } from "#reading/ask/turn-mark";
import {
  splitRun,
  turnsIn,
  withAnswer,
  withFollowUp,
  withoutAnswers,
  withQuestion,
} from "#reading/model/asked-question";
import { type Director, Simulator } from "#programs/webview/session/ask/consult-simulator";
import { askedFence, namesRun, readFence, shownFence, subjectFence } from "#programs/webview/session/ask/run-fence";
import { shippedIdeas } from "../ideas/shipped-ideas";

const director: Director = async (lab, request) => direct(findLab(lab)!, request, () => {});
const shared = new Simulator(director, async () => false);

const using = (...ids: readonly string[]): OfferSources["ideas"] =>
  ids.map((id, rank) => ({
    idea: shippedIdeas.ideas.find((idea) => idea.id === id)!,
    firstUse: { name: id },
    mentions: [],
    isCentral: rank === 0,
  }));
const nothing: OfferSources = { title: "Megastore", rules: [], scenes: [], ideas: [], kindOf: () => "built-in" };
const onPaxos: OfferSources = { ...nothing, ideas: using("paxos", "two-phase-commit") };

const script = (lines: string): string => `\`\`\`run\n${lines.replaceAll("; ", "\n")}\n\`\`\``;
const chosen = script("request Oslo tea; deliver");
const impossible = script("restart Oslo");

interface Circumstances {
  readonly body?: string;
  readonly simulator?: Simulator;
  readonly ending?: Received["ending"];
  readonly room?: number;
}

/** Returns the last message of each request, and how the conversation ended. */
async function converse(replies: readonly string[], circumstances: Circumstances = {}) {
  const { simulator = shared, ending = "whole", room = Infinity } = circumstances;
  let { body = "Show me a run." } = circumstances;
  const turns = turnsIn(body);
  const { question } = turns.at(-1)!;
  const parts = { title: "Megastore", menu: [], related: [], passage: "", crops: [], earlier: [], question };
  const subject = {
    fence: subjectFence(turns, turns.length - 1),
    offers: async (lab: string | undefined) => offerSimulations(onPaxos, question, lab),
    casts: {},
  };
  const requests: string[] = [];
  let progress: AnswerProgress = { turn: markTurn(body) };
  let next;
  for (const text of replies) {
    const { simulations, direction } = await simulator.consult(subject, progress);
    const task = answerTask({ consentKey: "", parts, cite: undefined, simulations }, { ...progress, ...direction });
    const { request, read } = task.exchange({ room, takesPictures: false })!;
    requests.push(request.messages.at(-1)!.text);
    const outcome = read({ text, model: "Oracle", ending }, task.progress);
    body = outcome.changes.reduce(withChange, body);
    ({ progress, next } = outcome);
  }
  const saved = turnsIn(body).at(-1)?.answer?.text;
  const { text: words, run } = splitRun(saved ?? "");
  return { requests, next, body, saved, words, run: run === undefined ? undefined : readFence(run) };
}

describe("a directed run", () => {
  it("is narrated to the model before it writes, and is saved as a run and not as a script", async () => {
    const { requests, next, words, run, body } = await converse([
      `It fails.\n${chosen}`,
      "Tea passes {{step 7}}.\nPicture: none",
    ]);
    expect(requests[1]).toMatch(/^1\. .*Oslo wants tea/m);
    expect([next, words, run?.caption]).toEqual([
      "done",
      "Tea passes (_run, step 7_).",
      "The model’s moves, in plain Paxos",
    ]);
    expect(replayRun(paxos, run!.target)).toMatchObject({ changes: [], recording: { length: run?.target.step } });
    expect(body).not.toMatch(/request Oslo|It fails/);
  });

  it("goes back for repair twice, and no more", async () => {
    const { requests, next, saved } = await converse([impossible, impossible, impossible, chosen]);
    expect(requests.slice(1).map((text) => /a repaired script/.test(text))).toEqual([true, true, false]);
    expect([next, saved]).toEqual([expect.objectContaining({ remedy: "retry" }), undefined]);
    expect((await converse([impossible, impossible, chosen, "It passes."])).run).toBeDefined();
  });

  it("is the latest that played, unless the model gives it up", async () => {
    const crash = script("crash Lima");
    expect((await converse([chosen, crash, "Lima is down."])).run?.target.step).toBe(1);
    expect((await converse([chosen, crash, impossible, "Lima is down {{step 1}}."])).run?.target.step).toBe(1);
    expect((await converse([chosen, crash, impossible, "I could not show it."])).run).toBeUndefined();
    expect(await converse([chosen, "It cannot show that {{step 2}}.\n\n**Run:** none"])).toMatchObject({
      next: "done",
      words: "It cannot show that (step 2).",
      run: undefined,
    });
  });

  it("can be in another simulation, which is described only on request", async () => {
    const { requests, run } = await converse(["Simulation: transaction-commit", script("from normal"), "All commit."]);
    expect(requests.map((text) => /^<simulation>\n([\w-]+)/m.exec(text)?.[1])).toEqual([
      "paxos",
      "transaction-commit",
      undefined,
    ]);
    expect(run?.target.lab).toBe("transaction-commit");
  });

  it("that is stopped while it is being written saves nothing", async () => {
    expect((await converse(["```run\nrequest Oslo tea\ndeliver\nhe"], { ending: "broken" })).saved).toBeUndefined();
  });

  it("is not blamed if the simulator fails, and a question is sent without what cannot be described", async () => {
    const failing = (kind: string): Simulator =>
      new Simulator(
        (lab, request) => (request.kind === kind ? Promise.reject(new Error("Too slow.")) : director(lab, request)),
        async () => false,
      );
    expect((await converse([chosen, "No."], { simulator: failing("play") })).requests[1]).toMatch(
      /^That simulation is not available. Answer in words/,
    );
    const body = `Why?\n\n${askedFence(paxos, { lab: "paxos", scenario: "tea-or-coffee", step: 5 })}`;
    const [told, untold] = await Promise.all(
      [shared, failing("tell")].map((simulator) => converse(["No."], { simulator, body })),
    );
    expect(told?.requests[0]).toContain("<run>");
    expect(untold?.requests[0]).not.toContain("<run>");
    expect((await converse(["No."], { simulator: failing("describe") })).requests[0]).not.toContain("paxos");
  });

  const taggedDirector: Director = async (lab, request) => {
    const result = await director(lab, request);
    return request.kind === "describe" ? { ...result, text: `#private ${result.text}` } : result;
  };

  it.each([
    ["text", new Simulator(taggedDirector, async () => false)],
    ["source", new Simulator(director, async () => true)],
  ])("tells nothing of a simulation whose %s is marked as private", async (_, simulator) => {
    const replies = ["Simulation: transaction-commit", script("from normal"), "No."];
    const { requests, run } = await converse(replies, { simulator });
    expect([requests.join().includes("A client asks A"), run]).toEqual([false, undefined]);
    const body = `Why?\n\n${askedFence(paxos, { lab: "paxos", scenario: "tea-or-coffee", step: 5 })}`;
    await expect(converse(["No."], { simulator, body })).rejects.toThrow("marked as private");
  });

  it("stops describing a simulation once its source is tagged as private", async () => {
    let isTagged = false;
    const simulator = new Simulator(director, async () => isTagged);
    expect((await converse(["No."], { simulator })).requests[0]).toContain("<simulation>");
    isTagged = true;
    expect((await converse(["No."], { simulator })).requests[0]).not.toContain("<simulation>");
  });

  it("is not offered to a model that has no room for it", async () => {
    expect((await converse(["No."], { room: 8000 })).requests[0]).not.toContain("script");
  });

  it("cannot be forged by a listing in the reply", async () => {
    const { run, words } = await converse(["See (_run, step 1_).\n\n```lab\nlab: paxos\n```"]);
    expect([run, stepsCitedIn(readSavedReply(words))]).toEqual([undefined, []]);
  });
});

describe("a question about the run on screen", () => {
  const fence = askedFence(paxos, { lab: "paxos", scenario: "tea-or-coffee", step: 5 });
  const body = `Why here?\n\n${fence}`;

  it("sends its steps, and links only to those that it has", async () => {
    const { requests, saved = "" } = await converse(
      ["At {{step 2}} it asks, then waits {{steps 3-4, 5}} and ends {{step 6}}."],
      { body },
    );
    expect(requests[0]).toMatch(/^5\. .*\nNo property[^]*<question>\nWhy here\?\n</m);
    expect(saved).toBe(
      "At step 2 (_run, step 2_) it asks, then waits (_run, steps 3–4_) (_run, step 5_) and ends (step 6).",
    );
    expect(stepsCitedIn(readSavedReply(saved)).map(({ last }) => last)).toEqual([2, 4, 5]);
  });

  it.each([
    ["It waits {{step 3}}.", true],
    ["The simulation has no recovery, so it cannot show this.", false],
    ["It ends {{step 60}}.", false],
  ])("keeps it below the answer %j: %s", async (answer, isShown) => {
    const turns = turnsIn((await converse([answer], { body })).body);
    expect([shownFence(turnsIn(body), 0), turns[0].run]).toEqual([fence, fence]);
    expect(shownFence(turns, 0)).toBe(isShown ? fence : undefined);
  });

  it("can continue it, and a follow-up is then about the new run", async () => {
    const first = await converse([script("from step 5; crash Lima"), "Lima is gone {{step 6}}."], { body });
    expect(first.run?.target.turn?.from).toBe(5);
    const { requests } = await converse(["Yes."], { body: withFollowUp(first.body, "Really?") });
    expect(requests[0]).toMatch(/^6\. .*Lima crashes/m);
  });

  it("is recognised beside a paper by the names that the picture shows", () => {
    const cast = askedFence(paxos, {
      lab: "paxos",
      scenario: "tea-or-coffee",
      step: 1,
      casts: { paxos: { Oslo: "Ann" } },
    });
    const questions = ["Why does Rome's vote count?", "Is Ann right?", "Explain this run", "A quorum is what?"];
    expect(questions.map((question) => namesRun(question, paxos, cast))).toEqual([true, true, true, false]);
  });

  it("keeps each question's run apart from its words and its answer", () => {
    const answer = { model: "Oracle", text: "Because." };
    const thread = withAnswer(withQuestion(withAnswer(body, answer), "And here?", fence), answer);
    expect(turnsIn(thread)).toMatchObject(
      ["Why here?", "And here?"].map((question) => ({ question, run: fence, answer })),
    );
    expect(withoutAnswers(thread)).toBe("Why here?");
  });
});

it("a paper is offered its own simulations first, and then those that its text builds on", () => {
  const offered = (sources: Partial<OfferSources>, question = "Why?") =>
    offerSimulations({ ...onPaxos, ...sources }, question).map(
      ({ lab, isPlain, isDescribed }) => `${isPlain ? "plain " : ""}${lab}${isDescribed ? "!" : ""}`,
    );
  const uses = (...labs: readonly string[]) => labs.map((lab) => ({ lab, title: "A scene" }));
  expect(offered({})).toEqual(["plain paxos!", "plain transaction-commit"]);
  expect(offered({}, "And with two-phase commit?")).toEqual(["plain transaction-commit!", "plain paxos"]);
  expect(offered({ ideas: using("rdma", "quorum") })).toEqual(["plain register"]);
  expect(
    offered({
      scenes: uses("truetime", "truetime", "truetime", "spanner", "spanner", "raft", "drafted"),
      kindOf: (lab) => (lab === "truetime" ? "chart" : lab === "drafted" ? "user's" : "built-in"),
    }),
  ).toEqual(["spanner!", "drafted", "plain raft", "plain paxos", "plain transaction-commit"]);
});

it.each([
  ["Viewstamped Replication Revisited", "view-change", ["Viewstamped Replication", "view change"], ["view change"]],
  ["Viewstamped Replication Revisited", "view-change", ["Viewstamped Replication"], []],
  ["Paxos Made Live", "paxos", ["Paxos"], ["Paxos"]],
])("another protocol's simulation is not offered under the name of “%s” (%#)", (title, id, names, topics) => {
  const mentions = names.map((name) => ({ name }));
  const ideas = using(id).map((idea) => ({ ...idea, firstUse: mentions[0]!, mentions }));
  expect(offerSimulations({ ...nothing, title, ideas }, "Why?").map((offer) => offer.topics)).toEqual(topics);
});

it("a model is told that a library's simulation is only related to the paper", async () => {
  const [request] = (await converse(["No."])).requests;
  expect(request).toContain("This is a related protocol");
  expect(request).not.toContain("builds on");
});
