// Free play of a user's simulation that has no `play` section, and allows its one request only once.
import { expect, it } from "vitest";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { clientAt } from "#simulator/lab-kit/play/clients";
import { startLesson, startOver, stateWithRequests, takeOver } from "#simulator/lab-kit/play/start";
import { outlookOf } from "#simulator/lab-kit/play/turn";
import { setupFor } from "#simulator/lab-kit/settings";
import { ownRunOf } from "#simulator/lab-kit/story/conclusion";
import { posterCursor } from "#simulator/lab-kit/story/poster";
import { tellRun } from "#simulator/lab-kit/story/story";
import { labFrom } from "#test/support/own-lab";

const define = (more = "") =>
  labFrom({
    "a.lab.ts": `import { cue, protocol } from "./lab-kit";
const script = [cue.request("A", { type: "write" }), cue.deliver("Copy", "A", "B"), cue.deliver("Ack", "B", "A")];
export default protocol({ title: "T", nodes: ["A", "B"], init: () => ({ phase: "idle" }),
  requests: ({ phase }, self) => (self === "A" && phase === "idle" ? [{ type: "write" }] : []),
  onRequest: (_, __, here) => (here.invoke("write", 1, "x", "Wendy"), here.send("B", { type: "Copy" }), { phase: "waiting" }),
  onMessage: {
    Copy: (_, __, from, here) => {
      if (here.rules.store) here.explain("It stores the copy first.", { rule: "store" });
      here.send(from, { type: "Ack" });
      return { phase: here.rules.store ? "stored" : "idle" };
    },
    Ack: (_, __, ___, here) => (here.respond(null, "Wendy"), { phase: "done" }),
  },
  rules: { store: { title: "Store", statement: "B stores the copy.", protects: "safe" } },
  invariants: { safe: { title: "Safe", holds: ([a, b]) => a.phase !== "done" || b.phase === "stored" } },
  ending: { observe: ({ stateOf }) => [{ who: "Wendy", text: "is " + stateOf("A").phase }] },
  scenarios: { first: { title: "First", script }, second: { title: "Second", script } }, ${more} });`,
  });

const lab = define();
const scenario = lab.scenarios[1]!;
const end = { lab, scenario, setup: setupFor(lab, scenario), run: ownRunOf(lab, scenario), cursor: 3 };

it("offers only the faults that it declares", () => {
  const kinds = (more: string) => [...new Set(allMoves(startLesson(define(more))).map(({ kind }) => kind))];
  expect(kinds("")).toEqual(["request"]);
  expect(kinds("faults: { crashes: 1 }")).toEqual(["request", "crash"]);
  expect(kinds("faults: { cuts: 1 }")).toEqual(["request", "isolate", "cut"]);
});

it("is taken over before its last request, and starts over at step 0", () => {
  expect([stateWithRequests(end), startOver(takeOver(end)).cursor]).toEqual([0, 0]);
});

it("names its buttons for their client, and its status after what she holds", () => {
  expect([clientAt(lab, "A"), clientAt(lab, "B")]).toEqual(["Wendy", undefined]);
  expect(outlookOf(startLesson(lab)).headline).toBe("Wendy is idle.");
});

it("has the first rule's decision as its poster", () => {
  expect(posterCursor(tellRun(end))).toBe(2);
});
