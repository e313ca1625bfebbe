// A drafted simulation on its way from the request to the outcome, through the real check. Each fault is planted in a
// reply that otherwise passes.
import { beforeAll, describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { checkDraftedLab } from "#programs/proofs/check-draft";
import type { SimulationOutcome, SimulationSubject } from "#reading/ask/simulation-draft";
import { nextDraftingStep, noDrafting } from "#reading/ask/simulation-recipe";
import { lengthOfRequest, type Received } from "#reading/ask/task";
import { readLinks } from "#reading/markdown/inline-model";
import type { DraftedLabJob, DraftedLabReport } from "#reading/model/drafted-lab-report";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import { soundReview, tandemPdf, tandemReply, tandemSource, tandemTitle } from "#test/support/drafted-simulation";
import { labFrom, sandboxedLabFrom } from "#test/support/own-lab";
import { textOf } from "#test/support/papers/read-pdf";

let subject: SimulationSubject;
beforeAll(async () => {
  const passages = new PassageFinder(await textOf(tandemPdf()));
  const steps = [
    { number: "2", title: "Normal operation" },
    { number: "3", title: "Failover" },
  ];
  subject = {
    title: tandemTitle,
    lab: "own",
    passages,
    labels: { labelOf: String },
    figures: [],
    steps,
    simulated: [],
  };
});

const limits = { room: 400_000, takesPictures: false };
const reports = new Map<string, DraftedLabReport>();

function check(job: DraftedLabJob): DraftedLabReport {
  const key = JSON.stringify(job);
  const report = reports.get(key) ?? runToEnd(checkDraftedLab(() => labFrom({ "own.lab.ts": job.source }), job.scenes));
  reports.set(key, report);
  return report;
}

interface Conversation {
  /** The stage of each request, including one that has no reply yet. */
  readonly stages: readonly string[];
  /** The last message of the last request. */
  readonly message: string;
  readonly outcome?: SimulationOutcome;
}

function converse(...replies: readonly (string | Omit<Received, "model">)[]): Conversation {
  const stages: string[] = [];
  let message = "";
  for (let drafting = noDrafting; ;) {
    const step = nextDraftingStep(subject, drafting);
    if (step.kind === "done") return { stages, message, outcome: step.outcome };
    if (step.kind === "check") {
      drafting = step.read(check(step.job));
      continue;
    }
    message = step.request(limits)?.messages.at(-1)?.text ?? "";
    const reply = replies[stages.push(step.stage) - 1];
    if (reply === undefined) return { stages, message };
    drafting = step.read({ model: "M", ...(typeof reply === "string" ? { text: reply, ending: "whole" } : reply) });
  }
}

function simulationOf({ outcome, message }: Conversation) {
  if (outcome?.kind !== "simulated") throw new Error(`No simulation: ${JSON.stringify(outcome) ?? message}`);
  return outcome.simulation;
}

type Edit = readonly [from: string, to: string];

const edited = (text: string, ...edits: readonly Edit[]): string =>
  edits.reduce((before, [from, to]) => {
    if (!before.includes(from)) throw new Error(`The text lacks “${from}”.`);
    return before.replace(from, () => to);
  }, text);

const codeReply = (...edits: readonly Edit[]): string =>
  `\`\`\`ts\n${edited(tandemSource, ...edits)}\`\`\`\nEnd of reply`;

const invariant = `history: (events) => events.filter((event) => event.type === "answer" && event.output === "booked").length <= 1`;
const refusal = `here.rules.refuseOld && server.role === "primary"`;
const drawing = "const { board, cell, column, phone, row, server, space } = draw;";
const unsafe: Edit = [refusal, `here.rules.refuseOld && server.owner === "Bob" && buyer === "Ann"`];
const throwsIf = (condition: string): Edit => [drawing, `${drawing} if (${condition}) throw new Error("no slot");`];

describe("a sound draft", () => {
  it("is reviewed once, and says what was checked", () => {
    const conversation = converse(tandemReply, soundReview);
    expect(conversation.stages).toEqual(["write", "review"]);
    expect(conversation.message).toContain(
      "The rule waitForBackup strikes: only after the backup has acknowledged the copy\n",
    );
    expect(conversation.message).toContain("protocol<Tandem>");
    expect(conversation.message).not.toContain("<cosmetic>");
    expect(simulationOf(conversation)).toMatchObject({
      source: tandemSource,
      scope: "two buyers, one seat and one failover",
      omissions: "retries, and recruiting a new backup",
      checked: { promise: "The seat is sold at most once", rules: { length: 2 } },
      questions: [],
    });
  });

  it("gets remarks with a run, a switch, evidence and the departures that each admits", () => {
    const { remarks } = simulationOf(converse(tandemReply, soundReview));
    expect(remarks.map(({ heading, rule, blocks }) => [heading, rule, blocks.caveats.length])).toEqual([
      ["§2 Normal operation", undefined, 0],
      ["§2 Normal operation", "waitForBackup", 2],
      ["§3 Failover", "refuseOld", 2],
    ]);
    expect(
      readLinks(remarks[2]?.markdown ?? "")
        .map(({ href }) => href)
        .join(" "),
    ).toBe("lab:own/slow#told rule:own/refuseOld evidence:1 step:promoted step:resold step:refused step:told");
  });

  it("has a false claim about safety refuted, to its model and to the reader", () => {
    const reply = edited(
      tandemReply,
      [`channels: "any"`, `channels: "fifo"`],
      [
        "simplifications: [",
        `simplifications: ["Differs from the paper: messages arrive in order. Safety depends on it (reordering).",`,
      ],
    );
    const conversation = converse(reply, soundReview);
    expect(conversation.message).toMatch(
      /<cosmetic>\n- Simplification 1 is wrong about safety.*holds if messages are reordered/,
    );
    expect(conversation.message).toMatch(/state lost, the invariant fails\.\n1\. /);
    expect(simulationOf(conversation).departures[0]?.text).toMatch(
      /in order\. The checker found that the property still holds if messages are reordered, although the model/,
    );
  });

  it("is not failed by code that throws only under a fault that it rules out", () => {
    const reply = edited(tandemReply, [
      `if (client.told !== "waiting") return;`,
      `if (client.told === "sold out") throw new Error("twice");\nif (client.told !== "waiting") return;`,
    ]);
    const { variations } = simulationOf(converse(reply, soundReview)).checked;
    expect(variations[0]).toMatchObject({ variation: "duplicates", verdict: "undecided" });
  });

  it("admits a difference from the paper in its first remark, if no other does", () => {
    const { remarks } = simulationOf(converse(edited(tandemReply, ["Departures: 2, 3\n", ""]), soundReview));
    expect(remarks[0]?.markdown).toContain("**Differs from the paper:** no heartbeats are sent");
  });

  it("links the evidence in a step, and keeps the braced words that the step needs", () => {
    const reply = edited(
      tandemReply,
      ["and acknowledges it.", "and acknowledges it {{the backup has acknowledged the copy}}."],
      ["(step:told).", "(step:told), with {{a short receipt}}."],
    );
    const { steps = "" } = simulationOf(converse(reply, soundReview)).remarks[0]?.blocks ?? {};
    expect(steps).toContain('acknowledges it. [](evidence:1 "the backup has acknowledged the copy")\n');
    expect(steps).toContain("with a short receipt.");
  });

  it("keeps a model's links, pictures and private marks inert", () => {
    const hostile = `![x](https://a.example/x.png) [y](command:z) <img src=x> #private "q" %%`;
    const reply = edited(
      tandemReply,
      ["Why not confirm the sale at once?", `Why? ${hostile}`],
      ["Cause: S1 confirmed", `Cause: ${hostile} S1 confirmed`],
      ["Because a crash can", `${hostile} Because a crash can`],
      ["1. S1 [records Ann's sale]", `1. ${hostile} S1![records Ann's sale]`],
      ["Left out: clients' retries", "Left out: [y](command:z) #private retries"],
    );
    const markdown = simulationOf(converse(reply, soundReview)).remarks[1]?.markdown ?? "";
    const links = readLinks(markdown).map(({ kind, href }) => `${kind} ${href.split(":")[0]}`);
    expect([...new Set(links)]).toEqual(["link lab", "link rule", "link step"]);
    expect(hasPrivateMarks(markdown)).toBe(false);
  });

  it.each([
    [
      "reasoning with an attempt",
      `<think>\n\`\`\`ts\nimport { x } from "./lab-kit";\n\`\`\`\nNo protocol: hmm\n</think>\n${tandemReply}`,
    ],
    ["a fence around everything", `Here it is:\n\n\`\`\`\`markdown\n${tandemReply}\n\`\`\`\`\nI hope that helps.`],
    ["no fences", tandemReply.replaceAll(/^```.*\n/gm, "")],
    [
      "bold labels and no last line",
      tandemReply.replaceAll(/^([A-Z][a-z ]+\d?):/gm, "**$1:**").replace("End of reply", ""),
    ],
    ["no numbers, and Windows line endings", tandemReply.replaceAll(/^Remark \d/gm, "Remark").replaceAll("\n", "\r\n")],
  ])("is read from a reply with %s", (_, reply) => {
    expect(converse(reply, soundReview).outcome).toEqual(converse(tandemReply, soundReview).outcome);
  });

  it("shows the review each picture that the reader is left with, and its caption", () => {
    const { message } = converse(tandemReply);
    expect(message).toMatch(
      /it rests, after step \d+, shows only: .*Booking….*\nStill waiting, with a spinner: Ann\nIts caption: S/,
    );
    expect(message).toMatch(
      /last picture, after step \d+, shows only: .*It's yours.*It's yours.*\nIts caption: S1 confirmed Ann's/,
    );
  });

  it("is not failed by a label that does not fit, which the review is told of", () => {
    const reply = edited(tandemReply, ['"seat free"', `"${"a very long label ".repeat(9)}"`]);
    const conversation = converse(reply, soundReview);
    expect([conversation.stages, conversation.outcome?.kind]).toEqual([["write", "review"], "simulated"]);
    expect(conversation.message).toMatch(/<cosmetic>\n.*a very long/);
  });
});

it.each<[string, RegExp, ...Edit[]]>([
  ["does not compile", /does not run: .*own\.lab\.ts:\d+/, ["const clients =", "const clients = ="]],
  ["is unsafe", /With every rule on, “once” fails in this run: \(1\) .* Result: Ann and Bob/, unsafe],
  [
    "has a handler that throws",
    /a handler throws in this run: .*no ack/,
    [
      "Refuse: (server, { buyer }, _, here) => {",
      `Refuse: (server, { buyer }, _, here) => { throw new Error("no ack");`,
    ],
  ],
  [
    "has an invariant that reads the rules",
    /only what clients see/,
    [invariant, "holds: (_, { rules }) => rules.waitForBackup && rules.refuseOld"],
  ],
  [
    "passes the rules to its invariant in a variable",
    /“isBroken” changes while the simulation runs.*ts:21/,
    ["const clients =", "let isBroken = false;\nconst clients ="],
    [
      "onStart: (_, here) => {",
      "onStart: (_, here) => { isBroken = !here.rules.waitForBackup || !here.rules.refuseOld;",
    ],
    [invariant, "history: () => !isBroken"],
  ],
  [
    "changes its behaviour once it has been drawn",
    /behaves differently each time/,
    ["const clients =", "Reflect.isDrawn = false;\nconst clients ="],
    [drawing, `${drawing} Reflect.isDrawn = true;`],
    [`here.setTimer("silence", 2000)`, `here.setTimer("silence", Reflect.isDrawn ? 2001 : 2000)`],
  ],
  [
    "becomes unsafe off its scripts once it has been drawn",
    /fails with every rule on, although the search found/,
    ["const clients =", "Reflect.isDrawn = false;\nconst clients ="],
    [drawing, `${drawing} Reflect.isDrawn = true;`],
    [`here.respond(result);`, `here.respond(Reflect.isDrawn && result === "sold out" ? "booked" : result);`],
  ],
  ["ends its search early", /search did not finish/, ["    failover: {\n      title", `    "*": {\n      title`]],
  [
    "claims crashes that no node can have",
    /allows crashes, but no node/,
    [`crashable: ["S1"]`, "crashable: []"],
    [`cue.crash("S1"), `, ""],
  ],
  [
    "has a vacuous invariant",
    /holds in every state without the rule “waitForBackup”/,
    [invariant, "history: () => true"],
  ],
  [
    "puts a vacuous invariant first",
    /Every rule must protect the first invariant, “first”/,
    ["invariants: {", `invariants: { first: { title: "All is well", history: () => true },`],
  ],
  [
    "has a rule that changes nothing",
    /holds in every state without the rule “refuseOld”/,
    [refusal, `server.role === "primary"`],
  ],
  ["never reaches its goal", /No run reaches the goal/, [`down.includes("S1")`, `down.includes("S2")`]],
  [
    "has no bound on its requests",
    /too large to finish/,
    [`role === "client" && told === "nothing"`, `role === "client" && told !== "waiting"`],
  ],
  [
    "crashes a node that the search does not",
    /scenarios allow crashes, but the search does not/,
    ["  smallest: { crashes: 1 },\n", ""],
  ],
  [
    "offers a fault that was not searched",
    /offers a drop/,
    ["  scenarios: {", `  play: { faults: ["drop"] },\n  scenarios: {`],
  ],
  [
    "has a script that does not fit",
    /Cue 3 of the script of “sale” .* In flight, oldest first: Copy from S1 to S2/,
    [`cue.deliver("Copy", "S1", "S2"), cue.deliver("Ack"`, `cue.deliver("Ack"`],
  ],
  [
    "cannot draw a state off its scripts",
    /With every rule on, the code throws: picture: no slot/,
    throwsIf(`stateOf("S1").owner === "Bob"`),
  ],
  [
    "cannot draw a state without a rule",
    /Without the rule “waitForBackup”, the code throws: picture: no slot/,
    throwsIf(`stateOf("Ann").told === "booked" && stateOf("S2").owner === null`),
  ],
  [
    "invents a rule's phrase",
    /the phrase “the backup rejects every copy from” is not in the paper/,
    [`"the backup refuses every copy from"`, `"the backup rejects every copy from"`],
  ],
  [
    "invents a rule's clause",
    /the clause “only once the backup”/,
    [`clause: "only after the backup"`, `clause: "only once the backup"`],
  ],
  [
    "invents a restatement",
    /the restatement “waits for the copy”/,
    [`clause: "only after the backup"`, `restated: "waits for the copy"`],
  ],
  [
    "marks a rule on another sentence",
    /Remark 3: The switch of “refuseOld” .* marks “Failover takes under/,
    [`"the backup refuses every copy from"`, `"takes under a second on our"`],
  ],
  [
    "computes a rule's mark",
    /as literals inside protocol/,
    [`{ phrase: "the backup refuses every copy from" }`, "mark"],
    ["const clients =", `const mark = { phrase: "the backup refuses every copy from" };\nconst clients =`],
  ],
  [
    "invents a passage",
    /Remark 3: “is rejected steps down” is not in the paper/,
    ["… is refused steps down", "… is rejected steps down"],
  ],
  [
    "has two remarks on one passage",
    /Remark 2: .* overlaps that of remark 1/,
    ["… sends a copy to the backup", "… has acknowledged the copy"],
  ],
  [
    "invents evidence",
    /Remark 1: The evidence “If the leases stop/,
    ["{{If the primary's heartbeats stop", "{{If the leases stop"],
  ],
  [
    "invents a quotation",
    /Remark 3: .*“a read lease on the seat”/,
    ["The backup does.", "The paper calls it “a read lease on the seat”."],
  ],
  ["invents a number", /Remark 3: “30 seconds” was not found/, ["The backup does.", "The paper waits for 30 seconds."]],
  ["invents a section", /Remark 3: §9\.4 was not found/, ["The backup does.", "The backup does (§9.4)."]],
  [
    "invents a crash",
    /Remark 3: .* nothing crashes in its run/,
    ["Cause: S2 acknowledged", "Cause: S1 crashed, and S2 acknowledged"],
  ],
  [
    "has a switch that breaks nothing",
    /Remark 2: Its scenario goes no worse without/,
    ["Scenario: crash", "Scenario: sale"],
  ],
  ["has a rule without a switch", /“refuseOld” needs a switch/, ["Rule: refuseOld\n", ""]],
  ["has a switch without its outcomes", /Remark 3: Its rule needs the lines/, ["With it: Ann gets an error\n", ""]],
  [
    "shows no harm",
    /so it shows no harm/,
    [
      'return board(column([people, space(), row([machine("S1"), space(), machine("S2")])]), { description });',
      `return board(row([server("S1")]), { description, omits: ["Ann", "Bob", "S2"] });`,
    ],
  ],
  [
    "names a moment that does not occur",
    /Remark 3: This scene has no step “denied”/,
    ["(step:refused)", "(step:denied)"],
  ],
  ["does not label a departure", /Simplification 2 must start with/, ["Differs from the paper: no", "No"]],
])("refuses a draft that %s", (_, finding, ...edits) => {
  const { stages, message } = converse(edited(tandemReply, ...edits));
  expect(stages).toEqual(["write", "repair"]);
  expect(/<findings>[^]*<\/findings>/.exec(message)?.[0]).toMatch(finding);
});

it("reports a draft that exhausts the sandbox, and nothing else about it", async () => {
  const source = edited(tandemSource, [
    "Announce: (client, _, from) => (",
    "Announce: (client, _, from) => (Array(1e8).fill(from), ",
  ]);
  const lab = await sandboxedLabFrom({ "own.lab.ts": source });
  expect(runToEnd(checkDraftedLab(() => lab, []))).toEqual({
    findings: [{ message: expect.stringMatching(/^The simulation does not run: .*memory/) }],
    facts: undefined,
  });
});

describe("the conversation", () => {
  const broken = edited(tandemReply, unsafe);

  it("ends at once if the paper has no protocol", () => {
    expect(converse("**No protocol:** It is a benchmark.").outcome).toEqual({
      kind: "no protocol",
      reason: "It is a benchmark.",
    });
  });

  it("takes a repair that sends only the code, or only one remark", () => {
    const [, third = ""] = /(Remark 3:[^]*)/.exec(tandemReply) ?? [];
    const conversation = converse(edited(broken, ["(step:refused)", "(step:denied)"]), codeReply(), third, soundReview);
    expect(conversation.stages).toEqual(["write", "repair", "repair", "review"]);
    expect(conversation.outcome).toEqual(converse(tandemReply, soundReview).outcome);
  });

  it.each([
    [broken, "still failed its checks after 3 repairs"],
    ["I would be glad to help.", "was not in a form that could be read"],
    [tandemReply.slice(0, 3000), "was cut off"],
  ])("gives up after three repairs (%#)", (reply, reason) => {
    expect(converse(reply, reply, reply, reply, reply)).toMatchObject({
      stages: ["write", "repair", "repair", "repair"],
      outcome: { kind: "failed", message: expect.stringContaining(reason) },
    });
  });

  it.each(["whole", "cutOff"] as const)("keeps what arrived of a reply that was cut off, and ended as %s", (ending) => {
    const cut = { text: tandemReply.slice(0, tandemReply.indexOf("2. S2 [sells") + 9), ending };
    expect(converse(cut).message).toContain("cut off");
    const rest = tandemReply.slice(tandemReply.indexOf("Remark 3"));
    expect(converse(cut, rest, soundReview).outcome).toEqual(converse(tandemReply, soundReview).outcome);
  });

  it("takes the review's mends once they have passed the check", () => {
    const mend = `Problem: the title is wrong.\n${codeReply([`title: "Tandem"`, `title: "Tandem failover"`])}`;
    expect(simulationOf(converse(tandemReply, mend)).title).toBe("Tandem failover");
  });

  it("never falls back on a draft to which the review has objected", () => {
    const mend = `Problem: the paper's order differs.\n${codeReply(unsafe)}`;
    expect(converse(tandemReply, mend).message).toMatch(/<objections>\n- the paper's order differs/);
    const failed = { kind: "failed", message: expect.stringContaining("differed from the paper") };
    expect(converse(tandemReply, mend, broken, broken, broken).outcome).toMatchObject(failed);
    expect(converse(tandemReply, "Problem: it is wrong.", "Sorry.", tandemReply, "Sorry.").outcome).toMatchObject(
      failed,
    );
  });

  it("reviews a repair that might have undone the review", () => {
    const mend = `Problem: the paper's order differs.\n${codeReply(unsafe)}`;
    expect(converse(tandemReply, mend, codeReply()).stages).toEqual(["write", "review", "repair", "review"]);
  });

  it("keeps a sound draft if only the review's cosmetic changes fail", () => {
    expect(simulationOf(converse(tandemReply, `No problems.\n${codeReply(unsafe)}`)).source).toBe(tandemSource);
  });

  it("does not take an unreadable review for approval", () => {
    expect(converse(tandemReply, "Let me think about").stages).toEqual(["write", "review", "review"]);
  });

  it("puts a failure of the paper's own protocol as a question, with its run", () => {
    const added: Edit = [
      `"the backup refuses every copy from" }`,
      `"the backup refuses every copy from", fit: "opposite" }`,
    ];
    const { questions, remarks } = simulationOf(converse(edited(tandemReply, added), soundReview));
    expect(questions).toEqual([
      {
        rule: "refuseOld",
        question: expect.stringMatching(/\?$/),
        run: expect.arrayContaining(["S2 stores the copy of Ann's sale."]),
      },
    ]);
    expect(remarks[2]?.blocks.caveats.at(-1)).toMatch(/^\*\*An open question:\*\* .*adds a rule/);
  });
});

describe("the first request", () => {
  function request(changes: Partial<SimulationSubject>, room = limits.room) {
    const step = nextDraftingStep({ ...subject, ...changes }, noDrafting);
    return step.kind === "ask" ? step.request({ ...limits, room }) : undefined;
  }

  it("has at most 35,000 characters beside the paper, and is not sent without enough of the paper", () => {
    const length = lengthOfRequest(request({}) ?? { messages: [] });
    expect(length - subject.passages.paper.text.length).toBeLessThan(35_000);
    expect(request({})?.messages[0]?.text).toContain("Failover takes under a second");
    expect(request({}, length - 2000)).toBeUndefined();
  });

  it("states the checker's real limit, and gives an example whose messages may be reordered", () => {
    expect(request({})?.messages[0]?.text).toMatch(/under 3,000,000 states[^]*<example-reply>[^]*channels: "any"/);
  });

  it("names the reader's passage and the earlier simulations, if there are any", () => {
    const start = subject.passages.paper.text.indexOf("A theatre");
    const tags = /<already-simulated>\nTandem: one failover\n[^]*<passage>\nA theatre\n/;
    expect(
      request({ passage: { start, end: start + 9 }, simulated: ["Tandem: one failover"] })?.messages[0]?.text,
    ).toMatch(tags);
    expect(request({})?.messages[0]?.text).not.toMatch(/<passage>|<already-simulated>/);
  });
});
