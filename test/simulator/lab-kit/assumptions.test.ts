// A protocol's assumptions, as the verdicts, the menus, the challenges and the checker see them.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { formatVerdicts } from "#programs/cli/run";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { caveatOn } from "#simulator/lab-kit/play/messages";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { priceOf } from "#simulator/lab-kit/play/price";
import { startChallenge, startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { verdictsOf } from "#simulator/views/verdicts";
import { turnSource } from "#programs/webview/player/clicks";
import { labFrom } from "#test/support/own-lab";

const reliable = `{ reliable: { that: "no message is duplicated", section: "§2", excludes: ["duplicate"] } }`;

/** A pays B once, so B is paid twice if the payment is duplicated. */
const payments = (assumptions: string, more = "") =>
  labFrom({
    "pay.lab.ts": `
import { protocol } from "./lab-kit";
const twice = { title: "Pay twice", hint: "", manual: true, showMe: [], reached: (view) => view.violated.length > 0 };
export default protocol({
  title: "Payments",
  nodes: ["A", "B"],
  faults: { duplicates: 1 },
  assumptions: ${assumptions},
  ${more}
  init: () => ({ paid: 0, received: 0 }),
  requests: (state, self) => (self === "A" && state.paid === 0 ? [{ type: "pay" }] : []),
  onRequest: (state, _, here) => (here.send("B", { type: "Pay" }), { ...state, paid: 1 }),
  onMessage: { Pay: (state) => ({ ...state, received: state.received + 1 }) },
  invariants: {
    once: { title: "At most once", holds: (states) => states[1].received <= 1 },
    other: { title: "Nothing else", holds: () => true },
  },
  scenarios: { idle: { title: "Idle", steps: 0 } },
  play: { challenges: { twice, invited: { ...twice, waives: ["reliable"] } } },
});`,
  });

const pay = (turn: Turn): Turn => act(turn, { kind: "request", node: "A", request: { type: "pay" } });
const duplicateIn = ({ run }: Turn) => ({ kind: "duplicate", id: run.last.packets[0]!.id }) as const;
const payTwice = (start: Turn): Turn => {
  const paid = pay(start);
  return settle(act(paid, duplicateIn(paid)));
};
const broken = "Step 2 broke the assumption that no message is duplicated (§2).";
const caveatOf = (assumptions: string, more?: string) =>
  verdictsOf(payTwice(startTurn(payments(assumptions, more))).run)[0]!.caveat;

describe("a violation", () => {
  it("names the assumption that was broken, and the step", () => {
    const turn = payTwice(startTurn(payments(reliable)));
    expect(verdictsOf(turn.run)[0]).toMatchObject({ status: "violated", step: 4, caveat: broken });
    expect(outlookOf(turn).detail).toMatch(/violated\. The design assumes that no message is duplicated \(§2\), but/);
    expect(formatVerdicts(turn.lab, turn.run).filter((line) => line.includes(broken))).toHaveLength(1);
  });

  it.each([
    ["nothing is assumed", "{}"],
    ["the assumption does not apply to the run", "() => ({ reliable: false })"],
    ["only another invariant depends on it", `{ a: { that: "x", excludes: ["duplicate"], invariants: ["other"] } }`],
    ["its condition is not met", `{ a: { that: "x", excludes: ["duplicate"], when: (step) => step.index > 1 } }`],
  ])("has no excuse if %s", (_, assumptions) => {
    expect(caveatOf(assumptions)).toBeUndefined();
  });

  it("is not excused by an assumption that is broken only later", () => {
    const lab = payments(`{ up: { that: "no node crashes", excludes: ["crash"] } }`);
    const { run } = act(payTwice(startTurn(lab)), { kind: "crash", node: "A" });
    expect(verdictsOf(run)[0]).toMatchObject({ status: "violated", caveat: undefined });
  });

  it("says so if the settings select a design that allows it", () => {
    expect(caveatOf("{}", "assumes: () => false,")).toContain("allows this");
  });
});

describe("a challenge", () => {
  const offersDuplicate = (turn: Turn) => allMoves(turnSource(pay(turn))).some(({ kind }) => kind === "duplicate");

  it("does not offer an excluded fault, but is won by one, and says so", () => {
    const start = startChallenge(payments(reliable), "twice");
    expect(offersDuplicate(start)).toBe(false);
    const end = payTwice(start);
    expect(end.won).toContain("twice");
    expect(priceOf(end, [], end.lab.presenter)).toContain("broke the assumption that no message is duplicated");
  });

  it.each([
    ["the challenge waives the assumption", reliable, "invited"],
    ["the file declares none", "undefined", "twice"],
  ])("offers the fault if %s", (_, assumptions, id) => {
    const start = startChallenge(payments(assumptions), id);
    expect([offersDuplicate(start), payTwice(start).won]).toEqual([true, [id]]);
  });
});

it("lets free play go beyond an assumption, and says so in the menu", () => {
  const caveats = [reliable, "{}"].map((assumptions) => {
    const turn = pay(startTurn(payments(assumptions)));
    expect(allMoves(turnSource(turn))).toContainEqual(duplicateIn(turn));
    return caveatOn(turn, duplicateIn(turn), turn.lab.presenter);
  });
  expect(caveats).toEqual(["breaks an assumption", undefined]);
});

it("fails a plain check only within the assumptions", () => {
  const conditional = `{ a: { that: "x", excludes: ["duplicate"], when: () => true } }`;
  const findings = ["{}", reliable, conditional].map(
    (assumptions) =>
      runToEnd(plainCheck(payments(assumptions), { statesMax: 2000, bytesMax: 2 ** 26 }, () => 0)).finding,
  );
  expect(findings.map((finding) => finding !== undefined)).toEqual([true, false, false]);
});

it("rejects an assumption about an unknown kind of step", () => {
  expect(() => payments(`{ a: { that: "x", excludes: ["duplicates"] } }`)).toThrow("Did you mean “duplicate”?");
});
