// Checks statements of the f4 paper that the generic suites do not cover.
import { describe, expect, it } from "vitest";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import durabilityStudy from "#simulations/charts/durability/lab";
import { f4 } from "#simulations/index";
import { collectBlock, mergeIntoXorVolume, startDecode, storeRebuiltBlock } from "#simulations/protocols/f4/protocol";
import {
  blobLength,
  blobRange,
  type Cell,
  type DecodeWorker,
  decrypt,
  encryptionKey,
  type Here as Context,
  type Message,
  nodeIds,
  type Request,
} from "#simulations/protocols/f4/state";
import type { RunSetup } from "#simulator/kernel/model";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, settle } from "#simulator/lab-kit/play/turn";
import { setupFor } from "#simulator/lab-kit/settings";
import type { Lab } from "#simulator/lab-kit/lab";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import { evaluateStudy } from "#test/support/evaluate-study";
import { searchAllStates } from "#test/support/searches";
import { scenarioOf, scenarioRun } from "../../scenario-run";

const lab = f4 as Lab;
const scenario = (id: string) => scenarioRun(lab, scenarioOf(lab, id));

const ignore = (): void => undefined;
const ignoredEffects: Partial<Context> = { send: ignore, resend: ignore, explain: ignore, clearTimer: ignore };

describe("f4", () => {
  it("§5.1: survives the failure of any one disk, host or rack", () => {
    const setup = modelCheckingSetup(lab);
    const search = searchAllStates(
      lab,
      { ...setup, parameters: { ...setup.parameters, anyBlock: true, failures: 1, operations: 0, crashes: 0 } },
      defaultSearchBounds,
    );
    let step = search.next();
    while (!step.done) step = search.next();
    expect(step.value).toMatchObject({ complete: true, violations: [] });
    expect(step.value.states).toBeGreaterThan(1000);
  });

  it("§5.3: rebuilds from ten blocks, and asks another only in place of one that is unavailable", () => {
    const asked = (...hosts: readonly number[]): number => {
      const failed = hosts.reduce(
        (turn, block) =>
          act(turn, { kind: "request", node: nodeIds.a, request: { type: "fail", what: "host", block } }),
        startTurn(lab, {}, "rebuild#1"),
      );
      const { run } = settle(failed);
      expect((run.last.nodes[nodeIds.a]!.state as Cell).disk.volumes.A).not.toContain(null);
      return run.events.flatMap(({ sent }) => sent).filter(({ message }) => (message as Message).type === "Read")
        .length;
    };
    expect([asked(), asked(3), asked(3, 4, 11)]).toEqual([10, 11, 13]);
  });

  it("lets every rack fail, but only the first and last in a search", () => {
    const racks = (parameters: RunSetup["parameters"]): number => {
      const model = lab.build(setupFor(lab, scenarioOf(lab, "one-read"), { parameters }));
      const inputs = model.protocol.inputs(model.init.nodes[nodeIds.a]!.state, nodeIds.a) as readonly Request[];
      return inputs.filter((input) => input.type === "fail" && input.what === "rack").length;
    };
    expect(racks({})).toBe(14);
    expect(racks({ ...lab.smallest.parameters, failures: 1 })).toBe(2);
  });

  it("§5.4: discards a rebuilt XOR block that was decoded before a volume was XORed into the stripe", () => {
    const here = {
      ...ignoredEffects,
      self: nodeIds.x,
      settings: { data: 1, parity: 1, repair: true },
      rules: { anyTen: true },
    } as Context;
    const damaged: Cell = { role: "cell", memory: true, disk: { volumes: { "A⊕B": [null, "0f"] }, away: [] } };
    const rebuilt = { type: "Decoded", nth: 0, volume: "A⊕B", block: 0, bytes: "0f", blocks: 1, moved: 1 } as const;
    const blocksAfter = (cell: Cell) => (storeRebuiltBlock(cell, rebuilt, here) as Cell).disk.volumes["A⊕B"];
    expect(blocksAfter(damaged)).toEqual(["0f", "0f"]);
    expect(blocksAfter(mergeIntoXorVolume(damaged, { type: "Mirror", blocks: ["f0", "f0"] }, here) as Cell)).toEqual([
      null,
      "ff",
    ]);
  });

  it("§5.4: survives the loss of a datacentre before the second volume has migrated", () => {
    const locks = scenarioOf(lab, "volume-locks");
    const { model, last } = scenarioRun(lab, {
      ...locks,
      schedule: [{ at: 0, action: { type: "crash", node: nodeIds.b } }],
      steps: 1,
    });
    expect(model.properties.filter(({ kind, holds }) => kind === "always" && !holds(last))).toEqual([]);
  });

  it("§5.5: decodes each operand in its own datacentre in the four-failure example", () => {
    const decoders = scenario("four-failures")
      .events.filter(({ packet }) => (packet?.message as Message | undefined)?.type === "Decode")
      .map(({ node }) => node);
    expect(decoders).toEqual(["Geo-backoff", "Backoff X", "Backoff B"]);
  });

  it("puts key steps where bytes are decoded, not where they are delivered", () => {
    const places = (id: string, moment: string): string | undefined => {
      const { events, worlds } = scenario(id);
      const { when } = scenarioOf(lab, id).moments.find((one) => one.id === moment)!;
      return events.find((event, at) => when(event, worlds[at + 1]!, worlds[at]!))?.node;
    };
    expect([
      places("lost-disk", "decoded"),
      places("datacentre-away", "combined"),
      places("four-failures", "combined"),
    ]).toEqual(["Backoff A", "Geo-backoff", "Geo-backoff"]);
  });

  it("§6.5: reports no saving for Haystack itself, which reclaims deleted space", () => {
    expect(
      evaluateStudy(durabilityStudy, "saved", resolveStudySettings(durabilityStudy, { scheme: "haystack" })),
    ).toBeCloseTo(0, 9);
  });

  it("§5.3: counts a duplicated block only once", () => {
    const here = {
      ...ignoredEffects,
      self: nodeIds.backoffA,
      settings: { data: 2, parity: 1 },
      rules: { anyTen: true, onlyTheBytes: true },
    } as Context;
    const asking = startDecode(
      { role: "worker", memory: null, disk: null, excess: 0 },
      { type: "Decode", nth: 1, volume: "A", range: blobRange("moon") },
      nodeIds.router,
      here,
    );
    const answer = { type: "Bytes", nth: 1, volume: "A", block: 1, bytes: "00000000" } as const;
    const once = collectBlock(asking as DecodeWorker, answer, here);
    expect(collectBlock(once as DecodeWorker, answer, here)).toEqual(once);
  });

  it("§5.3: leaves deleted bytes that no other key can decrypt", () => {
    const cell = scenario("deleted").last.nodes["Cell A"]?.state as Cell;
    const backup = cell.disk.volumes.A?.[0]?.slice(0, 2 * blobLength) ?? "";
    expect(backup).not.toBe("");
    expect(decrypt(backup, encryptionKey("bird"))).not.toBe("moon");
    expect(decrypt(backup, encryptionKey("moon"))).toBe("moon");
  });
});
