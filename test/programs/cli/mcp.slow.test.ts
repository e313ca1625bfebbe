// Tests the MCP server through the official SDK client: every tool with valid, invalid and oversized arguments, then
// typical questions from a reading group.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { readLink } from "#programs/wire/link-text";

const root = join(import.meta.dirname, "../../..");
const args = [join(root, "dist/cli.js"), "mcp"];
const noPapers = { IDSRG_SHARED_PAPERS: join(root, "out/no-shared-papers") };
const client = new Client({ name: "test", version: "1" });

beforeAll(() => client.connect(new StdioClientTransport({ command: process.execPath, args, env: noPapers })));
afterAll(() => client.close());

type Arguments = Readonly<Record<string, unknown>>;

async function ask(name: string, given: Arguments): Promise<{ readonly wrong: boolean; readonly text: string }> {
  const { content, isError = false } = await client.callTool({ name, arguments: given });
  const [first] = content;
  return { wrong: isError, text: first?.type === "text" ? first.text : "" };
}

const twoPhase = join(root, "media/examples/simulations/two-phase-commit.lab.ts");

const history = JSON.stringify({
  initial: 0,
  operations: [
    { process: "A", object: "x", kind: "write", input: 1, invoked: 0, returned: 2 },
    { process: "B", object: "x", kind: "read", output: 0, invoked: 3, returned: 4 },
  ],
});

describe("MCP tools", () => {
  it("declare no JSON Schema draft, which VS Code before 1.106 would reject", async () => {
    const { tools } = await client.listTools();
    expect(tools.filter(({ inputSchema }) => "$schema" in inputSchema).map(({ name }) => name)).toEqual([]);
  });

  it("link to the editor that started the server", async () => {
    const other = new Client({ name: "test", version: "1" });
    const env = { IDSRG_URI_SCHEME: "vscodium" };
    await other.connect(new StdioClientTransport({ command: process.execPath, args, env }));
    const answer = await other.callTool({ name: "run_simulation", arguments: { simulation: "paxos" } });
    await other.close();
    expect(JSON.stringify(answer.content)).toContain("vscodium://idsrg.reading-group/run");
  });

  it("are the expected ones, described, and read-only unless they execute a file", async () => {
    const { tools } = await client.listTools();
    expect(tools.map(({ name }) => name)).toEqual([
      "find",
      "read",
      "describe_simulation",
      "run_simulation",
      "run_file",
      "run_study",
      "check_simulation",
      "check_file",
      "check_history",
      "check_schedule",
      "read_paper",
      "list_ideas",
      "start_remarks",
      "start_guide",
      "check_guide",
      "proofread_guide",
    ]);
    expect(tools.every(({ description }) => description)).toBe(true);
    const executing = tools.filter(({ annotations }) => !annotations?.readOnlyHint);
    expect(executing.map(({ name }) => name)).toEqual([
      "describe_simulation",
      "run_file",
      "check_file",
      "proofread_guide",
    ]);
    expect(tools.filter(({ annotations }) => annotations?.openWorldHint)).toEqual(executing);
  });

  it("find and read the guide to writing a simulation, whose example fits in one answer", async () => {
    const session = "write-your-own-simulation";
    expect((await ask("find", { words: "how do I write a simulation" })).text).toContain(`session ${session}`);
    expect((await ask("read", { session })).text).toContain("an-example: An example");
    const { text } = await ask("read", { session, part: "an-example" });
    expect(text).toContain("export default protocol");
    expect(text).not.toContain("The rest is omitted");
  });

  it.each([
    ["find", { words: "" }, /words/],
    ["find", { words: "x".repeat(201) }, /words: Too big/],
    ["read", { session: "s99" }, /no session "s99"; there are .*summer-2021\/s1/],
    ["read", { session: "s2", part: "nowhere" }, /no part "nowhere"; it has/],
    ["describe_simulation", { simulation: "paxus" }, /no simulation "paxus"/],
    ["run_simulation", { simulation: 7 }, /simulation: Invalid input/],
    ["run_simulation", { simulation: "paxos", settings: { priests: 99 } }, /from 2 to 7/],
    ["run_simulation", { simulation: "paxos", rulesOff: ["B9"] }, /no rule "B9"/],
    ["run_simulation", { simulation: "paxos", steps: 1e9 }, /steps: Too big/],
    ["run_simulation", { simulation: "paxos", changes: [{ afterStep: 1, action: "Dance" }] }, /Possible: /],
    ["check_simulation", { simulation: "paxos", rule: "B9" }, /it has B1, B2, B3/],
    ["check_simulation", { simulation: "paxos", liveness: true }, /Unrecognized key: "liveness"/],
    ["check_simulation", { simulation: "paxos", settings: { priest: 3 } }, /no parameter "priest"/],
    ["check_simulation", { simulation: "paxos", eachRule: true, rule: "B3" }, /^eachRule uses/],
    ["check_simulation", { simulation: "durability" }, /Use the tool run_study\.$/],
    ["run_study", { simulation: "paxos" }, /Use the tool run_simulation/],
    ["run_simulation", { simulation: "paxus" }, /The tool describe_simulation lists them all\.$/],
    ["check_file", { file: twoPhase, rule: "nosuch" }, /no rule "nosuch"; it has/],
    ["check_file", { file: "notes.ts" }, /ends with \.lab\.ts/],
    ["check_file", { file: "/nowhere/mine.lab.ts" }, /mine\.lab\.ts/],
    ["check_history", { history: "nonsense" }, /Unknown format/],
    ["check_history", { history: " ".repeat(1_000_001) }, /history: Too big/],
    ["check_history", { history, model: "strict" }, /no model "strict"/],
  ] as const)("%s rejects invalid arguments with a helpful message (%#)", async (name, given, says) => {
    const { wrong, text } = await ask(name, given);
    expect(wrong).toBe(true);
    expect(text).toMatch(says);
    expect(text.length).toBeLessThan(8100);
  });

  it("end a run's report with a link that opens the same run", async () => {
    const changes = [{ afterStep: 4, action: "Crash A" }];
    const { text } = await ask("run_simulation", { simulation: "paxos", scenario: "one-president", changes });
    const [, path = "", query = ""] = /vscode:\/\/idsrg\.reading-group(\/run)\?(\S+)$/.exec(text) ?? [];
    expect(await readLink(path, query)).toMatchObject({
      kind: "run",
      run: {
        lab: "paxos",
        scenario: "one-president",
        defaults: 2,
        steps: expect.arrayContaining([4, { action: { type: "crash", node: "A" } }]),
        turn: { from: 4, moves: [[4, 5]] },
      },
    });
  });

  it("show nothing of a simulation whose source is tagged as private", async () => {
    const folder = mkdtempSync(join(tmpdir(), "private-lab-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, "mine.lab.ts");
    writeFileSync(file, `// #private\n${readFileSync(twoPhase, "utf8")}`);
    expect(await ask("check_file", { file })).toEqual({
      wrong: true,
      text: expect.stringMatching(/tagged as private/),
    });
  });

  it("check a user's simulation file", async () => {
    const exercise = join(root, "media/examples/simulations/paxos-b3.lab.ts");
    expect((await ask("check_file", { file: exercise })).text).toMatch(
      /violated in 3 steps: no-errors\n[^]*paxos-b3\.lab\.ts:24/,
    );
  });

  it("run, describe and check a user's file with a rule off or for liveness", async () => {
    const [described, run, withoutRule, liveness] = await Promise.all([
      ask("describe_simulation", { simulation: twoPhase }),
      ask("run_file", { file: twoPhase, changes: [{ afterStep: 2, action: "Crash C" }] }),
      ask("check_file", { file: twoPhase, rule: "promise" }),
      ask("check_file", { file: twoPhase, progress: true }),
    ]);
    expect(described.text).toMatch(/Rules \(rule, rulesOff\)[^]*promise/);
    expect(run.text).toMatch(/ 3 .*C crashes/);
    expect(withoutRule.text).toMatch(/violated in \d+ steps: agreement/);
    expect(liveness.text).toContain("Not always reached");
  });

  it("cut only the link that is named", async () => {
    const changes = [{ afterStep: 2, action: "Cut S1 S3" }];
    const given = { simulation: "raft", settings: { servers: 3, cuts: 2 }, changes, steps: 6 };
    const [, query = ""] = /\/run\?(\S+)$/.exec((await ask("run_simulation", given)).text) ?? [];
    expect(JSON.stringify(await readLink("/run", query)).match(/"link":[^\]]*/g)).toEqual(['"link":["S1","S3"']);
  });

  it("reject unknown arguments", async () => {
    const { tools } = await client.listTools();
    expect(tools.filter(({ inputSchema }) => inputSchema["additionalProperties"] !== false)).toEqual([]);
  });

  it("keep working after a call is cancelled", async () => {
    const stop = new AbortController();
    const asked = client.callTool(
      { name: "check_simulation", arguments: { simulation: "epaxos" } },
      { signal: stop.signal },
    );
    stop.abort();
    await expect(asked).rejects.toThrow();
    expect((await ask("describe_simulation", { simulation: "paxos" })).text).toContain("b3-bites");
  });
});

/** Each question comes with the tool call that an assistant would make and the facts that the answer must contain. */
const questions: readonly (readonly [question: string, tool: string, given: Arguments, facts: readonly RegExp[]])[] = [
  [
    "What is “Adopt the latest earlier vote” of Paxos for?",
    "check_simulation",
    { simulation: "paxos", rule: "B3" },
    [/violated in 8 steps/, /Two different values were chosen/, /§2\.1/],
  ],
  [
    "Can two decrees be chosen with all rules on?",
    "check_simulation",
    { simulation: "paxos", settings: { crashes: 0 } },
    [/36,793 states \(all of them/, /Injected: +no faults/, /every invariant holds in every state/],
  ],
  [
    "What happens if the president leaves while the answers arrive?",
    "run_simulation",
    { simulation: "paxos", scenario: "one-president", changes: [{ afterStep: 4, action: "Crash A" }] },
    [/A crashes/, /takes over/, /records α/],
  ],
  [
    "What happens in Raft if the leader crashes?",
    "run_simulation",
    { simulation: "raft", changes: [{ afterStep: 8, action: "Crash S1" }] },
    [/S1 crashes/, /leads term 2/],
  ],
  [
    "Does Paxos Commit keep agreement?",
    "check_simulation",
    { simulation: "transaction-commit", settings: { protocol: "paxos", ballotMax: 0 } },
    [/protocol=paxos/, /ballotMax=0/, /every invariant holds/],
  ],
  [
    "Can two-phase commit block?",
    "check_simulation",
    { simulation: "transaction-commit", progress: true },
    [/Runs are fair/, /Not always reached/, /Open this run: /],
  ],
  [
    "How does durability change over the years?",
    "run_study",
    { simulation: "durability", over: "years=1,50", seeds: 2 },
    [/^ +1 year.* \d/m, /^ +50 years.* \d/m],
  ],
  ["Why commit wait?", "find", { words: "why does Spanner wait before commit" }, [/^session \S+, part \S*wait\S*: /m]],
  ["Zab or Raft?", "find", { words: "difference between Zab and Raft" }, [/^session \S*(zab|raft), part /m]],
  ["What is Pre-Vote?", "find", { words: "pre-vote" }, [/^.*\n?.*pre-?vote/i]],
  ["Where do our guides speak of hedging?", "find", { words: "hedging" }, [/grpc-hedging/, /summer-2021\/s6/]],
  [
    "Which rules does Lamport's mutual exclusion need?",
    "describe_simulation",
    { simulation: "clocks" },
    [/tie-break/, /IR1/],
  ],
  [
    "Does HTTP status 200 mean that a gRPC call worked?",
    "read",
    { session: "s6", part: "section-the-verdict-comes-last" },
    [/HTTP status 200/, /gRPC Authors/],
  ],
  [
    "What became of a section that an earlier release had?",
    "read",
    { session: "gfs", part: "section-a-primary-fails" },
    [/A silent primary may still be working/],
  ],
  ["Which points does the session on Paxos discuss?", "read", { session: "s2" }, [/s2\.paxos\.1/, /Leslie Lamport/]],
  [
    "Our store returned an old value after a write. Is that linearizable?",
    "check_history",
    { history },
    [/violated: linearizable/, /Stale read: .* found 0/],
  ],
  ["And is it still causal?", "check_history", { history, model: "causal" }, [/holds: causal/]],
];

it.each(questions)("%s", async (_, tool, given, facts) => {
  const { wrong, text } = await ask(tool, given);
  expect(wrong).toBe(false);
  for (const fact of facts) expect(text).toMatch(fact);
});
