// Links round-trip and stay within the length limit, and invalid links are refused with a message.
import { describe, expect, it } from "vitest";
import { type DeepLink, linkCharactersMax, readLink, writePlaceLink, writeRunLink } from "#programs/wire/link-text";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { shortRun } from "#simulator/lab-kit/runs/write-run";
import { anyRun } from "#test/simulations/any-run";
import { scenarioOf } from "#test/simulations/scenario-run";

const base = "vscode://idsrg.reading-group";
const lab = paxos as Lab;

/** Returns the path and query as VS Code passes them to a URI handler: split, and decoded once. */
function arrived(link: string): readonly [path: string, query: string] {
  const url = new URL(link);
  return [url.pathname, decodeURIComponent(url.search.slice(1))];
}

const again = async (run: SavedRun): Promise<unknown> => {
  const link = await readLink(...arrived(await writeRunLink(base, run)));
  return link.kind === "run" ? link.run : link;
};

describe("run links", () => {
  it("uses readable query parameters for a run without custom steps", async () => {
    expect(
      await writeRunLink(base, { lab: "paxos", scenario: "b3-bites", off: ["B3", "promise"], seed: 9, step: 12 }),
    ).toBe(`${base}/run?lab=paxos&scenario=b3-bites&seed=9&step=12&off=B3,promise`);
  });

  it.each([
    ["of a scenario", { lab: "paxos", scenario: "b3-bites" }],
    ["at a moment", { lab: "paxos", scenario: "b3-bites", moment: "b3-bites" }],
    ["with an empty list of disabled rules", { lab: "paxos", scenario: "without-b3", off: [] }],
    ["with settings", { lab: "paxos", parameters: { priests: 3, messengers: "hostile" }, seed: -4 }],
    [
      "with reserved URL characters in its names",
      { lab: "paxos", scenario: "a&b=c?d#e %41", off: ["B,1", "Γ"], moment: "x y" },
    ],
    ["with steps", shortRun(anyRun(lab, scenarioOf(lab, "b3-bites"), 5, 30, { off: ["B3"], seed: 9 }))],
  ])("round-trips a run %s", async (_, run) => expect(await again(run)).toEqual(run));

  it("keeps a 100-step run with many user actions under half the length limit", async () => {
    const run = shortRun(anyRun(lab, scenarioOf(lab, "hostile-messengers"), 8, 100));
    expect(run.steps?.length).toBeGreaterThan(10);
    expect((await writeRunLink(base, run)).length).toBeLessThan(linkCharactersMax / 2);
  });

  it.each([
    ["/run", "", "This link cannot be opened. “lab” must be the ID of a simulation."],
    ["/run", "lab=paxos&seed=1e9", "This link cannot be opened. “seed” must be a whole number."],
    [
      "/run",
      "lab=paxos&check=yes",
      "This link cannot be opened. “check” must be the value that was saved with the run.",
    ],
    [
      "/run",
      "lab=paxos&more=AAAA",
      "This link is damaged, and its run cannot be opened. Check that you copied the whole link.",
    ],
    ["/run", "lab", "This link is damaged. Copy it again."],
    ["/quit", "now=1", "This link does not point to a run, session, discussion point, note or paper."],
    ["", "", "This link does not point to a run, session, discussion point, note or paper."],
    ["/session", "", "This link is incomplete: the session is missing."],
    ["/point", "id=../../etc", "This link is incomplete: the discussion point is missing."],
    ["/note", "id=n-a&session=<b>", "This link is incomplete: the note is missing."],
    ["/run", `lab=${"x".repeat(20_000)}`, "This link is not valid: it is too long."],
  ])("refuses %s?%s: %s", async (path, query, sentence) => {
    expect(await readLink(path, query)).toEqual({ kind: "refused", sentence });
  });

  it("reports a truncated link as damaged, wherever it was cut", async () => {
    const whole = await writeRunLink(base, shortRun(anyRun(lab, scenarioOf(lab, "b3-bites"), 5, 30)));
    const begins = whole.indexOf("more=") + 8;
    for (let end = begins; end < whole.length; end += 7) {
      const answer = await readLink(...arrived(whole.slice(0, end)));
      expect(answer, String(end)).toMatchObject({ kind: "refused", sentence: expect.stringContaining("damaged") });
    }
  });
});

describe("session, point and note links", () => {
  it.each<Exclude<DeepLink, { readonly kind: "run" | "paper" }>>([
    { kind: "session", id: "s2", season: "summer-2021" },
    { kind: "point", id: "s2.paxos.1", season: "summer 2021" },
    { kind: "note", id: "n-abc", session: "s2", season: "зима" },
  ])("round-trips a $kind link", async (link) => {
    expect(await readLink(...arrived(writePlaceLink(base, link)))).toEqual(link);
  });
});
