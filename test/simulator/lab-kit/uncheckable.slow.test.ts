// A careless mistake in a user's simulation never earns the verdict "holds", directly or in the sandbox.
import { describe, expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { modelCheckingSetup } from "#simulator/lab-kit/checks/ablation";
import { plainCheck } from "#simulator/lab-kit/checks/plain-check";
import { safetyScope } from "#simulator/lab-kit/checks/search-scope";
import { smokeTest } from "#simulator/lab-kit/checks/smoke-test";
import type { UserLab } from "#simulator/lab-kit/user-lab";
import { labFrom, sandboxedLabFrom } from "#test/support/own-lab";

/** The parts of a lock that every node takes. Each is on the line that its comment gives. */
const parts = {
  top: "", // 2
  init: "() => ({ locked: false, role: 'idle', votes: [], count: 0 })", // 5
  requests: "(state) => (state.locked ? [] : [{ type: 'take' }])", // 6
  take: "return { ...state, locked: true };", // 7
  holds: "(all) => all.filter((each) => each.locked).length <= 1", // 9
  beside: "", // 10
  more: "", // 11
};
type Parts = Partial<typeof parts>;

function lock(changes: Parts): Record<string, string> {
  const { top, init, requests, take, holds, beside, more } = { ...parts, ...changes };
  const text = `import { draw, memoize, oncePerRun, protocol, request } from "./lab-kit";
${top}
export default protocol({
  title: "Lock", nodes: ["A", "B", "C"], settings: { limit: ["Limit", 1, 1, 1] },
  init: ${init},
  requests: ${requests},
  onRequest(state, asked, here) { ${take} },
  onMessage: { Note: (state, message) => { message.seen.push(1); }, Ping: (state, ping, from, here) => here.send("A", ping) },
  invariants: { mutex: { title: "One holder", holds: ${holds},
    ${beside} } },
  ${more}
  scenarios: { one: { title: "One", schedule: [request(0, "A", { type: "take" })] } },
});`;
  return { "lock.lab.ts": text };
}

function check(lab: UserLab) {
  smokeTest(lab);
  return runToEnd(plainCheck(lab, { statesMax: 1000, bytesMax: 2 ** 22 }, () => 0));
}

/** A handler that takes the lock only if no other node has run `claim`. */
const unless = (isTaken: string, claim: string): string =>
  `if (${isTaken}) return state; ${claim}; return { ...state, locked: true };`;
const onlyA = "return here.self === 'A' ? { ...state, locked: true } : { ...state, count: 1 };";
const linearizable = "}, atomic: { title: 'Atomic', history: 'linearizable'";
const board = "draw.board(draw.server('A'), { description: 'A' })";

const [changes, mutated, earlier] = ["changes while the simulation runs", "must not be mutated", "an earlier call"];
// prettier-ignore
const mistakes: readonly (readonly [name: string, parts: Parts, line: number, reason: string])[] = [
  ["filter for every", { holds: "(all) => all.filter((each) => !each.locked)" }, 9, "true or false, but returned an array"],
  ["no return", { holds: "(all) => { all.every((each) => !each.locked); }" }, 9, "returned nothing"],
  ["a count", { holds: "(all) => all.length" }, 9, "returned 3"],
  ["an uncalled function", { holds: "() => (all) => all.length > 9" }, 9, "returned a function"],
  ["an async invariant", { holds: "async (all) => all.length > 9" }, 9, "“async”"],
  ["no return in a callback", { holds: "(all) => !all.some((each) => { each.locked; })" }, 9, "“some” returns nothing"],
  ["an array as a test", { holds: "(all) => all.every((a) => all.filter((b) => a === b))" }, 9, "returns an array"],
  ["an array as a count", { holds: "(all) => !(all.filter((each) => each.locked) > 1)" }, 9, "returns an array"],
  ["a goal that is no boolean", { take: onlyA, more: "reachable: { held: { title: 'Held', holds: (all) => all.find((each) => each.locked) } }," }, 11, "returned nothing"],
  ["a scope without a return", { beside: "applies: (all) => { all.length > 0; }" }, 10, "returned nothing"],
  ["a scope that is empty", { beside: "applies: (all) => all.length > 3" }, 10, "never evaluated"],
  ["an invariant given twice", { beside: "}, mutex: { title: 'Other', holds: () => true" }, 10, "given twice"],
  ["a history without operations", { take: onlyA, beside: "}, once: { title: 'Once', history: (events) => events.length < 2" }, 10, "no operation ever completes"],
  ["a misspelt field", { holds: "(all) => all.filter((each) => each.lockd).length <= 1" }, 9, "reads “lockd”"],
  ["the array taken for a state", { holds: "(state) => !state.locked" }, 9, "an array of all"],
  ["the array destructured as a state", { holds: "({ locked }) => !locked" }, 9, "an array of all"],
  ["for…in", { holds: "(all) => { for (const each in all) if (each.locked) return false; return true; }" }, 9, "for…in loop"],
  ["the array indexed by a name", { holds: "(all) => !(all['A']?.locked && all['B']?.locked)" }, 9, "“stateOf”"],
  ["the array indexed by each name", { holds: "(all, run) => run.nodes.filter((id) => all[id]?.locked).length <= 1" }, 9, "“stateOf”"],
  ["the array indexed in a loop over names", { holds: "(all, run) => { for (const id of run.nodes) if (all?.[id]) return false; return true; }" }, 9, "“stateOf”"],
  ["a boolean compared with a string", { holds: "(all) => all.filter((each) => each.locked === 'true').length <= 1" }, 9, "“locked” is a boolean"],
  ["an object without a return", { take: "if (here.self !== 'A') ({ ...state, locked: true }); else return { ...state, locked: true };" }, 7, "Add “return”"],
  ["an unknown kind of operation", { take: `here.invoke('get'); here.respond(1); ${onlyA}`, beside: linearizable }, 7, "invokes “get”"],
  ["a return from forEach around a callback", { holds: "(all) => { all.forEach((a) => { if (all.some((b) => a !== b && b.locked)) return false; }); return true; }" }, 9, "“forEach” ignores"],
  ["a condition returned to forEach", { holds: "(all) => { all.forEach(function (each) { return !each.locked; }); return true; }" }, 9, "“forEach” ignores"],
  ["a condition as the body of forEach", { holds: "(all) => { all.forEach(each => each.count <= 1); return true; }" }, 9, "“forEach” ignores"],
  ["a return from forEach", { holds: "(all) => { all.forEach((each) => { if (each.locked) return false; }); return true; }" }, 9, "“forEach” ignores"],
  ["a field that only the definition has", { holds: "(all) => all.every((each) => !each.holds)" }, 9, "reads “holds”"],
  ["a misspelt volatile field", { take: onlyA, more: "volatile: ['count', 'vots']," }, 11, "“vots”"],
  ["a network that is never quiet", { take: "here.send('A', { type: 'Ping' }); return { ...state, locked: true };", beside: "whenQuiet: true" }, 9, "the messages never stop"],
  ["a misspelt pattern", { holds: "(all) => all.filter(({ lockd }) => lockd).length <= 1" }, 9, "reads “lockd”"],
  ["size for length", { holds: "(all) => !(all.filter((each) => each.locked).size > 1)" }, 9, "reads “size”"],
  ["a misspelt value", { take: "return { ...state, locked: true, role: 'owner' };", holds: "(all) => all.filter((each) => each.role === 'Owner').length <= 1" }, 9, "“Owner”"],
  ["a misspelt setting", { take: "return { ...state, count: 1, locked: here.settings.limt > 0 };" }, 7, "reads “limt”"],
  ["a misspelt write", { take: "return { ...state, lokced: true };" }, 7, "Did you mean “locked”?"],
  ["a sum with a missing field", { take: "return { ...state, count: state.votes[0] + 1 };" }, 7, "“count” NaN"],
  ["a handler without a return", { take: "const next = { ...state, locked: true };" }, 6, "No node's state changes"],
  ["a handler that returns a boolean", { take: "return true;" }, 7, "must return the node's state"],
  ["a timer without a handler", { take: "here.setTimer('enter', 9); return { ...state, count: 1 };" }, 7, "no “onTimer”"],
  ["a history variable without a return", { take: onlyA, more: "historyVariables: { votes: (past) => { [...past]; } }," }, 11, "returned nothing"],
  ["a block for an object", { init: "() => { locked: false }" }, 5, "braces are a block"],
  ["requests that throw later", { take: onlyA, requests: "(state) => state.count ? state.votes[0].list : [{ type: 'take' }]" }, 6, "requests: "],
  ["a module variable", { top: "let holder = null;", take: unless("holder", "holder = here.self") }, 2, `“holder” ${changes}`],
  ["an exported variable", { top: "export var taken = 0;", take: unless("taken", "taken++") }, 7, mutated],
  ["a destructuring assignment", { top: "let holder;", take: unless("holder", "[holder] = [1]") }, 2, changes],
  ["a variable that only a search changes", { top: "let seen;", take: `if (here.self === 'C') seen = true; ${onlyA}` }, 2, changes],
  ["a closure", { top: "const next = (() => { let id = 0; return () => id++; })();", take: unless("next()", "") }, 2, changes],
  ["a captured parameter", { top: "const from = (id) => () => id++, next = from(0);", take: unless("next()", "") }, 2, changes],
  ["a private field", { top: "class Ids { #id = 0; next() { return this.#id++; } } const ids = new Ids();", take: unless("ids.next()", "") }, 2, changes],
  ["a private static field", { top: "class Ids { static #id = 0; static next() { return Ids.#id++; } }", take: unless("Ids.next()", "") }, 2, changes],
  ["a typed array", { top: "const flags = new Uint8Array(1);", take: unless("flags[0]", "flags[0] = 1") }, 2, changes],
  ["a global regular expression", { top: "const name = /[A-C]/g;", take: unless("!name.test(here.self)", "") }, 2, changes],
  ["a variable for each run", { top: "const ids = oncePerRun(() => { let id = 0; return () => id++; });", take: unless("ids(here)()", "") }, 2, changes],
  ["a module object", { top: "const shared = { inner: {} };", take: unless("shared.inner.by", "shared.inner.by = 1") }, 7, mutated],
  ["a module Set", { top: "const taken = new Set();", take: unless("taken.size", "taken.add(1)") }, 2, changes],
  ["a Map in a closure", { top: "function make() { const by = new Map(); return () => by; } const map = make();", take: unless("map().has(1)", "map().set(1, 1)") }, 7, earlier],
  ["a module variable with an object", { top: "let holder;", take: unless("holder", "holder = { id: here.self }") }, 7, earlier],
  ["a module Map that decides a message", { top: "const by = new Map();", take: `if (by.size) here.setTimer('again', 1); by.set(1, 1); ${onlyA}`, more: "onTimer() {}," }, 7, earlier],
  ["a module Map that an invariant reads", { top: "const by = new Map();", take: "by.set(here.self, 1); return { ...state, locked: true };", holds: "() => by.size <= 1" }, 9, earlier],
  ["a Map with entries", { top: "const by = new Map([[1, 0]]);", take: unless("by.get(1)", "by.set(1, 1)") }, 7, mutated],
  ["a static field", { top: "class Lock { static by; }", take: unless("Lock.by", "Lock.by = 1") }, 7, mutated],
  ["a generator", { top: "const ids = (function* () { for (let id = 0; ; ) yield id++; })();", take: unless("ids.next().value", "") }, 7, mutated],
  ["an object for each run", { top: "const shared = oncePerRun(() => []);", take: unless("shared(here).length", "shared(here).push(1)") }, 7, mutated],
  ["a cached object", { top: "const shared = memoize(() => []);", take: unless("shared().length", "shared().push(1)") }, 7, mutated],
  ["the settings", { take: unless("here.settings.limit < 1", "here.settings.limit--") }, 7, mutated],
  ["the peers", { take: unless("here.peers.length < 2", "here.peers.pop()") }, 7, mutated],
  ["a message", { take: `here.send('B', Object.freeze({ type: 'Note', seen: [] })); ${onlyA}` }, 8, mutated],
  ["a global", { take: unless("globalThis.by", "globalThis.by = 1") }, 7, "the global “globalThis”"],
  ["a clock", { take: unless("performance.now() > 0", "") }, 7, "the global “performance”"],
  ["a picture that throws at once", { take: onlyA, more: "picture: (states) => states.A.votes[0].by," }, 11, "picture: "],
  ["a picture that throws outside the scenarios", { take: onlyA, more: `picture: (states) => states.C.count ? states.C.votes[0].by : ${board},` }, 11, "picture: "],
  ["a status that throws", { take: onlyA, more: "status: (state) => state.count ? state.votes[0].by : 'idle'," }, 11, "status: "],
];

/** The sandbox is slow to start, so it gets one mistake of each kind that has to cross its boundary. */
const crossing =
  /^(?:filter for|an unknown kind|a misspelt field|a module|a closure|a private field|a cached|the settings|a message|a picture)/;

describe.each([
  ["run directly", async (files: Record<string, string>) => labFrom(files), mistakes],
  ["in the sandbox", sandboxedLabFrom, mistakes.filter(([name]) => crossing.test(name))],
])("a simulation %s", (_, load, planted) => {
  it.each(planted)("is refused for %s", async (_name, changed, line, reason) => {
    await expect(load(lock(changed)).then(check)).rejects.toMatchObject({
      place: { path: "lock.lab.ts", line },
      reason: expect.stringContaining(reason),
    });
  });

  it("gets a verdict if it has no such mistake", async () => {
    expect(check(await load(lock({}))).smallest.violations).toMatchObject([{ property: "mutex" }]);
  });

  it("may fill tables as it loads, cache results, mutate its locals and read optional fields", async () => {
    const top = `type S = { note?: { text: string } }; enum Kind { One }
      const ranks = new Map(); let rank = 0; for (const node of ["A", "B", "C"]) ranks.set(node, rank++);
      const dashes = /-/g, isFirst = memoize((node) => ranks.get(node.replace(dashes, "")) === Kind.One);`;
    const take = `let total = 0; const seen = new Set(); here.peers.forEach((peer) => { total++; seen.add(peer); });
      switch (total) { case 2: const kept = () => total; }
      return { ...state, count: state.note?.text.length ?? seen.size, locked: isFirst(here.self) };`;
    const { smallest, finding } = check(await load(lock({ top, take })));
    expect([smallest.complete, smallest.states, smallest.violations, finding]).toEqual([true, 8, [], undefined]);
  });

  it("may contain code that only resembles a mistake", async () => {
    const take = `let role; ({ role } = state); ({ idle() {} })[role]();
      if (role) ({ role } = state);
      const flags = [{ text: false }, { text: "true" }];
      here.invoke("take"); here.respond(); if (flags[0].text === "true") return; ${onlyA}`;
    const holds = `(all, run) => { let held = 0; const seen = [];
      all.forEach((each) => { if (!each.locked) return; if (all.some(() => { return true; })) return held++; });
      all.forEach((each) => seen.push(each)); all.forEach((each) => held += 0);
      return held <= 1 && all["0"] === seen[0] && run.nodes.every((id, at) => all[at] === run.states[id]); }`;
    const requests = "(state) => (state.locked || state.count ? [] : [{ type: 'take' }])";
    const beside = "}, own: { title: 'Own', history: (events) => events.length <= 6";
    const { smallest, finding } = check(await load(lock({ take, holds, requests, beside })));
    expect([smallest.complete, smallest.violations, finding]).toEqual([true, [], undefined]);
  });

  it.each([
    ["", ["atomic"], [expect.stringContaining("No “write” ever completes")]],
    ["if (here.self === 'B') here.respond();", [], []],
  ])("has its history checked only if some write completes: `%s`", async (respond, unchecked, warnings) => {
    const take = `if (here.self === 'C') { here.invoke('read'); here.respond(null); }
      else { here.invoke('write', 1, 'x'); ${respond} } return { ...state, locked: true };`;
    const lab = await load(lock({ take, holds: "() => true", beside: linearizable }));
    const scope = safetyScope(lab, modelCheckingSetup(lab), check(lab).smallest);
    expect([scope.unexercised.map(({ property }) => property), scope.warnings]).toEqual([unchecked, warnings]);
  });

  it("may keep its own caches, which change no result", async () => {
    const top = `const ranks = new Map(), others = new WeakMap(), perRun = oncePerRun(() => new Map()); let latest;
      const cached = (cache, key, compute) => cache.get(key) ?? cache.set(key, compute()).get(key);
      const holders = (all) => (latest?.all === all ? latest : (latest = { all, of: all.filter((each) => each.locked) })).of;`;
    const take = `const rank = cached(ranks, here.self, () => here.nodes.indexOf(here.self));
      const count = cached(others, here.peers, () => here.peers.length) + cached(perRun(here), 0, () => 1);
      return { ...state, count: here.choose([count, 9]), locked: rank === 0 };`;
    const { smallest, finding } = check(await load(lock({ top, take, holds: "(all) => holders(all).length <= 1" })));
    expect([smallest.complete, smallest.states, smallest.violations, finding]).toEqual([true, 27, [], undefined]);
  });

  it.each([
    ["let seen = false;", "seen = true;"],
    ["const seen = {};", "seen[here.self] ??= 1;"],
  ])("still plays, although `%s` rules out a check", async (top, change) => {
    const lab = await load(lock({ top, take: change + onlyA }));
    expect(smokeTest(lab)).toMatchObject({ place: { line: 2 }, reason: expect.stringContaining(changes) });
    expect([lab.halted(), lab.thrown()]).toEqual([undefined, undefined]);
  });

  it.each([
    ["const next = { ...state, inner: {} }; next.inner.back = next; return next;", "onRequest: “inner.back” refers to"],
    ["throw { code: 'STALE' };", 'onRequest: It threw {"code":"STALE"}'],
  ])("has the handler and the cause named after `%s`", async (take, reason) => {
    expect(smokeTest(await load(lock({ take })))).toMatchObject({
      place: { line: 7 },
      reason: expect.stringContaining(reason),
    });
  });
});

it("refuses state in the definition itself, which only code that runs directly can reach", () => {
  expect(() => check(labFrom(lock({ take: unless("this.by", "this.by = 1") })))).toThrow(mutated);
});

it("refuses state on a built-in object, if a scenario shows it", async () => {
  const lab = await sandboxedLabFrom(lock({ take: unless("JSON.by", "JSON.by = 1") }));
  expect(() => smokeTest(lab)).toThrow("“One” is not deterministic");
});

it("names the handler, the field and the limit of a state that is too large for the sandbox", async () => {
  const lab = await sandboxedLabFrom(lock({ take: "return { ...state, votes: Array(110_000).fill(0) };" }));
  expect(smokeTest(lab)?.message).toMatch(/^lock.lab.ts:7: onRequest: .*“votes”.* 100,000 values/);
});
