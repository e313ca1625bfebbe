// A counterexample must be possible with exact times, have no needless fault, and not result from a mistake in the
// model.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { randomSearch } from "#simulator/checker/random/random-search";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { runCheck } from "#programs/cli/checks/run-check";
import { modelCheckingSetup, searchSafety } from "#simulator/lab-kit/checks/ablation";
import type { Lab } from "#simulator/lab-kit/lab";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { labFrom } from "#test/support/own-lab";

const bounds = { ...defaultSearchBounds, statesMax: 100_000, bytesMax: 2 ** 25 };
const define = (fields: string) =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({ title: "T", nodes: ["A", "B"], onMessage: {}, ${fields} });`,
  });

async function check(lab: Lab, rules = false) {
  const lines: string[] = [];
  const report = await runCheck(
    { lab, parameters: {}, off: [], rules, progress: false, bounds },
    {
      safety: (request) => Promise.resolve([runToEnd(searchSafety(lab, request)), 0]),
      liveness: () => Promise.reject(new Error("No liveness check is expected.")),
      plain: (limits) => Promise.resolve(runToEnd(plainCheck(lab, limits, () => 0))),
      print: (line) => lines.push(line),
    },
  );
  return { ...report, out: lines.join("\n"), events: report.example?.run.events ?? [] };
}

describe("a lease that the server honours for 100 ms, with 10% drift and times 25 ms apart", () => {
  const lease = (held: number, expired = "true") =>
    define(`init: () => ({ holds: false, expired: false }), times: [0, 25, 50, 75, 100, 125], timerDrift: 0.1,
      rules: { margin: { title: "Margin", statement: "Give up early.", protects: "exclusive" } },
      onStart: (s, here) => {
        here.setTimer("lease", here.self === "A" && here.rules.margin ? ${held} : 100);
        return { ...s, holds: here.self === "A" };
      },
      onTimer: (_, __, here) => ({ holds: false, expired: ${expired} }),
      invariants: { exclusive: { title: "Exclusive", holds: ([a, b]) => !(a.holds && b.expired) } }`);

  // The server's timer runs for at least 90.9 ms. The holder's runs for at most 90 ms if it is set to 81.
  it("is undecided if only rounding breaks it", async () => {
    const { code, out, json } = await check(lease(81));
    expect([code, json]).toMatchObject([2, { violations: [], undecided: ["exclusive"], complete: false }]);
    expect(out).toMatch(/all of them[^]*closer together[^]*undecided: times too coarse for exclusive$/);
  });

  it.each([
    [82, 91],
    [81.85, 90.91],
  ])("is violated at a possible time if it is held for %d ms", async (held, at) => {
    expect(await check(lease(held))).toMatchObject({ code: 1, events: [{ node: "B", at }] });
  });

  it("is undecided if the violation depends on the rounded clock reading", async () => {
    expect(await check(lease(100, "here.now < 80"))).toMatchObject({ code: 2, events: [] });
  });

  it("ends with a definite violation, not with what is undecided", async () => {
    const { code, out } = await check(lease(81, 'here.self === "B" || missing()'));
    expect(code).toBe(1);
    expect(out).toMatch(/up to the first violation[^]*\nviolated in [^]*missing is not defined.*$/);
  });

  it("does not count as failing with every rule on", async () => {
    const { code, out } = await check(lease(81), true);
    expect([code, out]).toEqual([2, expect.stringContaining("With every rule on, undecided: times too coarse.")]);
  });

  it("fails in random runs only if exact times allow it", () => {
    const hunt = (lab: Lab) =>
      runToEnd(
        randomSearch(lab.build(modelCheckingSetup(lab)), { until: "exclusive", steps: 20, seeds: Array(200).keys() }),
      ).caught?.property;
    expect([hunt(lease(81)), hunt(lease(82))]).toEqual([undefined, "exclusive"]);
  });
});

describe("a counter that is wrong at 3, and that a restart raises", () => {
  const counter = (requestsMax: number, restart: number) =>
    define(`init: () => ({ count: 0 }), faults: { crashes: 2 }, smallest: { crashes: 2 }, crashable: ["A"],
      onStart: ({ count }, _, restarted) => ({ count: count + (restarted ? ${restart} : 0) }),
      requests: ({ count }, self) => (self === "A" && count < ${requestsMax} ? [{ type: "add" }] : []),
      onRequest: ({ count }) => ({ count: count + 1 }),
      invariants: { small: { title: "Small", holds: ([a]) => a.count < 3 } }`);
  const typesOf = ({ events }: Awaited<ReturnType<typeof check>>) => events.map(({ action }) => action.type);

  it("fails without a crash if that is as short", async () => {
    const report = await check(counter(3, 2));
    expect([typesOf(report), report.out]).toEqual([
      ["input", "input", "input"],
      expect.stringMatching(/No fault is needed\.$/),
    ]);
  });

  it("fails with a crash if that is shorter, and says that none is needed", async () => {
    const report = await check(counter(3, 3));
    expect(typesOf(report)).toEqual(["crash", "restart"]);
    expect(report.out).toContain("No fault is needed: it also fails in 3 steps without any (--set crashes=0).");
  });

  it("does not say so if a crash is needed", async () => {
    const report = await check(counter(2, 2));
    expect([report.code, report.out.includes("No fault")]).toEqual([1, false]);
  });
});

describe("a slip in the model", () => {
  const client = (body: string) =>
    define(`init: () => ({ done: false }), requests: ({ done }) => (done ? [] : [{ type: "read" }]),
      rules: { freshId: { title: "Fresh id", statement: "Ids are fresh.", protects: "linear" } },
      onRequest: (_, __, here) => { ${body}; return { done: true }; },
      invariants: { linear: { title: "Linearizable", history: "linearizable" } }`);

  it("is reported with its line if a rule is misspelt", async () => {
    expect((await check(client('here.rules.freshId; here.invoke("read"); here.respond()'))).code).toBe(0);
    const { out } = await check(client("here.rules.freshID"));
    expect(out).toContain("There is no rule “freshID”. The rules are: freshId. (a.lab.ts:4)");
  });

  it("is reported with its line if a response has no invocation", async () => {
    const { out, events } = await check(client('here.invoke("read"); here.respond();\nhere.respond()'));
    expect(out).toMatch(/calls here.respond with no operation pending.*\(a.lab.ts:5\)/);
    expect(events).toHaveLength(1);
  });
});
