// The starter files for users: the example behaves as its guide says, and each exercise distinguishes wrong answers
// from right ones.
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { defaultSearchBounds } from "#simulator/checker/search/bounds";
import { anyProperty } from "#simulator/checker/search/exploration";
import {
  interpretAblation,
  runFromPath,
  searchSafety,
  modelCheckingSetup,
  type SafetyRequest,
  type SafetyResult,
  ablationRequest,
} from "#simulator/lab-kit/checks/ablation";
import { gradeExercise, describeGrade } from "#simulator/lab-kit/checks/grade";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import { replayRun } from "#simulator/lab-kit/runs/replay";
import { diagramOfRun } from "#simulator/lab-kit/story/diagram-of-run";
import { openScenario, setupFor } from "#simulator/lab-kit/settings";
import { surveyLab } from "#simulator/lab-kit/checks/survey/survey";
import { paperExamples, starterExample } from "#simulations/examples";
import { exercises as offered } from "#simulations/exercises";
import { diagramShapes } from "#simulator/views/diagram/diagram";
import { labFrom, template } from "#test/support/own-lab";
import { defectsOf } from "#test/simulator/views/diagram-defects";

const root = join(import.meta.dirname, "../../..");
const begun = /return todo\("[^"]*"\);/;

const tutorial = readFileSync(join(root, "docs/reference/write-your-own-simulation.md"), "utf8");
const blocks = [...tutorial.matchAll(/^```ts\n([^]*?)^```/gm)].map(([, code]) => code);
const [excerpt = "", proposal, ...snippets] = blocks;
/** The template with the tutorial's proposal, and its picture and other code in place of the picture. */
const followedTutorial = template("two-phase-commit")
  .replace('rule: "unanimous"', 'rule: "explicit" | "unanimous"')
  .replace("  rules: {\n", (opening) => opening + proposal)
  .replace(/^ {2}picture: [^]*?^ {2}\},\n/m, () => snippets.join(""));

function searched(lab: UserLab, question: SafetyRequest): SafetyResult {
  const search = searchSafety(lab, question);
  for (;;) {
    const step = search.next();
    if (step.done) return step.value;
  }
}

function gradeWith(name: string, written: string): string {
  const text = template(name);
  const lab = labFrom({ "answer.lab.ts": text.replace(begun, written) });
  const setup = modelCheckingSetup(lab);
  return describeGrade(
    gradeExercise(lab, setup, searched(lab, { setup, bounds: defaultSearchBounds, until: anyProperty })),
  );
}

/** Returns the words in the last picture of the first scenario. */
function lastWords(text: string): readonly string[] {
  const lab = labFrom({ "own.lab.ts": text });
  const { setup, recording: run } = replayRun(lab, { lab: lab.id });
  const diagram = diagramOfRun({ lab, setup, run, cursor: run.length }, { width: 900, height: 480 });
  return diagramShapes(diagram).flatMap((shape) => (shape.kind === "text" ? shape.text : []));
}

function pictureDefects(text: string): readonly string[] {
  const lab = labFrom({ "answer.lab.ts": text });
  const defects = lab.scenarios.flatMap((scenario) => {
    const setup = setupFor(lab, scenario);
    const run = openScenario(lab, scenario, setup);
    run.run(scenario.steps);
    return [336, 900].flatMap((width) => {
      const diagramAt = (cursor: number) => diagramOfRun({ lab, setup, run, cursor }, { width, height: 480 });
      return run.worlds.flatMap((_, cursor) => defectsOf(diagramAt(cursor), diagramAt(0)));
    });
  });
  const error = lab.picture ? lab.thrown()?.message : "no picture";
  return [...new Set(defects), ...(error === undefined ? [] : [error])];
}

it("the templates, the tutorial and copied built-ins type-check against the shipped declarations without a tsconfig", async () => {
  const folder = mkdtempSync(join(tmpdir(), "templates-"));
  try {
    cpSync(join(root, "media/examples/simulations"), folder, { recursive: true });
    const script: string = "../../../scripts/build/lab-kit.mjs";
    const { kitDeclarations, simulationSources } = await import(script);
    writeFileSync(join(folder, "lab-kit.d.ts"), kitDeclarations());
    writeFileSync(join(folder, "tutorial.lab.ts"), followedTutorial);
    for (const [id, { entry, modules }] of Object.entries<{ entry: string; modules: object }>(simulationSources())) {
      mkdirSync(join(folder, id));
      for (const [path, text] of Object.entries({ [`my-${id}.lab.ts`]: entry, ...modules }))
        writeFileSync(join(folder, path), text);
    }
    const options = "--noEmit --strict --noUnusedLocals --target es2022 --module esnext --moduleResolution bundler";
    const compiler = join(root, "node_modules/typescript/bin/tsc");
    const { stdout, status } = spawnSync(
      process.execPath,
      [compiler, ...options.split(" "), "--types", "", ...readdirSync(folder).filter((name) => name.endsWith(".ts"))],
      {
        encoding: "utf8",
        cwd: folder,
      },
    );
    expect([stdout, status]).toEqual(["", 0]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it("the tutorial's excerpt has only lines of the example", () => {
  const linesOf = (text: string): readonly string[] => text.split("\n").map((line) => line.trim());
  const example = linesOf(template("two-phase-commit"));
  expect(excerpt).toContain("onMessage");
  expect(linesOf(excerpt).filter((line) => !example.includes(line))).toEqual([]);
});

it("the tutorial's picture shows each node's vote", () => {
  expect(pictureDefects(followedTutorial)).toEqual([]);
  expect(lastWords(followedTutorial)).toEqual(["C", "P1", "P2", "yes", "yes", "yes"]);
});

it("two-phase commit is correct, and each of its rules is needed", () => {
  const lab = labFrom({ "own.lab.ts": template("two-phase-commit") });
  expect(smokeTest(lab)).toBeUndefined();
  const setup = modelCheckingSetup(lab);
  expect(gradeExercise(lab, setup, searched(lab, { setup, bounds: defaultSearchBounds })).kind).toBe("correct");
  const steps = lab.rules.map((rule) => {
    const question = ablationRequest(lab, rule, defaultSearchBounds);
    return interpretAblation(lab, rule, question, searched(lab, question)).run?.length;
  });
  expect(steps).toEqual([4, 6]);
});

it("two-phase commit has a legible picture at every step", () => {
  expect(pictureDefects(template("two-phase-commit"))).toEqual([]);
});

it("every example and exercise file is offered to the user", () => {
  const files = readdirSync(join(root, "media/examples/simulations"))
    .filter((name) => !name.startsWith("."))
    .map((name) => name.replace(".lab.ts", ""));
  expect([...[...offered, ...paperExamples].map(({ id }) => id), starterExample].toSorted()).toEqual(files.toSorted());
});

describe("the one-file protocols", () => {
  it.each(paperExamples)("$id is correct, and its scenarios can be played and drawn", ({ id }) => {
    const lab = labFrom({ "own.lab.ts": template(id) });
    expect(smokeTest(lab)).toBeUndefined();
    const setup = modelCheckingSetup(lab);
    expect(gradeExercise(lab, setup, searched(lab, { setup, bounds: defaultSearchBounds })).kind).toBe("correct");
    expect(runToEnd(surveyLab(lab, { ...defaultSearchBounds, statesMax: 20_000 }))).toMatchObject({
      finding: undefined,
      covered: { warnings: [] },
    });
    if (lab.picture) expect(pictureDefects(template(id))).toEqual([]);
  });

  it.each([
    ["short-raft", "isOnMajority && termAt(s, N) === s.currentTerm", "isOnMajority", "leaderCompleteness"],
    ["short-raft", "lastLogTerm === ownLastTerm ?", "true ?", "leaderCompleteness"],
    ["short-raft", "volatile: [", 'volatile: ["votedFor", ', "electionSafety"],
    [
      "short-raft",
      "Math.min(leaderCommit, lastNewIndex)",
      "Math.min(leaderCommit, s.log.length)",
      "stateMachineSafety",
    ],
    ["short-paxos", "b.n - a.n", "a.n - b.n", "agreement"],
    ["short-paxos", "volatile: [", 'volatile: ["promised", ', "agreement"],
  ])("in %s, replacing %j with %j violates %s", (id, right, wrong, property) => {
    expect(template(id).split(right)).toHaveLength(2);
    const lab = labFrom({ "own.lab.ts": template(id).replace(right, wrong) });
    expect(runToEnd(surveyLab(lab, defaultSearchBounds)).finding).toMatchObject({ property });
  });
});

const exercises = {
  "paxos-b3": [
    ["return own;", "violated"],
    ["return lastVotes.find((vote) => vote !== null)?.decree ?? own;", "violated"],
    [
      "return lastVotes.filter((vote) => vote !== null).sort((a, b) => a.ballot - b.ballot)[0]?.decree ?? own;",
      "violated",
    ],
    ['return "x";', "too careful"],
    [
      "return lastVotes.filter((vote) => vote !== null).sort((a, b) => b.ballot - a.ballot)[0]?.decree ?? own;",
      "correct",
    ],
  ],
  "raft-vote": [
    ["return candidate.index >= voter.index;", "violated"],
    ["return candidate.term >= voter.term;", "violated"],
    ["return candidate.term >= voter.term && candidate.index >= voter.index;", "too careful"],
    [
      "return candidate.term === voter.term ? candidate.index > voter.index : candidate.term > voter.term;",
      "too careful",
    ],
    ["return candidate.term === voter.term ? candidate.index >= voter.index : candidate.term > voter.term;", "correct"],
  ],
  "raft-commit": [
    ["return replicas > servers / 2;", "violated"],
    ["return entryTerm === currentTerm;", "violated"],
    ["return replicas === servers;", "too careful"],
    ["return replicas > servers / 2 && entryTerm === currentTerm;", "correct"],
  ],
  "register-quorum": [
    ["return answers >= replicas / 2;", "violated"],
    ["return answers >= 1;", "violated"],
    ["return answers === replicas;", "too careful"],
    ["return answers > replicas / 2;", "correct"],
  ],
  "clocks-receive": [
    ["return clock + 1;", "violated"],
    ["return Math.max(clock, timestamp);", "violated"],
    ["return timestamp + 1;", "violated"],
    ["return Math.max(clock, timestamp) + 1;", "correct"],
    ["return clock + timestamp + 1;", "correct"],
  ],
  "commit-timeout": [
    ['return "abort";', "violated"],
    ['return voted ? "abort" : "wait";', "violated"],
    ['return "wait";', "too careful"],
    ['return voted ? "wait" : "abort";', "correct"],
  ],
  "dynamo-clocks": [
    ["return true;", "violated"],
    ["return false;", "violated"],
    ["return a.reduce((x, y) => x + y) > b.reduce((x, y) => x + y);", "violated"],
    ["return a.some((count, at) => count > b[at]);", "violated"],
    ["return a.every((count, at) => count > b[at]);", "violated"],
    ["return a[0] >= b[0] && a[1] >= b[1];", "violated"],
    ["return a.every((count, at) => count >= b[at]);", "correct"],
  ],
  "spanner-wait": [
    ["return true;", "violated"],
    ["return now > timestamp;", "violated"],
    ["return now - epsilon >= timestamp;", "violated"],
    ["return false;", "too careful"],
    ["return now - epsilon > timestamp;", "correct"],
  ],
} satisfies Readonly<Record<string, readonly (readonly [written: string, verdict: string])[]>>;

const sessions = readdirSync(join(root, "sessions"), { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".md"))
  .map((path) => readFileSync(join(root, "sessions", path), "utf8"));

describe.each(Object.entries(exercises))("exercise %s", (name, answers) => {
  it("belongs to the session whose guide offers it", () => {
    const guides = sessions
      .filter((text) => text.includes(`(lab:${name})`) || text.includes(`- write: ${name}\n`))
      .map((text) => /^id: (.+)$/m.exec(text)?.[1]);
    expect(guides).toEqual([labFrom({ "answer.lab.ts": template(name) }).session]);
  });

  it("is graded “not written yet” while its placeholder remains", () => {
    const todo = begun.exec(template(name))?.[0] ?? "";
    expect(gradeWith(name, todo)).toMatch(/^not written yet: .+\? \(answer\.lab\.ts:\d+\)$/);
  });

  it("has a legible picture at every step of its solution", () => {
    const [solution = ""] = answers.find(([, verdict]) => verdict === "correct") ?? [];
    expect(pictureDefects(template(name).replace(begun, solution))).toEqual([]);
  });

  it("has a legible picture at the end of a counterexample", () => {
    const lab = labFrom({ "answer.lab.ts": template(name).replace(begun, answers[0]![0]) });
    const setup = modelCheckingSetup(lab);
    const { violations } = searched(lab, { setup, bounds: defaultSearchBounds, until: anyProperty });
    const run = runFromPath(lab, setup, violations[0]!.path);
    const diagramAt = (cursor: number) => diagramOfRun({ lab, setup, run, cursor }, { width: 336, height: 480 });
    expect(defectsOf(diagramAt(run.length), diagramAt(0))).toEqual([]);
    expect(lab.thrown()).toBeUndefined();
  });

  it("has a solution that also passes the survey", () => {
    const [solution = ""] = answers.find(([, verdict]) => verdict === "correct") ?? [];
    const lab = labFrom({ "answer.lab.ts": template(name).replace(begun, solution) });
    expect(runToEnd(surveyLab(lab, defaultSearchBounds))).toMatchObject({
      finding: undefined,
      covered: { warnings: [] },
    });
  });

  it.each(answers)("grades `%s` as %s", (written, verdict) => {
    expect(gradeWith(name, written)).toMatch(new RegExp(`^${verdict}`));
  });
});
