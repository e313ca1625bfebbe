// A user's own `invention`, which has no stored counterexamples.
import { expect, it } from "vitest";
import { isInvented, resumeGame, saveGame, withResult } from "#simulator/lab-kit/invent/game";
import { checkerOf, walkGames } from "#test/simulations/invent";
import { labFrom } from "#test/support/own-lab";

const labWith = (flaws: string) =>
  labFrom({
    "a.lab.ts": `import { protocol } from "./lab-kit";
export default protocol({
  title: "Lift",
  nodes: ["Lift"],
  settings: { people: { title: "People", min: 1, max: 9, initial: 3 } },
  rules: {
    limit: { title: "Two at most", statement: "A full lift refuses.", protects: "safe" },
    always: { title: "Always count", statement: "It never stops counting.", protects: "safe", settings: { people: 5 },
      proposal: { text: "Refuse just once?", verdict: "breaks", reason: "The next one gets in.", changes: "limit" } },
  },
  init: () => ({ inside: 0, asked: 0 }),
  requests: ({ asked }, _, { settings }) => (asked < settings.people ? [{ type: "enter" }] : []),
  onRequest: ({ inside, asked }, _, { rules }) => {
    const refuses = rules.limit && (rules.always ? inside === 2 : asked === 2);
    return { inside: refuses ? inside : inside + 1, asked: asked + 1 };
  },
  onMessage: {},
  invariants: { safe: { title: "At most two inside", holds: ([lift]) => lift.inside <= 2 } },
  invention: { name: "the lift", naive: "It takes everyone.", flaws: ${flaws} },
});`,
  });

const card = `{ title: "Refuse", text: "Say no." }`;
const flaw = (cards: string): string => `{ question: "When?", cards: { ${cards} } }`;

it("searches for the attack on a wrong repair", () => {
  const lab = labWith(`{ limit: ${flaw(`limit: ${card}, always: ${card}`)} }`);
  const games = [...walkGames(lab, checkerOf(lab, 1000))];
  expect(games.map((game) => [game.design.join(), game.beaten.join(), isInvented(lab, game)])).toEqual([
    ["", "", false],
    ["always", "always", false],
    ["limit", "always", true],
  ]);
});

it.each([
  ["{}", "needs “flaws”"],
  [`{ always: ${flaw("")} }`, "there is no rule “always”"],
  [`{ limit: ${flaw(`limit: ${card}`)} }`, "one for a proposal that changes it"],
  [`{ limit: ${flaw(`limit: ${card}, alwys: ${card}`)} }`, "“alwys”"],
  [`{ limit: ${flaw(`limit: ${card}, always: { title: "Refuse" }`)} }`, "cards.always needs “text”"],
])("rejects the flaws %s", (flaws, problem) => {
  expect(() => labWith(flaws)).toThrow(problem);
});

it("resumes a saved game at the same attack, without repairs that are unknown", () => {
  const lab = labWith(`{ limit: ${flaw(`limit: ${card}, always: ${card}`)} }`);
  const check = checkerOf(lab, 1000);
  for (const game of walkGames(lab, check)) {
    const resumed = resumeGame(lab, saveGame(lab, game));
    expect(withResult(lab, resumed, check(resumed))).toMatchObject({ ...game, phase: { kind: game.phase.kind } });
  }
  const stale = resumeGame(lab, { design: ["always", "gone", "limit"], beaten: ["gone"], attacks: 2 });
  expect(stale).toMatchObject({ design: ["limit"], beaten: [], attacks: 2 });
});

const withOutage = (fields: string) =>
  labWith(
    `{ limit: ${flaw(`limit: ${card}, always: ${card}`)} }, outage: { premise: "P", title: "T", lesson: "L", ${fields} }`,
  );

it.each([
  ["verdict: () => undefined", "outage.moves must be"],
  ["moves: []", "outage.verdict must be"],
  [`moves: [], verdict() {}, remedies: { a: { title: "A", text: "A", reason: "A", without: ["limt"] } }`, "“limt”"],
])("rejects an outage with %s", (fields, problem) => {
  expect(() => withOutage(fields)).toThrow(problem);
});

it("skips an outage that does the design no harm", () => {
  const isPlayed = (isHarmful: boolean) => {
    const lab = withOutage(`moves: [], verdict: () => ({ text: "Stuck.", isHarmful: ${isHarmful} })`);
    return [...walkGames(lab, checkerOf(lab, 1000))].some(({ phase }) => phase.kind === "outage");
  };
  expect([true, false].map(isPlayed)).toEqual([true, false]);
});
