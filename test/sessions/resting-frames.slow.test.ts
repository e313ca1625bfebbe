// The frame on which a scene rests: the messages that it keeps, its crosses, and its spoken description.
import { describe, expect, it } from "vitest";
import { keepFaults } from "#programs/proofs/phrase-faults";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { type Clip, stopAt } from "#simulator/lab-kit/story/clip";
import { clipOfScene, pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { proposalClips } from "#simulator/lab-kit/scenes/proposal-clips";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { findLab } from "#simulations/index";
import { type GuideScenes, labOf } from "#reading/model/scene";
import { parseSession } from "#reading/session/parse-session";
import { distanceToRoutes } from "#simulator/views/diagram/board/crosses";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import type { PathShape, Shape } from "#simulator/views/diagram/shapes";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

function clipsOf(session: GuideScenes) {
  const guide = playGuide(session);
  return session.scenes.flatMap((scene) => {
    const lab = guide.lab(labOf(scene.cue));
    const clip = lab && lab.kind !== "study" && clipOfScene(lab, session.scenes, scene, scene.prediction !== undefined);
    return clip ? { headline: scene.headline, clip } : [];
  });
}

function clipOf(cue: string, passage = ""): Clip {
  const head = "---\nid: own\nnumber: 1\ntitle: Own\nwhen: soon\nreadings: []\n---\n\n## Story";
  return clipsOf(parseSession(`${head}\n\n> [A](lab:${cue})\n\n${passage}\n`, "1-own.md", knownLabs).session)[0]!.clip;
}

const frameOf = (clip: Clip) => reelOf(clip, { width: 500, height: 460 }).keyframe(stopAt(clip, clip.to));

const wordsOf = (clip: Clip): readonly string[] =>
  diagramShapes(frameOf(clip)).flatMap((shape) => (shape.kind === "text" && shape.opacity !== 0 ? shape.text : []));

describe("a resting frame", () => {
  const chosen = "paxos/leader-leaves#chosen";

  it("keeps an earlier message that a phrase names, and drops the last step's traffic", () => {
    const messagesIn = (passage: string) =>
      wordsOf(clipOf(chosen, passage)).filter((word) => ["voted before 1?", "my vote"].includes(word));
    expect(messagesIn("No phrases.")).toEqual(["my vote"]);
    expect(messagesIn("[asks](step:Oslo-opens), [votes](step:end#Lima)")).toEqual(["voted before 1?"]);
    expect(messagesIn("[asks](step:Oslo-opens#Oslo), [votes](step:end#Voted)")).toEqual(["my vote"]);
  });

  it("numbers what its cue keeps in the order of the run, even from before the scene", () => {
    const { past } = frameOf(clipOf('paxos/leader-leaves#again "from: asked; keep: Rome-opens, Oslo-opens"'));
    expect(past.map(({ label }) => label.flatMap((shape) => (shape.kind === "text" ? shape.text : [])))).toEqual([
      ["1", "voted before 1?"],
      ["2", "voted before 2?"],
    ]);
  });

  it("keeps nothing if its cue says so", () => {
    const { past, wave } = frameOf(
      clipOf(`${chosen} "keep: nothing"`, "[asks](step:Oslo-opens), [votes](step:chosen)"),
    );
    expect([past, wave.travellers]).toEqual([[], []]);
  });

  it("keeps a question's traffic, unless its cue keeps nothing", () => {
    const question = "[votes](step:end#B)\n\n- [x] Yes.\n- [ ] No.";
    const describedWith = (title: string) =>
      frameOf(clipOf(`paxos/bank-split#tempting "${title}"`, question)).description;
    expect(describedWith("from: 0")).toContain("is on its way");
    expect(describedWith("from: 0; keep: nothing")).not.toContain("is on its way");
  });

  it.each([
    ["mapreduce/frozen#gone", "W3", / paused/],
    ["locks/fail-over#crashed", "Master", / down/],
    ["spark/one-shuffle#done", "groups.0", / success/],
  ])("of %s draws the halo of %s beneath its badge", (cue, mark, badge) => {
    const clip = clipOf(cue);
    const keys = reelOf(clip, { width: 500, height: 460 })
      .frame(stopAt(clip, clip.to), [mark])
      .map(({ key }) => key);
    expect(keys).toContain("halo 0");
    expect(keys.findIndex((key) => badge.test(key))).toBeGreaterThan(keys.indexOf("halo 0"));
  });

  it("keeps a cell's earlier value", () => {
    expect(wordsOf(clipOf(chosen))).not.toContain("asked");
    expect(wordsOf(clipOf(`${chosen} "keep: proposed#vote-1-Oslo-Lima"`))).toContain("asked");
  });

  it("reports what it cannot keep", () => {
    const faults = keepFaults(clipOf(`${chosen} "keep: Paris-votes, end#Veto, end#Voted"`));
    expect(faults.map(({ message }) => /“keep: (.*)”/.exec(message)?.[1])).toEqual(["Paris-votes", "end#Veto"]);
  });
});

it("a question's picture is described as it is drawn, without what it covers", () => {
  const { description } = frameOf(clipOf('paxos/leader-leaves#asked "hide: Oslo"', "- [x] Tea.\n- [ ] Coffee."));
  expect(description).toContain("Ballot 1 (result unknown): Oslo, unknown; Lima, tea (voted).");
  expect(description).toMatch(/Ballot 2.*Lima, promises.*“voted tea in 1” is on its way from Lima to Rome/);
  expect(description).not.toMatch(/2 votes|chosen/);
});

it("a covered time diagram is described lane by lane", () => {
  const { description } = frameOf(clipOf('clocks/crossing#p1-asks "hide: verdicts"', "- [x] Wait.\n- [ ] Go."));
  expect(description).toMatch(/P0: 1, .*2.*\. P1: 2, 3.*\. P2: 2, 3\./);
});

it("the look of a vote does not tell whether its partly covered quorum is complete", () => {
  const { bodies } = frameOf(clipOf('paxos/lost-letter#asked "hide: Lima"', "- [x] Coffee.\n- [ ] Tea."));
  const paintsOf = (id: string) =>
    bodies.flatMap((shape) => (shape.kind === "box" && shape.key.startsWith(id) ? shape.paint : []));
  expect(paintsOf("vote 1 Oslo Oslo")).not.toEqual([]);
  expect(paintsOf("vote 2 Rome Rome")).toEqual(paintsOf("vote 1 Oslo Oslo"));
});

it("Paxos's description names the witness that two ballots share", () => {
  expect(frameOf(clipOf("paxos/leader-leaves#again")).description).toMatch(
    /Oslo and Lima voted for tea.*ballot 2 has been joined by Rome and Lima \(voted tea in ballot 1\)/,
  );
});

it("a promise that has become a lock stays in the picture", () => {
  const lab = findLab("paxos")!;
  const proposal = lab.proposals.find(({ id }) => id === "preempt")!;
  const { asked } = proposalClips(lab, proposal, proposal.result!)!;
  expect(wordsOf({ ...asked, to: asked.run.length }).filter((word) => word === "promised 1")).toHaveLength(2);
});

it("the telephone call is drawn arriving before the messages that it overtakes", () => {
  const { subjects, wave } = frameOf(clipOf("clocks/quick-call#call"));
  const tips = [...subjects].flatMap(([id, { rect }]) => (/^undelivered \d+ tip$/.test(id) ? rect.x : []));
  expect(tips).toHaveLength(2);
  expect(wave.travellers[0]!.route.at(-1)!.x).toBeLessThan(Math.min(...tips));
});

describe("in Raft", () => {
  function pairOf(id: string) {
    const session = shippedSeasons.flatMap(({ season }) => season.sessions).find((each) => each.id === "raft")!;
    const switches = session.scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
    const placed = switches.find(({ rule }) => rule.id === id)!;
    return pairOfSwitch(playGuide(session).lab("raft") as Lab, session.scenes, placed)!;
  }

  it.each(["oneVote", "disk"])(
    "the side that keeps %s shows the refusal, and rests on the read that it saves",
    (id) => {
      const { kept } = pairOf(id);
      expect(wordsOf({ ...kept, to: kept.decidedAt }).join(" ")).toContain("S3 has voted already");
      expect(wordsOf(kept)).toContain("Read x=1");
    },
  );

  it("the old entry that S1 commits is ringed, and stays marked after the crash", () => {
    const { broken } = pairOf("ownTerm");
    expect(broken.staging.decision?.mark).toBe("S1 entry 2");
    expect(frameOf(broken).bodies.filter(({ key }) => key.startsWith("S1 entry 2"))).toContainEqual(
      expect.objectContaining({ text: "applied" }),
    );
  });

  it("a message that cannot reach S3 rests beside S3", () => {
    const { subjects } = frameOf(clipOf("raft/succession#committed"));
    expect(subjects.get("AppendEntries S1 to S3")!.rect.y).toBeGreaterThan(subjects.get("S2")!.rect.y);
  });

  it("a leader that has removed itself is not said to have seen a later term", () => {
    expect(wordsOf(clipOf("raft/leader-leaves#steps-down")).join(" ")).toContain("committed, so S1 steps down");
  });
});

const isLine = (shape: Shape): shape is PathShape =>
  shape.kind === "path" &&
  shape.opacity !== 0 &&
  shape.x === 0 &&
  /^(?:arrow|link|past|wave|message) | way \d+$/.test(shape.key);

const pointsOf = ({ d }: PathShape) =>
  [...d.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));

it.each(shippedSeasons.flatMap(({ season }) => season.sessions))(
  "a cross touches no line but its own in $id",
  (session) => {
    const collisions = clipsOf(session).flatMap(({ headline, clip }) => {
      const shapes = diagramShapes(frameOf(clip));
      return shapes.flatMap((cross) => {
        const [, own] = /^((?:arrow|link|past) .*) (?:cut|lost)$/.exec(cross.key) ?? [];
        if (own === undefined || cross.kind !== "box") return [];
        return shapes
          .filter(isLine)
          .filter((line) => line.key !== own && distanceToRoutes(cross, [pointsOf(line)]) < cross.radius)
          .map(({ key }) => `${headline}: “${cross.key}” touches “${key}”`);
      });
    });
    expect(collisions.join("\n")).toBe("");
  },
);
