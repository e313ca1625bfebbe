// Defaults may change, but a saved run replays with the defaults that it was recorded with.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { builtInLab } from "#simulator/lab-kit/public/built-in";
import type { Context } from "#simulator/lab-kit/contract/contract";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { shortRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import { offeredParameters } from "#simulator/lab-kit/settings";
import { findLab } from "#simulations/index";
import { readEmbed } from "#reading/markdown/lab-embed";
import { Problems } from "#reading/model/problem";
import { readLink, writeRunLink } from "#programs/wire/link-text";
import { parseRun, readRunFile, runOfReference, writeRunFence, writeRunFile } from "#programs/wire/run-text";
import { projectRoot } from "#test/editor/paths";
import { isTested, testedLabs } from "../selection";

it("replays every scenario of version 0.2.0, and two runs with faults per simulation, as they were shared", () => {
  const lines = readFileSync(join(projectRoot, "test/simulations/common/released-runs.jsonl"), "utf8")
    .trim()
    .split("\n");
  const changed = lines.flatMap((line) => {
    const run = JSON.parse(line) as SavedRun;
    if (!isTested(run.lab)) return [];
    return replayRun(findLab(run.lab)!, run).changes.map((change) => `${run.lab}/${run.scenario}: ${change}`);
  });
  expect(changed, "add an entry to the simulation's formerDefaults").toEqual([]);
});

it.each(testedLabs)("a link to a run of $id has every offered setting, and leaves room for moves", async (lab) => {
  const start = { lab: lab.id, steps: [], defaults: lab.formerDefaults?.length };
  const run = shortRun({ lab, ...replayRun(lab, start), step: 0 });
  expect(Object.keys(run.parameters ?? {})).toEqual(offeredParameters(lab).map(({ id }) => id));
  expect((await writeRunLink("vscode://idsrg.reading-group", run)).length).toBeLessThan(600);
});

it("offers none of the settings that only saved runs need", () => {
  const retired = [
    "chain-replication",
    "gfs",
    "paxos",
    "pbft",
    "primary-backup",
    "raft",
    "spanner",
    "transaction-commit",
  ]
    .map((id) => findLab(id)!)
    .flatMap((lab) => lab.parameters.filter((one) => !offeredParameters(lab).includes(one)).map(({ id }) => id));
  expect(retired.join(" ")).toBe(
    "distinct addressed readsChecked lateVotes perSender replays replay outbids ownCounter perSender",
  );
});

it.each([true, false])("keeps a retired setting that is %s when an older run is saved again", (lateVotes) => {
  const lab = findLab("paxos")!;
  const older = replayRun(lab, { lab: lab.id, steps: [], defaults: 1, parameters: { lateVotes } });
  expect(replayRun(lab, wholeRun({ lab, ...older, step: 0 })).setup.parameters).toMatchObject({ lateVotes });
});

interface Counter {
  state: { sum: number };
  message: { type: "Add"; by: number };
  settings: { by: number; times?: number };
}

describe("a simulation whose defaults have changed twice", () => {
  const counter = (settings: object, scenario: object, formerDefaults: readonly object[]): Lab =>
    builtInLab("counter", {
      title: "Counter",
      nodes: ["A", "B"],
      settings,
      init: () => ({ sum: 0 }),
      requests: () => [{ type: "add" }],
      onRequest: (_state: unknown, _request: unknown, here: Context<Counter>) =>
        here.send("B", { type: "Add", by: here.settings.by * (here.settings.times ?? 1) }),
      onMessage: { Add: ({ sum }: Counter["state"], { by }: Counter["message"]) => ({ sum: sum + by }) },
      invariants: {},
      scenarios: { add: { title: "Add", ...scenario } },
      formerDefaults,
    } as never);
  const add = (at: number) => ({ at, action: { type: "input", node: "A", input: { type: "add" } } });
  const changes = [
    { settings: { by: 1 } },
    { settings: { by: 2, times: 1 }, scenarios: { add: { schedule: [add(0)] } } },
  ];
  const versions = [
    counter({ by: ["By", 1, 1, 9] }, { schedule: [add(0)] }, []),
    counter({ by: ["By", 1, 2, 9] }, { schedule: [add(0)] }, changes.slice(0, 1)),
    counter({ by: ["By", 1, 3, 9], times: ["Times", 1, 5, 9] }, { schedule: [add(0), add(9)] }, changes),
  ];
  const today = versions[2]!;
  const save = (lab: Lab, run: SavedRun, form = shortRun): SavedRun => form({ lab, ...replayRun(lab, run), step: 0 });
  const outcome = (run: SavedRun) => {
    const { recording, changes: differences } = replayRun(today, run);
    return { ...(recording.last.nodes["B"]!.state as object), differences };
  };

  it.each([
    [0, 1],
    [1, 2],
    [2, 30],
  ])(
    "replays a run of version %d from a link, a fence and a file, also after saving it again",
    async (version, sum) => {
      const [short, whole] = [shortRun, wholeRun].map((form) => save(versions[version]!, { lab: "counter" }, form));
      const fence = writeRunFence(short!, "Add").replace(/^```lab\n|```\n$/g, "");
      const parsed = [
        await readLink("/run", (await writeRunLink("", short!)).split("?")[1]!),
        runOfReference(readEmbed(fence, 0, new Problems())!.reference),
        readRunFile(writeRunFile(whole!, "1.0.0")),
        parseRun(save(today, short!)),
      ];
      for (const each of parsed) expect(each.kind === "run" && outcome(each.run)).toEqual({ sum, differences: [] });
    },
  );

  it("replays a new run although the defaults change without an entry", async () => {
    const [before, after] = [2, 7].map((by) => counter({ by: ["By", 1, by, 9] }, { schedule: [add(0)], seed: by }, []));
    const link = await readLink("/run", (await writeRunLink("", save(before!, { lab: "counter" }))).split("?")[1]!);
    const { recording, changes: differences } = replayRun(after!, link.kind === "run" ? link.run : expect.fail());
    expect([recording.last.nodes["B"]!.state, differences]).toEqual([{ sum: 2 }, []]);
  });

  it("opens a plain link with today's defaults", () => {
    expect(outcome({ lab: "counter", scenario: "add", step: 1 })).toEqual({ sum: 30, differences: [] });
  });

  it("lists the steps from the first impossible one onwards", () => {
    const steps = [1, { action: { type: "deliver", packet: 7 } }, { action: { type: "crash", node: "B" } }, 3] as const;
    expect(replayRun(today, { lab: "counter", steps }).unplayed).toEqual([
      "2. Deliver message 7",
      "3. Crash B",
      "4–6. Steps chosen by the seed",
    ]);
    expect(replayRun(today, { lab: "counter", steps: [2] }).unplayed).toEqual([]);
  });
});
