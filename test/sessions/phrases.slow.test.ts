// Phrases: the steps and marks that they name, their proofs, and the evidence that a resting frame keeps.
import { describe, expect, it } from "vitest";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { proofread } from "#programs/cli/proofs/proofread";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import type { Lab } from "#simulator/lab-kit/lab";
import { stopAt, stopsOf } from "#simulator/lab-kit/story/clip";
import { clipOfScene, pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { narrationAt } from "#simulator/lab-kit/story/phrases";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { hasIntroduced } from "#reading/model/scene";
import { parseSession } from "#reading/session/parse-session";

function guideOf(body: string) {
  const source = `---\nid: own\nnumber: 1\ntitle: Own\nwhen: soon\nreadings: []\n---\n\n## Story\n\n${body}\n`;
  const { session, problems } = parseSession(source, "1-own.md", knownLabs);
  const played = playGuide(session);
  const labOf = (id: string) => played.lab(id) as Lab;
  return {
    scenes: session.scenes,
    problems,
    labOf,
    clip: (lab: string) => clipOfScene(labOf(lab), session.scenes, session.scenes[0]!, false)!,
    proofs: () =>
      proofread(
        { folder: "", session, source, registry: knownLabs, labFiles: new Map() },
        { frames: "first and last" },
      ),
  };
}

const ballot = '> [Tea again](lab:paxos/leader-leaves#again "from: 0")\n\nOslo, Lima and Rome vote. ';
const size = { width: 450, height: 380 };

describe("a phrase", () => {
  it("names a step by a moment, a number, an end of the scene or words of its narration", () => {
    const clip = guideOf(
      `${ballot}[a](step:start) [b](step:2) [c](step:chosen) [d](step:Oslo-crashes) [e](step:end)`,
    ).clip("paxos");
    const states = clip.staging.phrases!.map(({ state }) => state!);
    expect([states[0], states[1], states[4]]).toEqual([0, 2, clip.to]);
    expect(narrationAt(clip, states[2]!)).toContain("tea is now chosen");
    expect(narrationAt(clip, states[3]!)).toBe("Oslo crashes.");
    expect(stopsOf(clip)).toEqual(expect.arrayContaining(states));
  });

  it("finds a moment whose id has a hyphen", () => {
    const clip = guideOf("> [A call](lab:clocks/quick-call#p1-granted)\n\n[a](step:p1-granted)").clip("clocks");
    expect(clip.staging.phrases![0]!.state).toBe(clip.to);
  });

  it("takes the first step with its words from the previous phrase onwards", () => {
    const clip = guideOf(`${ballot}[a](step:opens-ballot) [b](step:chosen) [c](step:opens-ballot)`).clip("paxos");
    const [first, , second] = clip.staging.phrases!.map(({ state }) => narrationAt(clip, state!));
    expect([first, second]).toEqual([expect.stringMatching(/^Oslo/), expect.stringMatching(/^Rome/)]);
  });

  it("is plain text in a fold or a footnote", () => {
    const { scenes } = guideOf(`${ballot}[a](step:end)[^1]\n\n::: more Aside\n[b](step:1)\n:::\n\n[^1]: [c](step:2)`);
    expect(scenes[0]!.phrases).toEqual([{ text: "a", step: "end", marks: [] }]);
  });

  it.each([
    [`${ballot}[a](step:Paris-votes)`, "error", /no step “Paris votes”\. Its steps are 1: Oslo wants tea/],
    [`${ballot}[a](step:end#Paris)`, "error", /no mark “Paris”.* one of .*Lima/],
    [`${ballot}[a](step:1)`, "warning", /No phrase names the scene's last step/],
    ["> [Cooling](lab:placement/cooling)\n\n[a](step:99)", "error", /no step “99”/],
    ["> [Cooling](lab:placement/cooling)\n\n[a](step:end#disk)", "error", /cannot light “disk”/],
  ])("is checked: %s", async (body, severity, message) => {
    const { problems } = await guideOf(body).proofs();
    expect(problems).toMatchObject([{ severity, message: expect.stringMatching(message) }]);
  });

  it("is refused beside a drawing", () => {
    const { problems } = guideOf("> [Island](figure:island)\n\n[The sea](step:end)");
    expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining('"The sea" moves nothing')]);
  });

  it("has its own frame in the proofs", async () => {
    const { rows, problems } = await guideOf(`${ballot}[It opens](step:1) and [it ends](step:end#Lima)`).proofs();
    const [opens, ends, ...rest] = rows[0]!.panels;
    expect(problems).toEqual([]);
    expect([opens!.label, ends!.label]).toEqual(["“It opens”", "“it ends”"]);
    expect(ends!.marks, "the mark is lit").not.toEqual(rest.at(-1)!.marks);
  });
});

it("a reel is a function of its position, and its beats meet at their keyframes", () => {
  const clip = guideOf(ballot).clip("paxos");
  const [forwards, backwards] = [reelOf(clip, size), reelOf(clip, size)];
  const positions = Array.from({ length: 2 * stopAt(clip, clip.to) + 1 }, (_, at) => at / 2);
  const frames = positions.map((position) => forwards.frame(position));
  expect(positions.toReversed().map((position) => backwards.frame(position))).toEqual(frames.toReversed());
  expect(frames[1]).not.toEqual(frames[0]);
});

it("a resting frame keeps the message that has just arrived", () => {
  const clip = guideOf("> [A write](lab:chain-replication)").clip("chain-replication");
  const reel = reelOf(clip, size);
  const arrivals = stopsOf(clip).flatMap((state, stop) => {
    const event = clip.run.events[state - 1];
    return event?.packet && event.sent.length === 0 ? [reel.keyframe(stop).wave] : [];
  });
  expect(arrivals).not.toHaveLength(0);
  for (const { hasArrived, travellers } of arrivals) expect([hasArrived, travellers.length > 0]).toEqual([true, true]);
});

it("a rule counts as introduced from the scene that states it", () => {
  const { scenes } = guideOf(`${ballot}\n\n${ballot}[A leader adopts a vote.](rule:paxos/B3)\n\n${ballot}`);
  expect(scenes.map((scene) => hasIntroduced(scenes, scene, "paxos", "B3"))).toEqual([false, false, true]);
});

describe("a switch", () => {
  const pairIn = (body: string, lab: string) => {
    const { scenes, labOf } = guideOf(body);
    return pairOfSwitch(labOf(lab), scenes, { scene: scenes[0]!, rule: scenes[0]!.switches[0]! })!;
  };

  it("rests where somebody is harmed, even if that is long after the violation", () => {
    const { broken, harm, failsAt } = pairIn(
      "> [A race](lab:raft/close-race)\n\n[One vote.](rule:raft/oneVote)",
      "raft",
    );
    const violatedAt = broken.verdicts.find(({ property }) => property === harm.property)!.decidedAt!;
    expect(failsAt).toBe(violatedAt);
    expect(broken.to).toBeGreaterThan(violatedAt + 3);
    expect(broken.staging.restsAt).toBe(broken.to);
  });

  it("without a title says what the same person is left with on each side", () => {
    const { kept, broken } = pairIn(`${ballot}[A leader adopts a vote.](rule:paxos/B3)`, "paxos");
    expect([kept.line, broken.line]).toEqual(["Rome wanted coffee, but gets tea chosen", "Rome gets coffee chosen"]);
  });
});
