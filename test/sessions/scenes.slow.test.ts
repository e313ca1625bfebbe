// Proofreads each built-in guide, as `idsrg guide` does, and holds it to the stricter rules of our own style. For one
// guide, add `-t "guide s2 "`.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { proofread } from "#programs/cli/proofs/proofread";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { stopAt } from "#simulator/lab-kit/story/clip";
import { endingOf } from "#simulator/lab-kit/story/ending";
import { pairOfSwitch, runOfScene, startsOff, stepsInCommon } from "#simulator/lab-kit/scenes/guide-runs";
import type { Side } from "#simulator/lab-kit/story/pair";
import { ownRemarksOf, remarksProblems } from "#reading/remarks/remarks-problems";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { labOf, originOfSwitch, type Scene, type Switch } from "#reading/model/scene";
import { isStuck } from "#simulator/views/diagram/keyframe";
import { projectRoot } from "#test/editor/paths";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

/** Invariants that only repeat the rule which protects them. Nobody is harmed when one of them fails. */
const restatements: Readonly<Record<string, readonly string[]>> = {
  "anti-entropy": ["patient"],
  bitcoin: ["caughtUp"],
  "fast-paxos": ["stays"],
  gfs: ["onePrimary"],
  grpc: ["room"],
  mapreduce: ["available"],
  "multi-paxos": ["gaps", "alone"],
  paxos: ["B1", "B2", "B3", "promise", "written"],
  pbft: ["prepared"],
  spanner: ["order", "disjoint"],
};

const guides = shippedSeasons.flatMap(({ season }) =>
  season.sessions.map((session) => [session.id, session, `sessions/${season.id}/${session.fileName}`] as const),
);

it.each([
  ["the first of several like steps", "pbft", "commit", "R2", "R2"],
  ["the step that restarts a timer", "grpc", "oneDeadline", "Client", "Client"],
  ["no step, where the rule prevents a timeout", "dynamo", "usual", "before A", "A"],
])("a switch's decision is %s", (_, lab, id, ...actors) => {
  const isWanted = (rule: Switch): boolean => rule.lab === lab && rule.id === id;
  const [, session] = guides.find(([, { scenes }]) => scenes.some(({ switches }) => switches.some(isWanted)))!;
  const scene = session.scenes.find(({ switches }) => switches.some(isWanted))!;
  const placed = { scene, rule: scene.switches.find(isWanted)! };
  const { kept, broken } = pairOfSwitch(playGuide(session).lab(lab) as Lab, session.scenes, placed)!;
  const actorOf = ({ run, decidedAt, staging }: Side): string | undefined =>
    staging.decision?.idle ? `before ${staging.decision.idle}` : run.events[decidedAt - 1]?.node;
  expect([actorOf(kept), actorOf(broken)]).toEqual(actors);
});

it("a switch starts on if its scene ends before the missing rule would decide anything", () => {
  const [, session] = guides.find(([id]) => id === "pbft")!;
  const scene = session.scenes.find(({ headline }) => headline === "One story gets its third vote")!;
  expect(startsOff(playGuide(session).lab("pbft") as Lab, scene, scene.switches[0]!)).toBe(false);
});

describe.each(guides)("guide %s ", (_id, session, path) => {
  const { scenes } = session;
  const guide = playGuide(session);
  const protocolOf = (id: string | undefined) => {
    const lab = guide.lab(id);
    return lab?.kind === "study" ? undefined : lab;
  };
  const runOf = (scene: Scene) => {
    const lab = protocolOf(labOf(scene.cue));
    return lab && runOfScene(lab, scene);
  };

  it("agrees with its own runs", async () => {
    const source = readFileSync(join(projectRoot, path), "utf8");
    const { problems } = await proofread(
      { folder: "", session, source, registry: knownLabs, labFiles: new Map() },
      { frames: "none" },
    );
    expect(problems.map(({ line, message }) => `${path}:${line + 1}: ${message}`)).toEqual([]);
  });

  it("has remarks without mistakes, which agree with their own runs", async () => {
    const { season } = shippedSeasons.find(({ sessions }) => sessions.some((each) => each.session === session))!;
    const remarks = ownRemarksOf(season, session, knownLabs);
    const withoutGuide = {
      ...session,
      body: "",
      scenes: [],
      casts: {},
      points: [],
      labLinks: [],
      entries: [],
      check: [],
    };
    const { problems } = await proofread(
      { folder: "", session: withoutGuide, source: "", registry: knownLabs, labFiles: new Map(), remarks },
      { frames: "none" },
    );
    const all = [...remarksProblems(season, session, knownLabs), ...problems];
    expect(all.map(({ file = path, line, message }) => `${file}:${line + 1}: ${message}`)).toEqual([]);
  });

  it("names a claim for the ticked answer of each prediction", () => {
    const ticked = scenes.flatMap(({ prediction }) => prediction?.answers.filter(({ isRight }) => isRight) ?? []);
    expect(ticked.filter(({ claims }) => !claims).map(({ text }) => text)).toEqual([]);
  });

  it("names a claim for the run of each discussion point", () => {
    expect(session.points.filter(({ run }) => run && !run.claims).map(({ id }) => id)).toEqual([]);
  });

  it("has switches that name their cause, and end in real harm", () => {
    const placed = scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
    const problems = placed
      .filter((each) => originOfSwitch(scenes, each).rule === each.rule)
      .flatMap((each) => {
        const { lab, id, cause } = each.rule;
        const pair = pairOfSwitch(protocolOf(lab)!, scenes, each);
        const property = pair?.harm.property ?? "";
        const isUnobserved = protocolOf(lab)?.ending && pair?.broken.ending.some(({ who }) => who === "");
        return [
          isUnobserved && "It ends before anybody is harmed. See the simulation's ending.ts.",
          pair?.kept.ending.some(({ isWrong }) => isWrong) && "Somebody is harmed with the rule too.",
          !cause && 'Give it a title: "With it / Without it / One sentence of cause".',
          restatements[lab]?.includes(property) && `It ends at “${property}”, which only repeats the rule.`,
        ].flatMap((problem) => (problem ? [`rule:${lab}/${id}: ${problem}`] : []));
      });
    expect(problems).toEqual([]);
  });

  it("has switches that rest on the same cast, with somebody harmed and no stray traffic", () => {
    const placed = scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
    const problems = placed
      .filter((each) => originOfSwitch(scenes, each).rule === each.rule)
      .flatMap((each) => {
        const { lab, id } = each.rule;
        const { kept, broken, harm } = pairOfSwitch(protocolOf(lab)!, scenes, each)!;
        const frames = [kept, broken].map((side) =>
          reelOf(side, { width: 450, height: 380 }).keyframe(stopAt(side, side.to)),
        );
        const casts = frames.map(({ nodes }) => nodes.map(({ node }) => node).join());
        const strays = frames.flatMap((frame) =>
          [...frame.dots, ...frame.wave.travellers].filter(
            (dot) => dot.opacity !== 0 && !dot.hasIcon && !isStuck(dot, frame),
          ),
        );
        const ending = endingOf(broken, harm.property === undefined);
        return [
          casts[0] !== casts[1] && `Its sides draw ${casts.join(" and ")}.`,
          strays.length > 0 && `It rests with ${strays.map(({ label }) => label).join(", ")} in flight.`,
          broken.lab.ending && !ending.some(({ isWrong }) => isWrong) && "It rests before anybody is harmed.",
        ].flatMap((problem) => (problem ? [`rule:${lab}/${id}: ${problem}`] : []));
      });
    expect(problems).toEqual([]);
  });

  it("shows no run twice to make the same point", () => {
    // A summary or the last scene may return to a run, and so may a scene that asks about it, uncovers it, crosses
    // out another rule or lets the reader drag it.
    const makesNewPoint = (scene: Scene, at: number): boolean =>
      at === scenes.length - 1 ||
      scene.prediction !== undefined ||
      scene.switches.length > 0 ||
      scene.handles !== undefined ||
      scenes[at - 1]?.prediction !== undefined;
    const isSame = (one: Scene, other: Scene): boolean => {
      const a = runOf(one);
      const b = runOf(other);
      if (!a || !b) return one.cue.kind !== "figure" && JSON.stringify(one.cue) === JSON.stringify(other.cue);
      return a.lab === b.lab && a.to > 0 && a.to === b.to && stepsInCommon(a, b) === a.to;
    };
    const repeated = scenes.filter((scene, at) =>
      scenes
        .slice(0, at)
        .some((other) => isSame(scene, other) && (!makesNewPoint(scene, at) || scene.headline === other.headline)),
    );
    expect(repeated.map((scene) => scene.id)).toEqual([]);
  });
});
