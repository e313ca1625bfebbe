// What the kit chooses for a user's simulation: where a remark rests, how a harm is shown, and how a board is spaced.
import { describe, expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { clipOfScene, pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { findPictureFaults } from "#simulator/lab-kit/scenes/picture-faults";
import { captionAt, type Clip, restOf, stopAt, stopsOf } from "#simulator/lab-kit/story/clip";
import { reelOf } from "#simulator/lab-kit/story/reel";
import { findLab } from "#simulations/index";
import { clipPanels } from "#programs/proofs/panels";
import { labelsIn } from "#programs/proofs/transcript";
import type { Scene } from "#reading/model/scene";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import type { Keyframe } from "#simulator/views/diagram/keyframe";
import type { Shape } from "#simulator/views/diagram/shapes";
import { bottom, left, overlap, right, top } from "#simulator/views/draw/rects";
import { openingState, stateAt } from "#programs/webview/stage/paced-picture";
import { noText } from "#programs/webview/stage/use-pacing";
import { labFrom } from "#test/support/own-lab";

/** Ann raises a price at the Primary, and Ben asks the Backup for it. Ben is only a phone, and Cleo takes no part. */
const source = `import { cue, draw, protocol } from "./lab-kit";
const gets = (type) => (step) => step.message?.type === type;
export default protocol({
  title: "Prices",
  nodes: ["Primary", "Backup", "Till"],
  rules: { ask: { title: "The backup asks", statement: "It asks first.", withoutIt: "it answers.", protects: "fresh" } },
  init: () => ({ price: 1, seen: 0 }),
  requests: (_, self) => (self === "Backup" ? [] : [{ type: "go" }]),
  onRequest: (state, _, here) => {
    if (here.self === "Till") return here.send("Backup", { type: "Read" });
    here.send("Till", { type: "Notice" });
    here.send("Backup", { type: "Copy" });
    return { ...state, price: 2 };
  },
  onMessage: {
    Notice: (state) => ({ ...state, price: 2 }),
    Copy: (state) => ({ ...state, price: 2 }),
    Read: ({ price }, _, from, here) => {
      if (!here.rules.ask) return here.send(from, { type: "Price", price });
      here.explain("Its copy may be stale.", { rule: "ask" });
      here.send("Primary", { type: "Check" });
    },
    Check: ({ price }, _, from, here) => here.send("Till", { type: "Price", price }),
    Price: (state, { price }) => ({ ...state, seen: price }),
  },
  invariants: { fresh: { title: "No stale price", holds: (_, { stateOf }) => stateOf("Till").seen !== 1 } },
  ending: {
    observe: ({ stateOf }) => [{ who: "Ben", text: "sees " + stateOf("Till").seen, isWrong: stateOf("Till").seen === 1 }],
  },
  label: ({ type, price }) => ({ says: { Notice: "sale over", Copy: "new price", Read: "how much?", Check: "is it current?", Price: "costs " + price }[type] }),
  picture: (_, { stateOf }) => {
    const { board, cell, column, phone, row, server, space } = draw;
    const card = (id, role) => server(id, { role, holds: column([cell(id + " price", { text: "$" + stateOf(id).price })]) });
    const person = (id, text) => phone(id, { name: id, face: "bun", screen: { text } });
    const people = row([person("Ann", "Set $" + stateOf("Primary").price), space(), person("Cleo", "Idle"), person("Ben", "Pay $" + stateOf("Till").seen)]);
    const servers = row([card("Primary", "takes writes"), space(), card("Backup", "serves reads"), space(), card("Till", "in the shop")]);
    return board(column([people, space(), servers]), { description: "" });
  },
  scenarios: {
    race: {
      title: "Race",
      watch: "",
      script: [
        cue.request("Primary", { type: "go" }), cue.deliver("Notice", "Primary", "Till"),
        cue.request("Till", { type: "go" }), cue.deliver("Read", "Till", "Backup"),
        cue.deliver("Check", "Backup", "Primary"), cue.deliver("Price", "Primary", "Till"),
        cue.deliver("Copy", "Primary", "Backup"),
      ],
      moments: { checked: { title: "Checked", when: gets("Check") } },
    },
  },
});`;

const lab = labFrom({ "a.lab.ts": source });
const edited = (old: string, text: string): Lab => labFrom({ "a.lab.ts": source.replace(old, text) });

/** The state after the Backup has received the read. */
const DECISION = 4;

const remark = (options: Partial<Scene> = {}): Scene => ({
  id: "remark:asks",
  cue: { kind: "run", target: { lab: "own", scenario: "race" } },
  headline: "Why ask?",
  switches: [{ lab: "own", id: "ask", sentence: "It asks first." }],
  ...options,
});

const clipOf = (scene = remark(), of: Lab = lab): Clip => clipOfScene(of, [], scene, false)!;

const frameOf = (clip: Clip, state = restOf(clip)): Keyframe =>
  reelOf(clip, { width: 470, height: 360 }).keyframe(stopAt(clip, state));

const textsOf = (shapes: readonly Shape[]): readonly string[] =>
  shapes.flatMap((shape) => (shape.kind === "text" && shape.opacity !== 0 ? shape.text : []));

const wordsOf = (frame: Keyframe): readonly string[] => textsOf(diagramShapes(frame));
const keysOf = (frame: Keyframe): readonly string[] => diagramShapes(frame).map(({ key }) => key);

describe("a remark with a switch", () => {
  it("rests on the decision, with its ring and the messages that it receives and sends", () => {
    const clip = clipOf();
    expect([restOf(clip), clip.to]).toEqual([DECISION, 7]);
    expect(keysOf(frameOf(clip))).toContain("decision");
    expect(wordsOf(frameOf(clip))).toEqual(expect.arrayContaining(["how much?", "is it current?"]));
  });

  it("opens there on the stage, and returns there after its walkthrough", () => {
    for (const scene of [remark(), remark({ phrases: [{ text: "", step: "checked", marks: [] }] })]) {
      const showing = { id: 0, scene, plays: false, isAsking: false, pacing: noText };
      expect(openingState(clipOf(scene), showing)).toEqual([DECISION, DECISION]);
      expect(stateAt(clipOf(scene), { phrase: Infinity })).toBe(DECISION);
    }
  });

  it("is drawn there in its proof", () => {
    expect(labelsIn(clipPanels(clipOf(), "", "last")[0]!.marks)).toContain("is it current?");
  });

  it("rests on its first frame, with a caption, if it starts after the decision", () => {
    const clip = clipOf(remark({ from: "checked" }));
    expect(restOf(clip)).toBe(DECISION + 1);
    expect(captionAt(clip, restOf(clip))).toContain("Primary");
  });

  it.each<[string, Partial<Scene>]>([
    ["its cue says what to keep", { keep: [{ step: "checked", marks: [] }] }],
    ["it ends before the decision", { until: "2" }],
    ["it is a scene of a guide", { id: "scene" }],
  ])("rests at its end if %s", (_, options) => {
    const clip = clipOf(remark(options));
    expect(restOf(clip)).toBe(clip.to);
  });

  it("rests at its end in a built-in simulation", () => {
    const paxos = findLab("paxos")!;
    const scene = remark({
      cue: { kind: "run", target: { lab: "paxos", scenario: "leader-leaves" } },
      switches: paxos.rules.map(({ id }) => ({ lab: "paxos", id, sentence: "" })),
    });
    for (const rule of scene.switches) {
      const clip = clipOf({ ...scene, switches: [rule] }, paxos);
      expect(restOf(clip)).toBe(clip.to);
    }
  });
});

describe("a rule that is crossed out", () => {
  const scene = remark();
  const { kept, broken } = pairOfSwitch(lab, [], { scene, rule: scene.switches[0]! })!;
  const priceOf = (clip: Clip, node: string) =>
    textsOf(frameOf(clip).bodies.filter(({ key }) => key.startsWith(`${node} price`)));

  it("stops both sides at the client's answer, before the replicas converge", () => {
    expect(wordsOf(frameOf(broken))).toContain("Pay $1");
    expect(wordsOf(frameOf(kept))).toContain("Pay $2");
    expect([priceOf(broken, "Backup"), priceOf(kept, "Backup")]).toEqual([["$1"], ["$1"]]);
  });

  it("numbers the message at the decision, and then the answer", () => {
    const arrowsOf = (clip: Clip) => frameOf(clip).past.map(({ label }) => textsOf(label).join(" "));
    expect(arrowsOf(broken)).toEqual(["1 how much?", "2 costs 1"]);
    expect(arrowsOf(kept)).toEqual(["1 is it current?", "2 costs 2"]);
  });

  it("rings the person who is harmed, rather than the node that serves them", () => {
    expect(keysOf(frameOf(broken)).filter((key) => key.endsWith(" focus"))).toEqual(["Ben focus"]);
  });
});

it("a step that the text names draws every message that it sends", () => {
  const phrases = [{ text: "", step: "1", marks: [] }];
  const labelsOf = (frame: Keyframe) => frame.wave.travellers.map(({ label }) => label);
  expect(labelsOf(frameOf(clipOf(remark({ phrases })), 1))).toEqual(["sale over", "new price"]);
  expect(wordsOf(frameOf(clipOf(remark({ keep: phrases }))))).toEqual(
    expect.arrayContaining(["sale over", "new price"]),
  );
});

describe("a board", () => {
  const rectOf = (frame: Keyframe, id: string) => frame.subjects.get(id)!.rect;

  it("dims only the person who takes no part in the run", () => {
    const owners = frameOf(clipOf(), 0).bodies.filter(({ key }) => key.endsWith(" owner"));
    expect(textsOf(owners.filter(({ opacity = 1 }) => opacity < 1))).toEqual(["Cleo"]);
  });

  it("puts a role that does not fit beside its name below it, clear of the contents", () => {
    const frame = frameOf(clipOf());
    const role = frame.bodies.find((shape) => shape.kind === "text" && shape.text === "takes writes");
    expect(role?.kind === "text" && role.y + 6).toBeLessThan(top(rectOf(frame, "Primary price")));
  });

  it("gives its spare room to the messages, and keeps its nodes still", () => {
    const clip = clipOf();
    const frame = frameOf(clip);
    expect(rectOf(frame, "Ben").height).toBeLessThan(130);
    expect(top(rectOf(frame, "Till")) - bottom(rectOf(frame, "Ben"))).toBeGreaterThan(70);
    expect(left(rectOf(frame, "Backup")) - right(rectOf(frame, "Primary"))).toBeGreaterThan(80);
    for (const state of stopsOf(clip)) {
      const { subjects, past, wave } = frameOf(clip, state);
      expect(subjects.get("Backup price")!.rect).toEqual(rectOf(frame, "Backup price"));
      for (const { rect } of [...past, ...wave.travellers])
        for (const node of ["Primary", "Backup", "Till"]) expect(overlap(rect, rectOf(frame, `${node} price`))).toBe(0);
    }
  });
});

describe("the faults of a picture", () => {
  const faultsOf = (of: Lab) => findPictureFaults(clipOf(remark(), of)).map(({ kind, subject }) => [kind, subject]);
  const long = "a very long text for which no small picture could ever find any room";

  it("are none if everything is drawn", () => expect(faultsOf(lab)).toEqual([]));

  it.each([
    ["a role", '"serves reads"', `"${long}"`, ["Backup"]],
    ["a cell's text, at a later step", '"$" + stateOf(id).price', `stateOf(id).seen ? "${long}" : ""`, ["Till price"]],
    ["a phone's detail", "screen: { text }", `screen: { text, detail: id === "Ann" ? "${long}" : "" }`, ["Ann"]],
    ["no text that has a short form", 'text: "$" + stateOf(id).price', `text: "${long}", short: "$"`, []],
  ])("include %s", (_, old, text, subjects) => {
    expect(faultsOf(edited(old, text))).toEqual(subjects.map((subject) => ["dropped text", subject]));
  });

  it("include a shown message that is labelled with its type, once", () => {
    expect(faultsOf(edited('Check: "is it current?", ', ""))).toEqual([["unlabelled message", "Check"]]);
  });
});
