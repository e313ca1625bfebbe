// Conformance tests that run against every simulation, so that a new one is covered automatically.
import { isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { phraseToText } from "#simulator/kernel/phrase";
import { replay, traceHash } from "#simulator/kernel/recording";
import { splitLinks } from "#simulator/lab-kit/guide";
import { openScenario, validateSetup, setupFor } from "#simulator/lab-kit/settings";
import { evaluateMeasure } from "#simulator/lab-kit/sweeps/evaluate-measure";
import { scenarioForMeasure } from "#simulator/lab-kit/sweeps/sweep";
import type { Recording } from "#simulator/kernel/recording";
import type { World } from "#simulator/kernel/world";
import { scenarioRun } from "../scenario-run";
import { testedLabs } from "../selection";

function freeze<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  Object.values(value).forEach(freeze);
  return value;
}

/** Samples about 200 evenly spaced states of a long run. */
function sampleOf({ worlds, length }: Recording<unknown, unknown, unknown>): readonly World<unknown, unknown>[] {
  const stride = Math.ceil((length + 1) / 200);
  return Array.from({ length: Math.floor(length / stride) + 1 }, (_, nth) => worlds[nth * stride]!);
}

describe.each(testedLabs.map((lab) => [lab.id, lab] as const))("lab %s", (_, lab) => {
  const runs = lab.scenarios.map((scenario) => scenarioRun(lab, scenario));
  /** A simulation of a textbook idea has no paper, and therefore no session and no sections to cite. */
  const hasPaper = lab.paper !== "";

  it("has a kebab-case id, a list of simplifications and, if it has a paper, a session", () => {
    expect(lab.id).toMatch(/^[a-z][a-z0-9-]*$/);
    expect(lab.session).toMatch(hasPaper ? /^[a-z][a-z0-9-]*$/ : /^$/);
    expect(lab.simplifications.length).toBeGreaterThan(0);
  });

  if (lab.rules.length > 0)
    it("gives each rule a section and an existing property to protect", () => {
      const setup = setupFor(lab, lab.scenarios[0]!);
      const properties = lab.build(setup).properties.map(({ id }) => id);
      for (const rule of lab.rules) {
        if (hasPaper) expect(rule.section).toMatch(/§|not in this paper/);
        expect(properties).toContain(rule.protects);
      }
    });

  it("uses only declared parameters in its model-checking configurations", () => {
    const named = [lab.smallest, lab.liveness, ...lab.rules.map(({ broken }) => broken)].flatMap((each) =>
      Object.keys(each?.parameters ?? {}),
    );
    expect(named.filter((name) => !lab.parameters.some(({ id }) => id === name))).toEqual([]);
  });

  it("rejects unknown parameters, unknown rules and invalid values", () => {
    const setup = setupFor(lab, lab.scenarios[0]!);
    expect(validateSetup(lab, setup)).toEqual([]);
    expect(validateSetup(lab, { ...setup, parameters: { ...setup.parameters, nonsense: 1 } }).join()).toContain(
      "nonsense",
    );
    expect(validateSetup(lab, { ...setup, off: ["no such rule"] }).join()).toContain("no such rule");
    expect(validateSetup(lab, { ...setup, seed: 0.5 }).join()).toContain("seed");
    const broken = { ...setup, parameters: Object.fromEntries(lab.parameters.map(({ id }) => [id, "?"])) };
    expect(validateSetup(lab, broken)).toHaveLength(lab.parameters.length);
    expect(() => openScenario(lab, lab.scenarios[0]!, broken)).toThrow("must be");
  });

  it("has no dead link in its own guide, if it has one", () => {
    const links = lab.guide
      .flatMap(({ paragraphs }) => paragraphs)
      .flatMap((paragraph) => splitLinks(paragraph))
      .filter(({ kind }) => kind === "link");
    const lost = links.filter((link) => {
      const scenario = lab.scenarios.find(({ id }) => link.kind === "link" && id === link.scenario);
      return (
        !scenario ||
        (link.kind === "link" && link.moment !== undefined && !scenario.moments.some(({ id }) => id === link.moment))
      );
    });
    expect(lost).toEqual([]);
    expect(lab.guide.flatMap(({ paragraphs }) => paragraphs).join("")).not.toMatch(/\]\s*\(?#|\[\]/);
  });

  it("has measures if it is a network, each with a scenario that yields a value", () => {
    const isNetwork = !lab.presenter.alone;
    expect(lab.measures.length > 0).toBe(isNetwork);
    const missed = lab.measures.filter((measure) => {
      const scenario = scenarioForMeasure(lab, measure.id, undefined);
      if (!scenario) throw new Error(`No scenario without a script comes to the measure “${measure.id}”.`);
      return evaluateMeasure(measure, scenarioRun(lab, scenario), setupFor(lab, scenario)) === undefined;
    });
    expect(missed.map(({ id }) => id)).toEqual([]);
  });

  it("loses in a crash every value that a node's card labels as in memory", () => {
    const run = runs[0]!;
    const inMemory = ({ nodes }: World<unknown, unknown>, id: string): readonly string[] =>
      lab.presenter
        .node(nodes[id]!.state, id)
        .lines.filter(({ kept }) => kept === "memory")
        .map(({ label, value }) => `${label}: ${value}`);
    const survives = sampleOf(run)
      .filter(({ budget }) => budget.crash > 0)
      .flatMap((world) =>
        Object.keys(world.nodes)
          .filter((id) => world.nodes[id]!.up)
          .flatMap((node) => {
            const back = (["crash", "restart"] as const).reduce(
              (now, type) => run.model.next(now, { type, node }, ([first]) => first!, 0),
              world,
            );
            return inMemory(back, node).filter(
              (line) => inMemory(world, node).includes(line) && !inMemory(run.model.init, node).includes(line),
            );
          }),
      );
    expect([...new Set(survives)]).toEqual([]);
  });

  const texts = runs.flatMap((run) =>
    sampleOf(run).flatMap(({ nodes, timers }) => [
      ...timers.map(({ timer, node }) => lab.presenter.timeout(timer, node)),
      ...Object.entries(nodes).flatMap(([id, { state }]) =>
        run.model.protocol.inputs(state, id).map((request) => lab.presenter.request(request, id)),
      ),
    ]),
  );
  if (texts.length > 0)
    it("has an event sentence and a command label for every request and timeout", () => {
      const [events, commands] = [texts.map(({ event }) => event), texts.map(({ command }) => command)].map(
        (phrases) => [...new Set(phrases.map((phrase) => phraseToText(phrase)))],
      );
      for (const text of events!) {
        expect(text).toMatch(/^\p{Lu}.*\.$/u);
        expect(text).not.toContain("receives the request");
      }
      for (const text of commands!) expect(text).toMatch(/^\p{Lu}.*[^.]$/u);
    });

  describe.each(lab.scenarios.map((each, at) => [each.id, each, runs[at]!] as const))(
    "scenario %s",
    (_, scenario, run) => {
      it("demonstrates its claim", () => {
        expect(scenario.shows(run)).toBe(true);
      });

      it.each(scenario.predictions ?? [])(
        "reaches the question $ask, which has one correct answer, with a reason",
        ({ ask, when, answers }) => {
          const at = run.events.findIndex((event, index) => when(event, run.worlds[index + 1]!, run.worlds[index]!));
          expect({ ask, asked: at >= 0 }).toEqual({ ask, asked: true });
          expect(answers.length).toBeGreaterThan(1);
          const right = answers.filter(({ holds }) => holds(run.events[at]!, run.worlds[at + 1]!, run.worlds[at]!));
          expect({ ask, answers: right.length }).toEqual({ ask, answers: 1 });
          expect(right[0]?.reason, `the reason for “${right[0]?.text}”`).toMatch(/^\p{L}.*\.$/u);
        },
      );

      if (scenario.moments.length > 0)
        it("reaches its key steps in the listed order", () => {
          const found = scenario.moments.map((moment) =>
            run.events.findIndex((event, index) => moment.when(event, run.worlds[index + 1]!, run.worlds[index]!)),
          );
          expect(found).not.toContain(-1);
          expect(found).toEqual([...found].sort((a, b) => a - b));
        });

      it("is deterministic, and replays from its steps", () => {
        expect(traceHash(scenarioRun(lab, scenario))).toBe(traceHash(run));
        const setup = setupFor(lab, scenario);
        const saved = JSON.parse(JSON.stringify(run.steps));
        expect(traceHash(replay(lab.build(setup), run.timing, setup.seed, saved))).toBe(traceHash(run));
      });

      it("has JSON-serialisable states that are never mutated", () => {
        const setup = setupFor(lab, scenario);
        const frozen = openScenario(lab, scenario, setup);
        freeze(frozen.worlds[0]);
        for (const step of run.steps) {
          frozen.append(step);
          freeze(frozen.last);
        }
        expect(JSON.parse(JSON.stringify(frozen.last))).toEqual(frozen.last);
      });

      it("enables the same actions in equal states", () => {
        const model = lab.build(setupFor(lab, scenario));
        const unlike = sampleOf(run).filter(
          (world) => !isDeepStrictEqual(model.enabled(structuredClone(world)), model.enabled(world)),
        );
        expect(unlike).toEqual([]);
      });

      it("labels every state field and message, and explains steps in sentences that cite a section", () => {
        const { presenter } = lab;
        const labels = sampleOf(run).flatMap(({ nodes }) =>
          Object.entries(nodes).flatMap(([id, { state }]) => presenter.node(state, id).lines.map(({ label }) => label)),
        );
        const terms = run.events.flatMap(({ sent }) => sent.map(({ message }) => presenter.message(message).term));
        expect([...new Set([...labels, ...terms])]).not.toContain("");
        const explanations = run.events.flatMap((event) => event.explanations);
        for (const text of new Set(explanations.map(({ phrase }) => phraseToText(phrase))))
          expect(text).toMatch(/^\S.*\.$/);
        if (!hasPaper) return;
        // What the paper does not say has no section, and is marked as ours.
        const cited = explanations.filter(({ phrase }) => !phraseToText(phrase).startsWith("In this simulation, "));
        for (const section of new Set(cited.map((each) => each.section))) expect(section).toMatch(/§/);
      });
    },
  );
});
