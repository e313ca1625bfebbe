// COPS's properties judge what the datacentres show, and tell writes apart even if their values are equal.
import { expect, it } from "vitest";
import { takeOver } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle } from "#simulator/lab-kit/play/turn";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { findLab } from "#simulations/index";
import { play, verdictOn, winsChallenge } from "../../played-verdict";
import { scriptedRun } from "../../scripted-run";

type Cue = ReturnType<typeof cue.crash>;

function verdict(property: string, off: readonly string[], script: readonly Cue[]): string {
  const run = scriptedRun(findLab("cops")!, "photo", script, { off, parameters: { workload: "free" } }, script.length);
  return verdictOn(run, property);
}
const puts = (client: string, key: string, at: string): readonly Cue[] => [
  cue.request(client, { type: "put", key }),
  cue.deliver("Put", client, at),
  cue.deliver("Stored", at, client),
];
const aliceWrites = [...puts("Alice", "photo", "W1"), ...puts("Alice", "album", "W2")];

it("does not blame a datacentre for a premature write that a higher version hides", () => {
  const bobWrites = [...puts("Bob", "album", "E2"), ...puts("Bob", "album", "E2")];
  const arrives = cue.deliver("PutAfter", "W2", "E2");
  expect(verdict("causal", ["depCheck"], [...aliceWrites, arrives])).toBe("violated after step 7");
  expect(verdict("causal", ["depCheck"], [...aliceWrites, ...bobWrites, arrives])).toBe("holds");
});

it("does not take two writes of one value for the same write", () => {
  const after = ["0:cut W1 E1", "1:Let Bob pick 8 pm", "6:Let Alice pick 8 pm"];
  expect(verdictOn(play("cops/conflict", {}, after, 12), "convergent")).toBe("holds");
});

it("counts a write as replicated before it is acknowledged", () => {
  const script = [
    ...puts("Alice", "photo", "W1"),
    ...puts("Bob", "album", "E2"),
    cue.deliver("PutAfter", "W1", "E1"),
    cue.deliver("PutAfter", "E2", "W2"),
  ];
  expect(verdict("replicated", [], script)).toBe("reached after step 8");
});

it("does not take a retried write for the last one", () => {
  const after = ["0:Let Alice pick 8 pm", "2:Drop Stored event 1.1 to Alice", "3:Let Bob pick 10 pm"];
  expect(winsChallenge("cops/conflict", "last-loses", after)).toBe(false);
});

it("does not say that the album overtook a photo that is already waiting in the east", () => {
  const after = [
    "0:Let Alice edit the album",
    "2:Drop PutAfter album 1.2 to E2",
    "4:Let Alice upload “coast”",
    "9:Let Alice add it to the album",
  ];
  expect(winsChallenge("cops/photo", "overtaken", after)).toBe(false);
});

it("does not say that a version is missing if only the request for it is held", () => {
  const lab = findLab("cops")!;
  const { scenario, setup, recording: run } = replayRun(lab, { lab: "cops", scenario: "transaction" });
  const isRefetch = ({ message }: { readonly message: unknown }): boolean => {
    const { type, version } = message as { type: string; version: number };
    return type === "GetByVersion" && version > 0;
  };
  const cursor = run.worlds.findIndex(({ packets }) => packets.some(isRefetch));
  const { id } = run.worlds[cursor]!.packets.find(isRefetch)!;
  const end = settle(act(takeOver({ lab, scenario, setup, run, cursor }), { kind: "hold", id }));
  const { headline, detail } = outlookOf(end);
  expect(headline).toContain("read is waiting");
  expect(detail).not.toContain("has not reached");
});
