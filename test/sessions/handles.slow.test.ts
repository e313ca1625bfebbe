// Handles: their syntax, the runs that their positions stand for, their phrases and their proofs.
import { describe, expect, it } from "vitest";
import { flippedHandleProof } from "#programs/cli/proofs/handle-proof";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { proofread } from "#programs/cli/proofs/proofread";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { runToEnd } from "#base/generators";
import { type EventTrack, openHandles, startingPosition } from "#simulator/lab-kit/handles/handle";
import { runAt } from "#simulator/lab-kit/handles/handled-run";
import { laneNodesOf, lanesOf } from "#simulator/lab-kit/handles/lanes";
import {
  describeOutcome,
  findOutcomes,
  outcomeOf,
  positionForSwitch,
  positionsAlong,
  positionThatFlips,
  stripOf,
  zonesOf,
} from "#simulator/lab-kit/handles/outcomes";
import { positionOfPhrase } from "#simulator/lab-kit/handles/phrase-position";
import type { Lab } from "#simulator/lab-kit/lab";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { handlesOfScene, runOfScene } from "#simulator/lab-kit/scenes/guide-runs";
import { labOf } from "#reading/model/scene";
import { parseSceneOptions } from "#reading/scenes/scene-syntax";
import { parseSession } from "#reading/session/parse-session";

function guideOf(link: string, drag: string, text = "Drag it.") {
  const source = `---\nid: own\nnumber: 1\ntitle: Own\nwhen: soon\nreadings: []\n---\n\n## Story\n\n> [Drag](lab:${link} "${drag}")\n\n${text}\n`;
  const { session } = parseSession(source, "1-own.md", knownLabs);
  const scene = session.scenes[0]!;
  return {
    session,
    handled: () => handlesOfScene(playGuide(session).lab(labOf(scene.cue)) as Lab, scene)!,
    problems: async () => {
      const guide = { folder: "", session, source, registry: knownLabs, labFiles: new Map() };
      return (await proofread(guide, { frames: "none" })).problems.map(({ message }) => message).join("\n");
    },
  };
}

const typeOf = (message: unknown) => (message as { type: string }).type;

const outputRule = ["primary-backup/output-rule", "drag: crash A in 0..800"] as const;

describe("drag:", () => {
  const parse = (title: string) => {
    const reports: string[] = [];
    return { handles: parseSceneOptions(title, (message) => reports.push(message)).handles, reports };
  };

  it.each([
    ["readNodes as R", { moves: "readNodes", name: "R" }],
    ["crash  A in 1..50.5", { moves: { type: "crash", node: "A", nth: 1 }, range: [1, 50.5] }],
    [
      "arrival Vote C A #2 as Depot's vote, no lanes",
      {
        moves: { type: "arrival", message: "Vote", from: "C", node: "A", nth: 2 },
        name: "Depot's vote",
        hidesLanes: true,
      },
    ],
  ])("reads %s", (text, handle) => expect(parse(`drag: ${text}`)).toEqual({ handles: [handle], reports: [] }));

  it.each([
    ["drag: explode A", /Name a setting, or an event/],
    ["drag:", /Name a setting, or an event/],
    ["drag: crash A in 9..3", /must end after it begins/],
    ["drag: crash A; drag: crash B", /only one event/],
    ["drag: a; drag: b; drag: c; drag: d", /at most 3/],
  ])("reports %s", (title, message) => expect(parse(title).reports).toEqual([expect.stringMatching(message)]));
});

describe("a dragged event", () => {
  it("happens at its time, and a crash loses the node's messages", () => {
    const handled = guideOf(...outputRule).handled();
    const { run, struckAt } = runAt(handled, [200]);
    expect(run.steps[struckAt!]).toEqual({ action: { type: "crash", node: "A" }, at: 200 });
    expect(run.steps.filter(({ action }) => action.type === "crash")).toHaveLength(1);
    expect(run.worlds[struckAt!]!.packets.some(({ from }) => from === "A")).toBe(true);
    expect(
      run.events.slice(struckAt).some(({ action, packet }) => action.type === "deliver" && packet?.from === "A"),
    ).toBe(false);
  });

  it("turns a zone red only where the flipped rule lets an invariant fail", () => {
    const handled = guideOf(...outputRule).handled();
    const tones = (flipped?: string) => zonesOf(stripOf(handled, [200], 0, flipped)).map(({ tone }) => tone);
    expect(tones()).toEqual(["plain", "good"]);
    expect(tones("output")).toEqual(["plain", "bad", "good"]);
  });

  it("holds a message back until its time", () => {
    const handled = guideOf("primary-backup/replayed", "drag: arrival Add Ann A in 100..900").handled();
    for (const time of [100, 900]) {
      const { run, struckAt } = runAt(handled, [time]);
      expect(run.events[struckAt!]).toMatchObject({ at: time, packet: { from: "Ann", to: "A" } });
    }
  });

  it("moves among the lines of a script, and gives the scenario's own steps where it starts", () => {
    const { recording, scenario } = replayRun(guideOf("paxos/leader-leaves", "drag: drops").handled().lab, {
      lab: "paxos",
      scenario: "leader-leaves",
    });
    const crash = recording.events.find(({ action }) => action.type === "crash")!;
    const late = recording.events.findLast(({ action, index }) => action.type === "deliver" && index < crash.index)!;
    const { message, from, to } = late.packet!;
    const nth =
      recording.events
        .flatMap(({ sent }) => sent)
        .filter((one) => one.from === from && one.to === to && typeOf(one.message) === typeOf(message))
        .findIndex(({ id }) => id === late.packet!.id) + 1;
    const arrival = guideOf("paxos/leader-leaves", `drag: arrival ${typeOf(message)} ${from} ${to} #${nth}`).handled();
    const lines = scenario.script!.length;
    expect(startingPosition(arrival)).toEqual([late.index]);
    expect(runAt(arrival, [late.index]).run.steps.slice(0, lines)).toEqual(recording.steps.slice(0, lines));
    const moved = guideOf("paxos/leader-leaves", `drag: crash ${crash.node}`).handled();
    expect([1, 2].map((line) => runAt(moved, [line]).struckAt)).toEqual([1, 2]);
  });

  it("has lanes in which the crash cuts its message short", () => {
    const handled = guideOf(...outputRule).handled();
    const track = handled.tracks[0] as EventTrack;
    const { rows, messages } = lanesOf(runAt(handled, [200]), track, laneNodesOf(handled, track));
    expect(rows.map(({ node }) => node)).toEqual(["Ann", "A", "B"]);
    expect(rows[1]!.phases.at(-1)).toEqual({ at: 200, name: "down", tone: "down" });
    const { sentAt, dueAt, lostAfter } = messages.find(({ from, to }) => from === "A" && to === "B")!;
    expect(sentAt + lostAfter! * (dueAt - sentAt)).toBeCloseTo(200);
  });
});

it("gives a worker's strip the same outcomes as the page's", () => {
  const handled = guideOf(...outputRule).handled();
  const trials = positionsAlong(handled, [200], 0).map((position) => ({ position, flipped: "output" }));
  const request = structuredClone({
    target: handled.target,
    handles: handled.tracks.map(({ handle }) => handle),
    trials,
  });
  expect(runToEnd(findOutcomes(handled.lab, request))).toEqual(stripOf(handled, [200], 0, "output"));
});

it("changes a rule's condition at the position nearest to the scene's start, wherever the handles are", () => {
  const handled = guideOf("dynamo/missed-write", "drag: writeNodes in 1..3; drag: readNodes in 1..3").handled();
  const isMetBy = ({ writeNodes, readNodes }: Readonly<Record<string, unknown>>) =>
    Number(writeNodes) + Number(readNodes) > 3;
  const rule = { ...handled.lab.rules[0]!, isMetBy };
  expect(positionThatFlips(handled, [2, 2], rule)).toEqual([2, 1]);
  expect(positionThatFlips(handled, [3, 2], rule)).toEqual([2, 1]);
  expect(positionThatFlips(handled, [1, 1], rule)).toEqual([2, 2]);
  expect(positionThatFlips(handled, [2, 2], { ...rule, isMetBy: () => true })).toBeUndefined();
});

it("takes a switch to where its rule matters, from wherever the handle was left", () => {
  const handled = guideOf(...outputRule).handled();
  for (const left of [undefined, [0], [800]])
    expect(outcomeOf(runAt(handled, positionForSwitch(handled, "output", left), "output")).tone).toBe("bad");
});

it("refuses one name for outcomes of two colours, and a switch that leaves the name as it was", () => {
  const handled = guideOf(...outputRule).handled();
  const lab = { ...handled.lab, ending: { ...handled.lab.ending!, outcome: () => ({ name: "fine", sentence: "" }) } };
  const rule = lab.rules.find(({ id }) => id === "output")!;
  expect(flippedHandleProof({ ...handled, lab }, rule, "none").faults.map(({ message }) => message)).toEqual([
    expect.stringContaining("“fine” appears in two colours"),
    expect.stringContaining("does not change the outcome"),
  ]);
});

it("does not credit R + W > N when sloppy quorums happen to overlap", () => {
  const played = runAt(guideOf("dynamo/sloppy-read#stale", "drag: readNodes").handled(), [3]);
  expect(outcomeOf(played)).toEqual({ name: "seen by luck", tone: "waiting" });
  expect(describeOutcome(played)).not.toContain("greater");
});

it("lets a phrase name a zone or a value", () => {
  const handled = guideOf(...outputRule).handled();
  const strip = stripOf(handled, [200], 0);
  const positionOf = (step: string) => positionOfPhrase(handled, step, () => strip);
  const saved = strip[handled.tracks[0]!.stops.indexOf(positionOf("saved")![0]!)];
  expect(saved?.name).toBe("saved");
  expect(["never promised", "start", "40", "nowhere"].map(positionOf)).toEqual([[200], [200], [40], undefined]);
});

it("plays a scene whose handle is invalid as a plain run, and says why", () => {
  const { session } = guideOf(outputRule[0], "drag: speed");
  const played = runOfScene(playGuide(session).lab("primary-backup") as Lab, session.scenes[0]!)!;
  expect([played.to > 0, played.problems]).toEqual([true, [expect.stringContaining("no setting “speed”")]]);
});

it("does not colour a run that is cut off before its event", () => {
  const handled = guideOf("raft/close-race", "drag: drops").handled();
  const schedule = [{ at: 1, action: { type: "crash", node: "S1" } } as const];
  const scenario = { ...handled.scenario, script: [], steps: 5, schedule };
  const lab = { ...handled.lab, scenarios: [scenario] };
  const moves = { type: "crash", node: "S1", nth: 1 } as const;
  const late = openHandles(lab, { lab: lab.id, scenario: scenario.id, parameters: { crashes: 1 } }, [
    { moves, range: [0, 1e8] },
  ]);
  expect(outcomeOf(runAt(late, [1e8]))).toEqual({ name: "not reached", tone: "plain" });
});

it.each([
  ["dynamo/missed-write", "drag: readNodes in 1.5..3", "", /only whole numbers/],
  [outputRule[0], "drag: crash B", "", /no such event to drag. It has: request Ann; arrival Add Ann A; crash A/],
  [outputRule[0], "drag: speed", "", /no setting “speed” to drag/],
  ["dynamo/missed-write", "drag: readNodes in 1..99", "", /can be dragged only from 1 to/],
  ["paxos/leader-leaves", "drag: crash A in 0..999", "", /only from step 0 to step|no such event/],
  [...outputRule, "[Later](step:nowhere)", /no zone or value “nowhere”. Strip 1: never promised/],
  ["placement/cooling", "drag: days", "", /A chart has its own controls/],
])("the check of %s reports %s %s", async (link, drag, text, message) => {
  expect(await guideOf(link, drag, text || "Drag it.").problems()).toMatch(message);
});
