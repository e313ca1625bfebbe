// The checker's verdicts on a draft's assumptions, and what it tells the model about them.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { checkDraftedLab } from "#programs/proofs/check-draft";
import { searchVariations } from "#programs/proofs/draft-variations";
import { labFrom } from "#test/support/own-lab";

interface Design {
  /** Fields of the definition. */
  readonly model: string;
  /** The condition on which S stores a version. */
  readonly stores?: string;
  /** A statement that S runs on each version. */
  readonly guard?: string;
  /** Whether the invariant accepts the version `each.output`. */
  readonly accepts?: string;
}

/** Ann sends S two versions. Once two have arrived, S must report the second. */
const versions = ({
  model,
  stores = "!here.rules.newest || version > server.version",
  guard = "",
  accepts = "each.output === 2",
}: Design) =>
  labFrom({
    "own.lab.ts": `import { cue, protocol } from "./lab-kit";
export default protocol({
  title: "Versions", nodes: ["Ann", "S"], ${model},
  rules: { newest: { title: "S keeps the newest", statement: "S ignores an older version.", protects: "latest" } },
  init: () => ({ version: 0, count: 0 }),
  requests: ({ count }, self) => (self === "Ann" && count === 0 ? [{ type: "save" }] : []),
  onRequest: (client, _, here) => {
    here.invoke("write", 2, "file");
    for (const version of [1, 2]) here.send("S", { type: "Put", version });
    return { ...client, count: 1 };
  },
  onMessage: {
    Put: (server, { version }, _, here) => {
      ${guard}
      const next = { version: ${stores} ? version : server.version, count: server.count + 1 };
      if (next.count === 2) here.send("Ann", { type: "Saved", version: next.version });
      return next;
    },
    Saved: (client, { version }, _, here) => {
      if (client.count === 1) here.respond(version);
      return { ...client, count: 2 };
    },
  },
  invariants: {
    latest: { title: "S has the latest", history: (events) => events.every((each) => each.type === "call" || ${accepts}) },
  },
  scenarios: { save: { title: "Ann saves", script: [cue.request("Ann", { type: "save" })] } },
});`,
  });

const verdictsOn = (design: Design): readonly string[] =>
  runToEnd(searchVariations(versions(design))).map(({ verdict, condition }) => `${verdict}: ${condition}`);

it("searches with each assumption withdrawn, and crashes no client", () => {
  expect(verdictsOn({ model: `channels: "fifo"` })).toEqual([
    "holds: messages are reordered",
    "holds: a message is duplicated",
    "holds: a message is lost",
    "holds: S crashes",
    "holds: S restarts with its state lost",
  ]);
});

it.each<[string, Design]>([
  ["fails: a message is duplicated", { model: `channels: "any"` }],
  ["fails: messages are reordered", { model: `channels: "fifo"`, stores: "true" }],
  [
    "fails: a message is lost",
    {
      model: `channels: "fifo"`,
      guard: `if (version === 2 && server.count === 0) here.send("Ann", { type: "Saved", version: 0 });`,
    },
  ],
  ["fails: S crashes", { model: `channels: "fifo", volatile: ["version"]`, stores: "version === server.version + 1" }],
  [
    "undecided: messages are reordered",
    { model: `channels: "fifo"`, guard: `if (version < server.version) throw new Error("late");` },
  ],
])("finds that a design %s", (verdict, design) => expect(verdictsOn(design)).toContain(verdict));

it("leaves a search undecided if the invariant throws in it, even after an earlier exception", () => {
  const verdicts = verdictsOn({
    model: `channels: "fifo"`,
    guard: `if (version === 2 && server.count === 0) here.send("Ann", { type: "Saved", version: 0 });`,
    accepts: "[, , { ok: true }][each.output].ok",
  });
  expect(verdicts.slice(0, 3)).toEqual([
    "undecided: messages are reordered",
    "holds: a message is duplicated",
    "undecided: a message is lost",
  ]);
});

it("repeats no search that the draft has made itself", () => {
  const faults = "{ crashes: 1, drops: 1, duplicates: 1 }";
  const searches = runToEnd(searchVariations(versions({ model: `faults: ${faults}, smallest: ${faults}` })));
  expect(searches.map(({ variation }) => variation)).toEqual(["amnesia"]);
});

const adviceOn = (design: Design): string =>
  runToEnd(checkDraftedLab(() => versions(design), []))
    .findings.map(({ message }) => message)
    .filter((message) => message.includes("ordered channels"))
    .join();

it("tells the model of a rule that only reordering needs, with the run that shows it", () => {
  expect(adviceOn({ model: `channels: "fifo"` })).toMatch(/“newest”.*even without a fault.*\(4\) .*Result: /);
  expect(adviceOn({ model: `channels: "any"` })).toBe("");
  // With reordering, this design fails even with its rule.
  expect(adviceOn({ model: `channels: "fifo"`, stores: "true" })).toBe("");
});
