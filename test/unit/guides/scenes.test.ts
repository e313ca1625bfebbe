// Holds each built-in guide's text and its runs together. A guide that still has a `route` is held only to its written
// answers. For one guide, add `-t "guide s2 "`.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { labelsOf, playStory, sceneLines, switchLines } from "../../../src/cli/papers/scene-text";
import { findChallenge } from "../../../src/lab-kit/play/challenges";
import { pairOfSwitch, runOfScene, stepsInCommon, clipOfScene } from "../../../src/lab-kit/story/guide-runs";
import { wordReplacer } from "../../../src/lab-kit/word-replacer";
import { lessonSteps } from "../../../src/reading/path/steps";
import { labOf, originOfSwitch, type Scene } from "../../../src/reading/scenes/scene";
import { guideScenesOf } from "../../../src/reading/scenes/guide-scenes";
import { tintHues } from "../../../src/views/draw/colours";
import { projectRoot } from "../../editor/paths";
import { shippedSeasons } from "../reading/session/shipped-sessions";
import type { Answers } from "./evidence";
import { sceneTranscript, switchTranscript } from "./transcript";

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

const guides = shippedSeasons.flatMap(({ season }) => season.sessions).map((session) => [session.id, session] as const);

async function answersOf(id: string): Promise<Answers> {
  const file = join(projectRoot, "test/unit/guides/answers", `${id}.ts`);
  return existsSync(file) ? ((await import(file)) as { default: Answers }).default : {};
}

describe.each(guides)("guide %s ", (id, session) => {
  const story = playStory(guideScenesOf(session));
  const { scenes, casts } = story;
  const lessons = lessonSteps(session);
  const protocolOf = (lab: string | undefined) => {
    const found = story.lab(lab);
    return found?.kind === "study" ? undefined : found;
  };
  const runOf = (scene: Scene) => {
    const lab = protocolOf(labOf(scene.cue));
    return lab && runOfScene(lab, scene);
  };

  it("has runs that bear out its written answers", async () => {
    const answers = await answersOf(id);
    const isChart = ({ cue }: Scene): boolean => story.lab(labOf(cue))?.kind === "study";
    // The charts of a route are checked with their findings.
    const claims = scenes.flatMap((scene, at) => {
      const { prediction, switches } = scene;
      const lesson = lessons.find((step) => step.id === scene.id)?.lesson;
      const key = prediction?.id ?? scene.id;
      if (lesson ? isChart(scene) || !(prediction || switches[0] || key in answers) : !prediction) return [];
      const outcome = prediction ? scenes[at + 1]! : scene;
      const right = prediction?.answers.find(({ isRight }) => isRight);
      const words = [
        right?.text,
        right?.feedback,
        outcome.headline,
        lesson?.result,
        lesson?.kind === "watch" && lesson.text,
      ];
      const transcript = lesson?.kind === "break" ? switchTranscript : sceneTranscript;
      return [{ key, outcome, text: words.filter(Boolean).join(" "), transcript }];
    });
    const keys = claims.map(({ key }) => key).toSorted();
    expect(Object.keys(answers).toSorted(), `the entries of test/unit/guides/answers/${id}.ts`).toEqual(keys);
    for (const { key, outcome, text, transcript } of claims) {
      const { says, shows, never } = answers[key]!;
      const shown = transcript(story, outcome);
      expect.soft(shows.length > 0 && (says.length > 0 || lessons.length > 0), `${key} needs evidence`).toBe(true);
      for (const words of says) expect.soft(text.replaceAll("’", "'"), key).toContain(words.replaceAll("’", "'"));
      const [narration = ""] = shown.split("\nLast picture: ");
      const pattern = new RegExp(shows.map(({ source }) => source).join("[^]*"));
      expect
        .soft(pattern.test(narration) || pattern.test(shown), `${key} should show ${pattern} in:\n${shown}\n`)
        .toBe(true);
      if (never) expect.soft(narration, key).not.toMatch(never);
      if (outcome.fault) expect.soft(shown, key).not.toContain("Violated:");
    }
  });

  if (lessons.length > 0) return;

  it("names only moments that occur, and turns that exist", () => {
    const problems = scenes.flatMap((scene) => {
      const { cue } = scene;
      const lab = protocolOf(labOf(cue));
      const isMissing = cue.kind === "turn" && !(lab && findChallenge(lab, cue.challenge));
      return (isMissing ? ["No such challenge."] : (runOf(scene)?.problems ?? [])).map((one) => `${scene.id}: ${one}`);
    });
    expect(problems).toEqual([]);
  });

  it("has switches that replay their own run: safe with the rule, and harmed or stuck without it", () => {
    const problems = scenes.flatMap((scene) =>
      scene.switches.flatMap((rule) => {
        const lab = protocolOf(rule.lab)!;
        const origin = originOfSwitch(scenes, { scene, rule });
        const pair = origin.rule === rule ? pairOfSwitch(lab, scenes, origin) : undefined;
        if (origin.rule !== rule) return [];
        const kept = pair?.kept;
        const property = pair?.harm.property;
        const violated = kept?.run.violations().filter(({ step }) => step <= kept.to) ?? [];
        return [
          !rule.cause && 'Give it a title: "With it / Without it / One sentence of cause".',
          !pair?.isOwn && "Its scene's run goes no worse without it.",
          restatements[lab.id]?.includes(property ?? "") && `It ends at “${property}”, which only repeats the rule.`,
          violated.some((one) => one.property === pair?.rule.protects) && "The run fails with the rule too.",
        ].flatMap((problem) => (problem ? [`rule:${rule.lab}/${rule.id}: ${problem}`] : []));
      }),
    );
    expect(problems).toEqual([]);
  });

  it("shows no run twice to make the same point", () => {
    // A summary may return to a run, and so may a scene that asks about it, uncovers it or crosses out another rule.
    const makesNewPoint = (scene: Scene, at: number): boolean =>
      scene.prediction !== undefined || scene.switches.length > 0 || scenes[at - 1]?.prediction !== undefined;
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

  it("hides something with each `hide`", () => {
    const idle = scenes.flatMap((scene) => {
      const lab = protocolOf(labOf(scene.cue));
      const labels = (hide: readonly string[]): string =>
        lab ? labelsOf(clipOfScene(lab, [], { ...scene, hide }, true)!).join() : "";
      // Hiding anything also hides the verdicts, so the comparison is with a name that matches nothing.
      return (scene.hide ?? []).filter((name) => name !== "verdicts" && labels([name]) === labels(["verdicts"]));
    });
    expect(idle).toEqual([]);
  });

  it("uses no name outside its cast", () => {
    const { colours = {}, ...names } = casts;
    expect(Object.values(colours).filter((hue) => !tintHues.some((each) => each === hue))).toEqual([]);
    const article = session.body.replace(/^```cast$[^]*?^```$/m, "").replaceAll(/\]\([^)]*\)/g, "]");
    const mentions = (text: string, name: string): boolean => wordReplacer({ [name]: "\0" })(text).includes("\0");
    const shown = scenes.flatMap((scene) => {
      const texts = protocolOf(labOf(scene.cue)) ? sceneLines(story, scene) : [];
      const pairs = scene.switches.map((rule) => ({ lab: rule.lab, texts: switchLines(story, { scene, rule }) }));
      return [{ lab: labOf(scene.cue), texts }, ...pairs].map((each) => ({ ...each, scene }));
    });
    const problems = shown.flatMap(({ lab = "", texts, scene }) => {
      const { prediction, headline } = scene;
      const questions = prediction?.answers.flatMap(({ text, feedback }) => [text, feedback]) ?? [];
      const text = [headline, ...questions, ...texts].join("\n");
      const cast = Object.entries(names[lab] ?? {});
      const nodes = runOf(scene)?.run.model.nodes.map((node) => protocolOf(lab)?.presenter.word(node) ?? node) ?? [];
      // The text may introduce nodes by their kind, as “datacentres”, or by some of their numbers, as “S1 to S5”.
      const kindOf = (name: string): string => name.replace(/ [A-Z]$| ?\d+$/, "");
      const aliases = (name: string): readonly string[] =>
        name.includes(" ") ? [kindOf(name)] : nodes.filter((other) => kindOf(other) === kindOf(name));
      const isIntroduced = (name: string): boolean => mentions(article, name.length > 1 ? name.toLowerCase() : name);
      const strangers = nodes.filter((name) => mentions(text, name) && !aliases(name).some(isIntroduced));
      const replaced = cast.filter(([word, name]) => !mentions(name, word) && mentions(text, word));
      const chained = cast.filter(([, name]) => cast.some(([word, other]) => other !== name && mentions(name, word)));
      const growing = cast.filter(([word, name]) => mentions(name, word));
      return [
        ...strangers.map((name) => `${lab}: the text never mentions “${name}”. Introduce it, or cast it.`),
        ...replaced.map(([word, name]) => `${scene.id}: “${word}” appears, although the cast calls it “${name}”.`),
        ...[...chained, ...growing].map(([, name]) => `${lab}: “${name}” would be renamed again.`),
      ];
    });
    expect([...new Set(problems)]).toEqual([]);
  });
});
