// The scope of a check and how its verdict reports that scope, for built-in simulations and users' files.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { type CheckQuery, runCheck } from "#programs/cli/checks/run-check";
import { searchSafety, ablationRequest } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { searchLabLiveness } from "#simulator/lab-kit/checks/liveness";
import { counterexampleForSeed } from "#simulator/lab-kit/checks/sharded-random-search";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { surveyLab } from "#simulator/lab-kit/checks/survey/survey";
import { findLab, labs } from "#simulations/index";
import { setupToCheck } from "#programs/webview/player/search/searches";
import { openTarget } from "#programs/webview/player/state/opening";
import { splitVote } from "#test/simulations/oracles/split-vote";
import { labFrom } from "#test/support/own-lab";

const bounds = { ...defaultSearchBounds, bytesMax: 2 ** 25 };
const defaults = { parameters: {}, off: [], rules: false, progress: false, bounds };

async function check(lab: Lab, query: Partial<CheckQuery> = {}) {
  const lines: string[] = [];
  const report = await runCheck(
    { lab, ...defaults, ...query },
    {
      safety: async (request) => [runToEnd(searchSafety(lab, request), () => {}), 0],
      liveness: async (request) => [
        runToEnd(searchLabLiveness(lab, { ...request, prematureStates: 2000 }), () => {}),
        0,
      ],
      plain: async (limits) => runToEnd(plainCheck(lab, limits, () => 0)),
      print: (line) => lines.push(line),
    },
  );
  return { ...report, out: lines.join("\n") };
}

const builtIn = (id: string): Lab => findLab(id) as Lab;

/** A sends Hi to B, which counts it. `members` adds to the definition or overrides it. */
const greeting = (members: string): Lab =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({
  title: "Greeting", nodes: ["A", "B"], init: () => ({ n: 0 }), invariants: { natural: { title: "Natural", holds: ([a]) => a.n >= 0 } },
  onStart: (s, here) => { if (here.self === "A") here.send("B", { type: "Hi" }); },
  onMessage: { Hi: () => ({ n: 1 }) },
  ${members}
});`,
  });

describe("a plain check", () => {
  /** B counts twice with the setting `eager`. */
  const eager = `settings: { eager: { title: "Eager", initial: false } },
    onMessage: { Hi: (s, _, __, here) => ({ n: here.settings.eager ? 2 : 1 }) },
    invariants: { once: { title: "B counts once", holds: ([, b]) => b.n < 2 } },`;
  const scenario = (members = "") =>
    `scenarios: { a: { title: "A" }, b: { title: "B", settings: { eager: true }, ${members} } },`;
  const goal = 'eventually: { g: { title: "B counts", holds: (up) => up.some((s) => s.n === 1) } },';

  it("searches each rule's settings, unless settings are given", async () => {
    const lab = greeting(
      `${eager} rules: { r: { title: "R", statement: "R.", protects: "once", settings: { eager: true } } }`,
    );
    expect(await check(lab)).toMatchObject({
      code: 1,
      json: {
        setup: { parameters: { eager: false } },
        violations: [{ property: "once", length: 1 }],
        found: { reproduce: "idsrg check own --set eager=true" },
      },
    });
    expect((await check(lab, { parameters: { eager: false } })).code).toBe(0);
  });

  it.each([
    ["names an option that nothing uses", eager, 0, /Not tried: .*\n +eager=true/],
    [
      "names the faults that it never injected",
      "faults: { crashes: 1, drops: 1 }",
      0,
      /Not tried: +duplicated messages and link cuts/,
    ],
    ["lists the simplifications", 'simplifications: ["No disks."]', 0, /Simplified: +No disks/],
    [
      "names the setting that may be the cause",
      `${eager + scenario()} assumes: () => true`,
      1,
      /has eager=true.*`assumes`/,
    ],
    ["prints the final states", `${eager + scenario()} assumes: () => true`, 1, /Final states:\n +A +n: 0\n +B +n: 2/],
    [
      "says that a lemma alone shows nothing",
      'invariants: { z: { title: "Zero", lemma: true, holds: ([, b]) => b.n < 1 } }',
      1,
      /“Zero” is only a lemma.*may still be safe/,
    ],
    ["reports a scenario that fails against its claim", eager + scenario("shows: () => false"), 1, /idsrg run own b$/],
    ["guesses that another fails on purpose", eager + scenario(), 0, /“B” violates once. This is presumably intended/],
    ["does not guess if assumptions are declared", `${eager + scenario()} assumes: () => true`, 1, /“B” fails/],
    ["skips what they exclude", `${eager + scenario()} assumes: (s) => !s.eager`, 0, /assumptions: b/],
    ["reports an unreachable goal", `${goal} onMessage: { Hi: () => {} }`, 1, /no run reaches[^]*own --progress$/],
    ["only warns of blocking on a crashed node", `${goal} smallest: { crashes: 1 }`, 0, /Warning: .*stays down/],
  ])("%s", async (_, members, code, text) => {
    expect(await check(greeting(members))).toMatchObject({ code, out: expect.stringMatching(text) });
  });

  it("finds a mistake that needs two crashes, in a run that a hunt repeats", async () => {
    const lab = greeting(`faults: { crashes: 2 }, onStart: (s, _, restarted) => ({ n: s.n + Number(restarted) }),
      requests: () => [{ type: "greet" }], onRequest: (s, _, here) => { if (!s.sent) here.broadcast({ type: "Hi" }); return { ...s, sent: true }; },
      onMessage: { Hi: () => {} }, invariants: { low: { title: "Low", holds: (all) => all.every((s) => s.n < 2) } }`);
    const { finding } = runToEnd(surveyLab(lab, bounds));
    const seed = finding?.kind === "random" ? finding.seed : 0;
    const plan = {
      lab: "own",
      parameters: {},
      off: [],
      seeds: { first: seed, count: 1 },
      steps: 100,
      varied: true,
    } as const;
    expect(seed).toBeGreaterThan(0);
    expect(counterexampleForSeed(lab, plan, seed).path).toHaveLength(4);
  });

  it("lowers the bounds and resets the settings that a random failure does not need", async () => {
    const lab = greeting(`bounds: ["limit"], smallest: { limit: 1, noisy: false }, faults: { crashes: 1 },
      settings: { limit: { title: "Limit", min: 1, max: 9, initial: 9 }, noisy: { title: "Noisy", initial: true } },
      onMessage: { Hi: () => {} }, scenarios: { a: { title: "A", steps: 1 } },
      requests: (s, _, { settings }) => (s.n < settings.limit ? [{ type: "count" }] : []), onRequest: (s) => ({ n: s.n + 1 }),
      invariants: { low: { title: "Low", holds: ([a]) => a.n < 4 } }`);
    expect(runToEnd(surveyLab(lab, bounds)).finding).toMatchObject({
      kind: "random",
      setup: { parameters: { limit: 9 } },
    });
    const { out, json } = await check(lab);
    expect(json).toMatchObject({ violations: [{ length: 4 }], found: { reproduce: "idsrg check own --set limit=4" } });
    expect(out).not.toContain("assumes");
  });

  it("says where to declare a fault that the file does not allow", async () => {
    await expect(check(greeting(""), { parameters: { duplicates: 1 } })).rejects.toThrow(
      "add “duplicates: 1” to “faults”",
    );
  });

  it("stops at the first violation, even if the states never end", async () => {
    const lab = greeting(`${eager} requests: () => [{ type: "count" }], onRequest: (s) => ({ n: s.n + 1 })`);
    for (const parameters of [{}, { eager: true }])
      expect((await check(lab, { parameters })).out).toContain("up to the first violation");
  });
});

describe("a check with a rule off", () => {
  // transcripts.slow.test.ts shows that the search `ablationRequest` finds a violation for every rule.
  it.each(labs.map((lab) => [lab.id, lab] as const))(
    "uses the search that finds each rule's violation in %s",
    async (_, lab) => {
      const state = openTarget(lab, { lab: lab.id });
      for (const rule of lab.rules) {
        const breaking = ablationRequest(lab, rule, bounds);
        const environment = {
          safety: (request: unknown) => Promise.reject(request),
          liveness: () => Promise.reject(),
          plain: () => Promise.reject(),
          print: () => {},
        };
        await expect(runCheck({ lab, ...defaults, off: [rule.id] }, environment)).rejects.toEqual(breaking);
        const inPanel = setupToCheck({ ...state, setup: { ...state.setup, off: [rule.id] } });
        expect({ ...inPanel, seed: 0 }).toEqual({ ...breaking.setup, seed: 0 });
      }
    },
  );

  it("exits with 1 and names the settings that it chose", async () => {
    const { code, out } = await check(builtIn("crdts"), { off: ["own"] });
    expect(code).toBe(1);
    expect(out).toMatch(/Settings: .*type=counter.*\n +Rules off: +own\n/);
  });
});

describe("a safety verdict", () => {
  it("lists settings, faults, bounds and the properties that were not exercised, as text and as JSON", async () => {
    const { code, out, json } = await check(builtIn("raft"), { parameters: { termMax: 1, commands: 0 } });
    expect(code).toBe(0);
    expect(out).toMatch(/Settings: +servers=3.*\n +Injected: +no faults.*\n +Bounds: +termMax=1/);
    expect(out).toMatch(/Not checked: [^]*every read returns the latest value[^]*A command is committed/);
    expect(json).toMatchObject({
      searched: {
        settings: { servers: 3 },
        faults: { crashes: 0 },
        bounds: { termMax: 1 },
        unexercised: expect.arrayContaining([expect.objectContaining({ property: "linearizable" })]),
      },
    });
  });

  it("says that Bitcoin's payment is safe only because the attacker is limited", async () => {
    const attack = (z: number) => check(builtIn("bitcoin"), { parameters: { z, attacker: 1 } });
    const limited = await attack(2);
    const lucky = await attack(1);
    expect(limited.out).toMatch(/Warning:\s+The payment is safe only because the attacker may find at most 1 block/);
    expect(lucky.out).toContain("the attacker has its coin back");
    expect(lucky.out).not.toContain("Warning");
  });

  it("names the faults that were searched", async () => {
    const { out } = await check(greeting("faults: { crashes: 1 }, smallest: { crashes: 1 }"));
    expect(out).toContain("crashes (at most 1); no lost messages");
  });

  it("says that a history property had no operations to judge", async () => {
    const lab = greeting(
      'invariants: { lin: { title: "Linearizable", history: "linearizable" } }, faults: { drops: 1 }',
    );
    await expect(check(lab)).rejects.toThrow("no operation ever completes");
    const { code, out } = await check(lab, { parameters: { drops: 1 } });
    expect([code, out]).toEqual([2, expect.stringMatching(/Not checked: +Linearizable\nno invariant was checked/)]);
  });

  it("is refused if there is no invariant or goal", async () => {
    await expect(check(greeting("invariants: {}"))).rejects.toThrow("nothing to check");
  });

  it("warns when a handler reads the clock and the file declares no times", async () => {
    const handler = "onMessage: { Hi: (s, _, __, here) => ({ n: here.now + 1 }) }";
    expect((await check(greeting(handler))).out).toMatch(/Warning: .*here\.now/);
    expect((await check(greeting(`${handler}, times: [0, 5]`))).out).not.toContain("Warning");
    expect((await check(greeting(""))).out).not.toContain("Warning");
  });

  it("warns that clock faults are not searched", async () => {
    const { out } = await check(greeting("faults: { skews: 1 }"), { parameters: { skews: 1 } });
    expect(out).toContain("Clock faults were not searched");
  });

  it.each([
    ["reachable", false],
    ["eventually", true],
  ])("is replaced by the exception of a goal in %s, with its line", async (key, progress) => {
    const lab = greeting(`${key}: { g: { title: "Goal", holds: ([a]) => a.n[0].length > 0 } }`);
    await expect(check(lab, { progress })).rejects.toThrow(/^a\.lab\.ts:6: Cannot read properties/);
  });
});

describe("a liveness verdict", () => {
  it("finds the split vote among all 11 states, and states its assumptions", async () => {
    const { code, out } = await check(splitVote, { progress: true });
    expect(code).toBe(1);
    expect(out).toContain("11 states (all of them)");
    expect(out).toContain("no longer reachable after 2 steps");
    expect(out).toMatch(/Runs are fair[^]*any timeout may expire early[^]*may keep expiring together/);
  });

  it("finds a dead end that only a premature timeout leads to", async () => {
    const lab =
      greeting(`onStart: (s, here) => { if (here.self === "A") here.send("B", { type: "Hi" }); else here.setTimer("give up", 100, 200); },
      onTimer: (s) => ({ n: s.n || -1 }), onMessage: { Hi: (s) => ({ n: s.n || 1 }) },
      eventually: { g: { title: "B counts", holds: (up) => up.some((s) => s.n === 1) } }`);
    expect((await check(lab, { progress: true })).out).toContain("no longer reachable after 1 step:");
  });

  it.each([
    ["must expire although its node is often busy", "", 0],
    ["need not expire while heartbeats reset it", 'here.setTimer("election", 300, 600);', 1],
  ])("assumes that a timer %s", async (_, onHeartbeat, code) => {
    const lab =
      greeting(`onStart: (s, here) => here.self === "A" ? here.setTimer("beat", 100) : here.setTimer("election", 300, 600),
      onTimer: (s, timer, here) => {
        if (timer === "election") return { n: 1 };
        here.send("B", { type: "Hi" });
        here.setTimer("beat", 100);
      },
      onMessage: { Hi: (s, _, __, here) => { ${onHeartbeat} } },
      eventually: { g: { title: "B times out", holds: (up) => up.some((s) => s.n === 1) } }`);
    expect((await check(lab, { progress: true })).code).toBe(code);
  });

  it("says what it assumes of randomised timeouts when Raft passes", async () => {
    const { code, out } = await check(builtIn("raft"), { progress: true });
    expect(code).toBe(0);
    expect(out).toContain("Randomised timeouts eventually expire one at a time");
  });

  it("names a bound that was hit, and exits with 2", async () => {
    const { code, out, json } = await check(builtIn("flp"), { progress: true, parameters: { rounds: 1 } });
    expect([code, json]).toMatchObject([2, { boundsReached: ["rounds"] }]);
    expect(out).toContain("hit a search bound (rounds=1)");
    expect(out).not.toMatch(/no longer reachable|for ever|always reached/);
  });

  it("warns about a goal that holds in the initial state", async () => {
    const lab = greeting('eventually: { g: { title: "They agree", holds: ([a, b]) => a.n === b.n } }');
    expect((await check(lab, { progress: true })).out).toMatch(/already holds in the initial state.*whenQuiet/);
  });
});

describe("a check of each rule", () => {
  const rule = `rules: { quiet: { title: "Quiet", statement: "B ignores Hi.", protects: "zero" } },
    invariants: { zero: { title: "Not both count", holds: (all) => all.some((s) => s.n === 0) } },
    onStart: (s, here) => here.broadcast({ type: "Hi" }),`;

  it("exits with 1 if the property also fails with every rule on", async () => {
    const { code, out } = await check(greeting(rule), { rules: true });
    expect(code).toBe(1);
    expect(out).toContain("zero fails with every rule on");
  });

  it("checks liveness for a rule that protects a goal", async () => {
    const lab = greeting(`rules: { listen: { title: "Listen", statement: "B counts Hi.", protects: "counted" } },
      onMessage: { Hi: (s, _, __, here) => ({ n: here.rules.listen ? 1 : 0 }) },
      eventually: { counted: { title: "B counts", holds: (up) => up.some((s) => s.n === 1) } }`);
    expect(await check(lab, { off: ["listen"] })).toMatchObject({
      code: 1,
      out: expect.stringContaining("Not always"),
    });
    expect(await check(lab, { rules: true })).toMatchObject({
      code: 0,
      out: expect.stringMatching(/no run reaches the goal counted:[^]*B receives Hi/),
    });
  });

  it("gives a reason once, however many steps gave it", async () => {
    const handler = `onMessage: { Hi: (s, _, __, here) => {
      here.explain("Counting is risky.", { rule: "quiet" }); return { n: here.rules.quiet ? 0 : 1 }; } }`;
    const { code, out } = await check(greeting(rule + handler), { rules: true });
    expect(code).toBe(0);
    expect(out).toMatch(/^ +Counting is risky\.$/m);
  });
});
