// The metadata that the host and sessions extract from a simulation's source without running it.
import { describe as group, expect, it } from "vitest";
import { extractDescription } from "#simulator/lab-kit/compiler/describe";
import { labFrom, template } from "#test/support/own-lab";

const described = (text: string) => extractDescription("a.lab.ts", text, "a");

group("extractDescription", () => {
  it.each(["two-phase-commit", "paxos-b3", "register-quorum", "clocks-receive", "commit-timeout", "spanner-wait"])(
    "matches the metadata of the running simulation for %s",
    (name) => {
      const text = template(name);
      const { title, summary, paper, session, scenarios, rules } = labFrom({ "a.lab.ts": text });
      const told = scenarios.map(({ id, title: called, watch, moments }) => ({
        id,
        title: called,
        watch,
        moments: moments.map((moment) => ({ id: moment.id, title: moment.title })),
      }));
      expect(described(text)).toEqual({
        title,
        summary,
        paper,
        session,
        scenarios: told,
        declaredRules: rules.map(({ id }) => id),
        statedRules: [],
      });
    },
  );

  it("marks the description as partial when scenarios are computed", () => {
    const scenarios = (text: string) => described(`protocol({ title: "A \\"b\\"", scenarios: ${text}, nodes: [] })`);
    expect(scenarios('{ one: { title: "One" } }')).toMatchObject({ title: 'A "b"', scenarios: [{ title: "One" }] });
    expect(scenarios('{ one: { title: "One" } }')).not.toHaveProperty("partial");
    for (const computed of ["all", "{ ...others }", "{ one }", "{ one: one() }", "{ one: { title, moments } }"])
      expect(scenarios(computed)).toMatchObject({ partial: true });
  });

  it("defaults to the file's name as the title, and to one scenario", () => {
    expect(described("protocol({ nodes: [] })")).toMatchObject({
      title: "a",
      scenarios: [{ id: "start", title: "a" }],
    });
    expect(described("export const x = 1;")).toMatchObject({ title: "a" });
  });
});
