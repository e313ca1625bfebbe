// A paper's simulation on its way from a model's replies, through the sandbox and the check, to the commentary's file.
import { beforeAll, expect, it } from "vitest";
import { checkDraftedLab } from "#programs/proofs/check-draft";
import { readCommentaryReply, writeRemark } from "#reading/ask/commentary-reply";
import { type ConversationEvent, newConversation, update } from "#reading/ask/conversation";
import { repairsMax } from "#reading/ask/simulation-recipe";
import type { SimulationChange, SimulationProgress } from "#reading/ask/simulation-task";
import { type DraftedLabJob, type DraftedLabReport, unrunnable } from "#reading/model/drafted-lab-report";
import { PassageFinder } from "#reading/papers/quotations/passages";
import { withSimulation } from "#reading/remarks/commentary-simulation";
import { locateRemarks } from "#reading/remarks/locate-remarks";
import { parseRemarks } from "#reading/remarks/parse-remarks";
import { type PaperToSimulate, prepareSimulation } from "#programs/webview/session/ask/prepare-simulation";
import { simulationCost } from "#programs/webview/session/simulation-cost";
import { soundReview, tandemPdf, tandemReply, tandemTitle } from "#test/support/drafted-simulation";
import { sandboxedLabFrom } from "#test/support/own-lab";
import { textOf } from "#test/support/papers/read-pdf";
import { tandemCommentary } from "#test/support/papers/tandem-commentary";

const registry = {
  ids: ["tandem"],
  lab: () => ({ title: "Tandem", scenarios: [], partial: true, isUneditedDraft: true }) as const,
};
const parse = (text: string) =>
  parseRemarks(text, { id: "paper", title: "" }, { groups: [], registry, home: () => undefined });

let paper: PaperToSimulate;
let commentary: string;
beforeAll(async () => {
  const passages = new PassageFinder(await textOf(tandemPdf()));
  const setting = { passages, labels: { labelOf: String }, figures: [], steps: [] };
  const written = readCommentaryReply(tandemCommentary, true).remarks.map((each) => writeRemark(each, setting)!);
  commentary = `## Remarks\n\n${written.map(({ markdown }) => markdown).join("\n\n")}\n`;
  const remarks = locateRemarks(parse(commentary), passages);
  paper = { ...setting, title: tandemTitle, consentKey: "tandem", simulated: [], remarks };
});

const reports = new Map<string, DraftedLabReport>();

/** Does the work of the page's worker. A draft that comes back unchanged is not run again. */
async function check({ lab, source, scenes }: DraftedLabJob): Promise<DraftedLabReport> {
  const run = async (): Promise<DraftedLabReport> => {
    const loaded = await sandboxedLabFrom({ [`${lab}.lab.ts`]: source }, lab);
    const steps = checkDraftedLab(() => loaded, scenes);
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
  };
  const key = JSON.stringify([source, scenes]);
  const report = reports.get(key) ?? (await run().catch((error: unknown) => unrunnable(String(error))));
  reports.set(key, report);
  return report;
}

type Event = ConversationEvent<SimulationProgress, SimulationChange>;
const model = { id: "oracle", name: "Oracle", vendor: "", maxInputTokens: 100_000, takesPictures: false };

/** Runs the conversation until it rests. The last reply is repeated for as long as the model is asked. */
async function converse(replies: readonly string[], subject = paper) {
  let state = newConversation<SimulationProgress, SimulationChange>({ model: "", stage: "write", repairs: 0 });
  const requests: string[] = [];
  const saved: SimulationChange[] = [];
  const handle = async (event: Event): Promise<void> => {
    const [next, ...effects] = update(state, event);
    const { attempt } = (state = next);
    for (const effect of effects) {
      if (effect.kind === "prepare") {
        const prepared = await prepareSimulation(subject, effect.progress, check);
        await handle({ kind: "prepared", attempt, prepared, list: { models: [model], allowed: model.id } });
      } else if (effect.kind === "send") {
        const text = replies[requests.length] ?? replies.at(-1)!;
        requests.push(effect.request.messages.at(-1)!.text);
        await handle({ kind: "received", attempt, piece: { text, end: { model: model.name } } });
      } else if (effect.kind === "save") {
        saved.push(...effect.changes);
        await handle({ kind: "saved" });
      }
    }
  };
  await handle({ kind: "ask" });
  return { phase: state.phase, requests, saved, retry: () => handle({ kind: "ask" }) };
}

const withLine = (line: string): string => tandemReply.replace("const clients =", `${line}\nconst clients =`);

it.each([
  ["does not compile", withLine("const = 1;"), /line \d+|:\d+/],
  ["loops", withLine("while (true) {}"), /does not end/],
  ["allocates without end", withLine('for (const all = [""]; ; ) all.push("x".repeat(1e7) + all.length);'), /memory/],
  ["reaches for the page's globals", withLine("document.title = String(fetch);"), /document|fetch/],
  ["is cut off", tandemReply.slice(0, 3000), /cut off/],
])("a reply that %s goes back for repair, and ends in a message with nothing saved", async (_, reply, finding) => {
  const { phase, requests, saved } = await converse([reply]);
  expect(phase).toMatchObject({ kind: "failed", failure: { message: expect.stringContaining("so it is not shown") } });
  expect([requests.length, saved]).toEqual([1 + repairsMax, []]);
  expect(/<findings>[^]*<\/findings>/.exec(requests[1]!)?.[0]).toMatch(finding);
});

it("a draft that exhausts the sandbox only under a fault that it rules out is saved, with that undecided", async () => {
  const guard = `if (client.told !== "waiting") return;`;
  const reply = tandemReply.replace(guard, `if (client.told === "sold out") Array(1e8).fill(client);\n${guard}`);
  const { requests, saved } = await converse([reply, soundReview]);
  expect(requests).toHaveLength(2);
  expect(JSON.stringify(saved)).toContain("could not decide whether it holds if a message is duplicated");
});

it("another attempt after a failure starts afresh", async () => {
  const { requests, retry } = await converse(["Nothing."]);
  await retry();
  expect(requests[1 + repairsMax]).toBe(requests[0]);
});

it("the longest way to a simulation takes as many requests as the reader is told", async () => {
  const objection = "Problem: the paper has three nodes.";
  const replies = ["Nothing.", "Nothing.", tandemReply, objection, withLine("// Mended."), soundReview];
  const { requests, saved } = await converse(replies);
  expect([requests.length, saved.length, simulationCost]).toEqual([6, 1, expect.stringContaining("two to six")]);
});

it("a draft's runs keep their own titles, and say what was checked, injected and assumed", async () => {
  const { phase, requests, saved } = await converse([tandemReply, soundReview]);
  expect([phase.kind, requests.length, saved.length]).toEqual(["idle", 2, 1]);
  const { addition } = saved[0] as SimulationChange & { kind: "simulated" };
  const { remarks, problems } = parse(withSimulation(commentary, "tandem", addition, registry));
  expect(problems).toEqual([]);
  expect(remarks.map(({ scene }) => [scene.headline, scene.cue.kind])).toEqual([
    ["What happens in an ordinary sale?", "run"],
    ["Why wait for the backup?", "title"],
    ["Why not confirm the sale at once?", "run"],
    ["What stops a primary that is still alive?", "run"],
    ["Is a second quick?", "title"],
  ]);
  const { paragraphs, simulation } = remarks[2]!;
  const words = (html: string): string => html.replaceAll(/<.*?>/g, "");
  expect(simulation!.details.slice(0, 4).map(words)).toEqual([
    expect.stringMatching(/at most once” holds in all [\d,]+ states.*either of the 2 rules/),
    "Injected: crashes (at most 1); no lost messages, duplicated messages or link cuts.",
    expect.stringMatching(/^Assumed: Messages may be reordered\..*Only S1 may crash\./),
    "With other faults: the property fails if S1 or S2 restarts with its state lost. It still holds if a message is duplicated, if a message is lost or if S1 or S2 crashes.",
  ]);
  expect(paragraphs.map(words)).toEqual([
    expect.stringMatching(/^Because a crash can destroy/),
    expect.stringMatching(/^About this run\. Left out: the servers’ disks.*The checker found that the property fails/),
  ]);
  expect(simulation!.details.filter((html) => html.includes("retries, so"))).toHaveLength(1);
});

it("the news of a simulation leads to its normal case, wherever in the paper that is", async () => {
  const swapped = tandemReply.replaceAll(/^Remark ([13]):/gm, (_, number) => `Remark ${4 - Number(number)}:`);
  const { saved } = await converse([swapped, soundReview]);
  expect(saved).toMatchObject([{ arrival: { opening: 2 } }]);
});

it("“no protocol” is remembered for a paper, but not for one passage", async () => {
  const replies = ["No protocol: it is a benchmark."];
  const reason = "Oracle found no protocol to simulate: “it is a benchmark.”";
  expect((await converse(replies)).saved).toEqual([{ kind: "no protocol", reason }]);
  const { phase, saved } = await converse(replies, { ...paper, passage: paper.remarks[1]!.span });
  expect([phase, saved]).toMatchObject([{ failure: { message: reason } }, []]);
});
