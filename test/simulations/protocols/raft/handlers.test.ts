// Each clause of Figure 2 and of §6 to §8, one message at a time.
import { describe, expect, it } from "vitest";
import { raft } from "#simulations/index";
import { timers } from "#simulations/protocols/raft/protocol";
import type { Entry, Message, MessageOf, RaftNode, Request, Server } from "#simulations/protocols/raft/state";
import type { Values } from "../../searches/setups";
import { type LoneNode, loneNode } from "../../lone-node";

type Node = LoneNode<RaftNode, Message, Request>;

const basic = { servers: 3, candidates: 3, commands: 2, reads: 2, heartbeats: "regular", least: 150, spread: 150 };
const node = (self: string, settings: Values = {}, ...off: string[]): Node =>
  loneNode(raft, self, { parameters: { ...basic, manual: false, noop: false, ...settings }, off });

const logOf = (...terms: number[]): readonly Entry[] => terms.map((term, at) => ({ term, command: `${at + 1}` }));
const serverOf = ({ state }: Node): Server => state as Server;
const termsOf = (server: Node): readonly number[] => serverOf(server).log.map(({ term }) => term);
const committed = (server: Node): number => serverOf(server).executed.length;
const offered = ({ requests }: Node): readonly string[] => requests.map(({ type }) => type);
const electionTimeout = [150, 300];

const askVote = (term: number, index = 0, lastTerm = 0) =>
  ({ type: "RequestVote", term, last: { index, term: lastTerm } }) as const;
const vote = (term: number, granted = true): Message => ({ type: "Vote", term, granted });
const append = (term: number, fields: Partial<MessageOf<"AppendEntries">> = {}): Message => ({
  type: "AppendEntries",
  term,
  previous: { index: 0, term: 0 },
  entries: [],
  commit: 0,
  read: 0,
  ...fields,
});
const appended = (term: number, index: number, fields: Partial<MessageOf<"Appended">> = {}): Message => ({
  type: "Appended",
  term,
  success: true,
  index,
  read: 0,
  ...fields,
});

/** S2 in term 2. */
const follower = (terms: number[], settings?: Values, ...off: string[]): Node =>
  node("S2", settings, ...off).having({ currentTerm: 2, log: logOf(...terms) });

/** S1, which has just won term 2. */
const leader = (terms: number[], settings?: Values, ...off: string[]): Node =>
  node("S1", settings, ...off)
    .having({ currentTerm: 2, votedFor: "S1", role: "candidate", votes: ["S1"], log: logOf(...terms) })
    .receive("S2", vote(2))
    .receive("S3", vote(2));
const write = (server: Node): Node => server.request({ type: "write", command: "b" });

describe("a crash", () => {
  const stored = { currentTerm: 2, votedFor: "S1", log: logOf(1, 2), snapshot: 1 };
  const crashed = (settings: Values, ...off: string[]): Node =>
    node("S2", { compactAfter: 1, ...settings }, ...off)
      .having({ ...stored, executed: logOf(1, 2) })
      .restart();

  it("spares the term, the vote, the log and the snapshot, from which the state machine starts again", () => {
    expect(crashed({}).state).toMatchObject({ ...stored, executed: logOf(1) });
    expect(committed(crashed({ replay: false }))).toBe(2);
    expect(crashed({}).timers).toEqual({ [timers.election]: electionTimeout });
  });

  it("erases them without the disk, and only the vote without a durable one", () => {
    const erased = serverOf(crashed({ replay: false }, "disk"));
    expect(erased).toMatchObject({ currentTerm: 0, votedFor: null, log: [], executed: [] });
    expect(erased.snapshot ?? 0).toBe(0);
    expect(crashed({}, "durableVote").state).toMatchObject({ ...stored, votedFor: null });
  });

  it.each<Values>([{ preVote: true }, { sticky: true }, { clientCommands: 1 }])("forgets the leader with %j", (on) => {
    const informed = follower([], on).receive("S1", append(2));
    expect([informed, informed.restart()].map((each) => serverOf(each).leader)).toEqual(["S1", undefined]);
  });

  it("ends a leadership or a pre-vote", () => {
    const restarted = serverOf(leader([], { checkQuorum: true }).request({ type: "read" }).restart());
    expect(restarted).toMatchObject({ role: "follower", followers: [], reads: [] });
    expect(restarted.active).toBeUndefined();
    expect(serverOf(follower([], { preVote: true }).fire(timers.election).restart()).preVotes).toBeUndefined();
  });
});

describe("AppendEntries", () => {
  it("from an earlier term is rejected, and does not delay an election", () => {
    const after = follower([1]).receive("S1", append(1, { entries: logOf(1, 1) }));
    expect(after.sent).toEqual([{ to: "S1", ...appended(2, 0, { success: false }) }]);
    expect([termsOf(after), after.timers]).toEqual([[1], {}]);
  });

  it.each([
    { index: 3, term: 1 },
    { index: 2, term: 2 },
  ])("is rejected if the log lacks the previous entry, %j", (previous) => {
    const after = follower([1, 1]).receive("S1", append(2, { previous, entries: logOf(2), commit: 2 }));
    expect(after.sent).toMatchObject([{ success: false, index: previous.index }]);
    expect([termsOf(after), committed(after)]).toEqual([[1, 1], 0]);
    expect(after.timers).toEqual({ [timers.election]: electionTimeout });
  });

  it("truncates at the first conflict, and nowhere if it arrives late", () => {
    const previous = { index: 1, term: 1 };
    const sending = (...terms: number[]): Message => append(3, { previous, entries: logOf(1, ...terms).slice(1) });
    expect(termsOf(follower([1, 1, 2, 2]).receive("S1", sending(1, 3)))).toEqual([1, 1, 3]);
    expect(termsOf(follower([1, 1, 2, 2]).receive("S1", sending(1, 2)))).toEqual([1, 1, 2, 2]);
    expect(termsOf(follower([1, 1, 2, 2], {}, "conflict").receive("S1", sending(1, 2)))).toEqual([1, 1, 2]);
  });

  it("commits no further than its last entry, or than the leader has", () => {
    const commit = (index: number): number =>
      committed(follower([1, 1, 1]).receive("S1", append(2, { entries: logOf(1, 1), commit: index })));
    expect([commit(1), commit(3)]).toEqual([1, 2]);
  });

  it("ends a candidacy in its term, whose vote stands", () =>
    expect(follower([]).fire(timers.election).receive("S1", append(3)).state).toMatchObject({
      role: "follower",
      votedFor: "S2",
      votes: [],
    }));
});

describe("RequestVote", () => {
  it("from an earlier term is refused with the current one", () => {
    const after = follower([]).receive("S1", askVote(1));
    expect([after.sent, serverOf(after).votedFor]).toEqual([[{ to: "S1", ...vote(2, false) }], null]);
  });

  it("is granted to one candidate in a term, as often as it asks, and delays an election", () => {
    const voted = follower([]).receive("S1", askVote(2));
    expect([voted.sent, voted.timers]).toEqual([[{ to: "S1", ...vote(2) }], { [timers.election]: electionTimeout }]);
    expect(voted.receive("S1", askVote(2)).sent).toEqual(voted.sent);
    expect(voted.receive("S3", askVote(2)).isIgnored).toBe(true);
    expect(voted.receive("S3", askVote(3)).sent).toEqual([{ to: "S3", ...vote(3) }]);
  });

  it.each([
    [3, 1, false, true],
    [1, 2, false, false],
    [2, 2, true, true],
    [1, 3, true, false],
  ])("from %i entries up to term %i is granted: %s, and by length alone: %s", (index, term, byTerm, byLength) => {
    const isGranted = (...off: string[]): boolean =>
      follower([1, 2], {}, ...off).receive("S1", askVote(4, index, term)).sent.length > 0;
    expect([isGranted(), isGranted("termFirst")]).toEqual([byTerm, byLength]);
  });

  it("makes a candidate withdraw only under the proposal, and only for an earlier name", () => {
    const asked = (from: string, ...off: string[]): Node =>
      follower([], {}, ...off)
        .fire(timers.election)
        .receive(from, askVote(3));
    expect(asked("S1", "keepCandidacy").state).toMatchObject({ role: "follower", votedFor: "S1" });
    expect([asked("S1").isIgnored, asked("S3", "keepCandidacy").isIgnored]).toEqual([true, true]);
    const voter = follower([], {}, "keepCandidacy").having({ votedFor: "S3" });
    expect(voter.receive("S1", askVote(2)).isIgnored).toBe(true);
  });

  it("cannot depose a sticky leader, which still corrects an earlier term", () => {
    const sticky = leader([], { sticky: true });
    expect(sticky.receive("S2", askVote(3)).isIgnored).toBe(true);
    expect(sticky.receive("S2", askVote(1)).sent).toEqual([{ to: "S2", ...vote(2, false) }]);
  });
});

describe("a candidate", () => {
  const candidate = follower([], { servers: 5 }).fire(timers.election).receive("S1", vote(3));

  it("counts only the votes granted in its term, and each voter once", () => {
    expect(candidate.state.role).toBe("candidate");
    expect(candidate.receive("S1", vote(3)).isIgnored).toBe(true);
    expect(candidate.receive("S3", vote(2)).isIgnored).toBe(true);
    expect(candidate.receive("S3", vote(3, false)).isIgnored).toBe(true);
    expect(candidate.receive("S1", append(3)).receive("S3", vote(3)).isIgnored).toBe(true);
    expect(candidate.receive("S3", vote(3)).state).toMatchObject({ role: "leader", votes: [] });
    expect(candidate.receive("S3", vote(4, false)).state).toMatchObject({ role: "follower", currentTerm: 4 });
  });

  it("that times out stands in a new term, unless the proposal keeps it waiting", () => {
    expect(serverOf(candidate.fire(timers.election)).currentTerm).toBe(4);
    const waiting = follower([], {}, "freshTerm").fire(timers.election).fire(timers.election);
    expect([serverOf(waiting).currentTerm, waiting.isIgnored]).toEqual([3, true]);
    expect(waiting.timers).toEqual({ [timers.election]: electionTimeout });
  });

  it("must be among the first servers, be a member, and have a term left", () => {
    const limits: Values[] = [{}, { candidates: 1 }, { termMax: 2 }];
    const offers = limits.map((limit) => offered(follower([], { manual: true, ...limit })));
    expect(offers).toEqual([["campaign"], [], []]);
    expect(offered(node("S4", { servers: 4, candidates: 4, members: 3, manual: true }))).toEqual([]);
  });
});

describe("a leader", () => {
  it("stops its timers when it sees a later term", () =>
    expect(leader([], { checkQuorum: true }).receive("S2", appended(3, 0, { success: false })).timers).toEqual({
      [timers.heartbeat]: "cleared",
      [timers.quorum]: "cleared",
      [timers.election]: electionTimeout,
    }));

  it("ignores an acknowledgement from an earlier term", () =>
    expect(write(leader([])).receive("S2", appended(1, 1)).isIgnored).toBe(true));

  it("does not count a server that is not yet a member", () =>
    expect(committed(write(leader([], { servers: 4, members: 3 })).receive("S4", appended(2, 1)))).toBe(0));

  it("backs up once for each rejection, however often it is delivered", () => {
    const rejection = appended(2, 2, { success: false });
    const after = leader([1, 1]).receive("S2", rejection);
    expect(after.sent).toMatchObject([{ to: "S2", previous: { index: 1, term: 1 }, entries: logOf(1, 1).slice(1) }]);
    expect(after.receive("S2", rejection).isIgnored).toBe(true);
  });

  it("commits an entry once a majority has that very index, and a late reply takes nothing back", () => {
    const waiting = write(write(leader([])));
    const first = waiting.receive("S2", appended(2, 1));
    expect([committed(waiting.receive("S2", appended(2, 0))), committed(first), first.sent]).toEqual([0, 1, []]);
    expect(first.receive("S2", appended(2, 2)).receive("S2", appended(2, 1)).isIgnored).toBe(true);
  });

  it.each([
    [[], [0, 0, 2]],
    [["ownTerm"], [1, 1, 2]],
    [["ownTermAlways"], [0, 1, 2]],
    [["scanPast"], [0, 0, 0]],
  ])("without %j commits %j as an old entry reaches a majority, then all, and then a new one does", (off, counts) => {
    const majority = leader([1], {}, ...off).receive("S2", appended(2, 1));
    const all = majority.receive("S3", appended(2, 1));
    expect([majority, all, write(all).receive("S2", appended(2, 2))].map(committed)).toEqual(counts);
  });

  it("offers only as many writes and reads as the settings allow", () => {
    const busy = write(leader([], { commands: 1, reads: 1 }));
    expect(offered(leader([]))).toEqual(["write", "read"]);
    expect([offered(busy), offered(busy.request({ type: "read" }))]).toEqual([["read"], []]);
  });

  it("offers one membership change at a time, and never leaves a single server behind", () => {
    const changing = { commands: 0, reads: 0, removal: true };
    const small = leader([], { ...changing, servers: 4, members: 3 });
    expect([offered(small), offered(small.request({ type: "grow" }))]).toEqual([["grow", "leave"], []]);
    const pair = [{ term: 2, command: "new", members: [["S1", "S2"]] }];
    expect(offered(leader([], changing).having({ log: pair, executed: pair }))).toEqual(["grow"]);
  });

  it("leaves through a joint configuration, and steps down once the new one is committed", () => {
    const storedByBoth = (server: Node, index: number): Node =>
      server.receive("S2", appended(2, index)).receive("S3", appended(2, index));
    const leaving = storedByBoth(leader([], { removal: true }).request({ type: "leave" }), 1);
    expect(serverOf(leaving).log.map(({ members }) => members?.join(" and "))).toEqual(["S1,S2,S3 and S2,S3", "S2,S3"]);
    expect([leaving.state.role, storedByBoth(leaving, 2).state.role]).toEqual(["leader", "follower"]);
  });

  it("sends its heartbeats to the members only, more often than they time out", () => {
    const { sent, timers: set } = leader([], { servers: 4, members: 3 }).fire(timers.heartbeat);
    expect([sent.map(({ to }) => to), set]).toEqual([["S2", "S3"], { [timers.heartbeat]: [75, 75] }]);
  });

  it("answers a retry of an executed command without logging it again", () => {
    const request: Message = { type: "ClientRequest", serial: 1 };
    const executed = leader([], { clientCommands: 1 }).receive("C", request).receive("S2", appended(2, 1));
    const retried = executed.receive("C", request);
    for (const { sent } of [executed, retried]) expect(sent).toEqual([{ to: "C", type: "ClientReply", serial: 1 }]);
    expect(termsOf(retried)).toEqual([2]);
  });

  it("with CheckQuorum steps down unless a majority has answered in its term during the last period", () => {
    const checking = leader([], { checkQuorum: true });
    const answered = checking.receive("S2", appended(2, 0)).fire(timers.quorum);
    const outdated = checking.receive("S2", appended(1, 0)).fire(timers.quorum);
    const roles = [answered, answered.fire(timers.quorum), outdated].map(({ state }) => state.role);
    expect(roles).toEqual(["leader", "follower", "follower"]);
  });
});

describe("a read", () => {
  const settled = (...off: string[]): Node => write(leader([], {}, ...off)).receive("S2", appended(2, 1));
  const read = (server: Node): Node => server.request({ type: "read" });
  const answers = ({ recorded }: Node): readonly string[] =>
    recorded.flatMap(({ type, client }) => (type === "answer" ? client : []));

  it("is answered once, when a majority has answered a heartbeat that was sent after it", () => {
    const both = read(read(settled()));
    expect([answers(both), termsOf(both), both.sent]).toMatchObject([[], [2], [{ read: 2 }, { read: 2 }]]);
    expect(answers(both.receive("S2", appended(2, 1)))).toEqual([]);
    const first = both.receive("S2", appended(2, 1, { read: 1 }));
    expect(answers(first)).toEqual(["reader 1 of S1"]);
    expect(answers(first.receive("S3", appended(2, 1, { read: 2 })))).toEqual(["reader 2 of S1"]);
  });

  it("needs no heartbeat without that rule", () => {
    const after = read(settled("stillLeads"));
    expect([answers(after).length, after.sent]).toEqual([1, []]);
  });

  it("waits for a no-op if the leader has no entry of its own", () => {
    const waiting = read(leader([1]));
    expect([termsOf(waiting), termsOf(read(leader([1], {}, "ownEntry")))]).toEqual([[1, 2], [1]]);
    expect(termsOf(read(waiting))).toEqual([1, 2]);
    expect(answers(waiting.having({ executed: logOf(1) }).receive("S2", appended(2, 1, { read: 1 })))).toEqual([]);
    expect(answers(waiting.receive("S2", appended(2, 2, { read: 1 })))).toHaveLength(1);
  });
});

describe("a snapshot", () => {
  const snapshot: Message = { type: "InstallSnapshot", term: 2, state: logOf(1, 2), read: 0 };

  it("is taken after the given number of entries, and never by default", () => {
    const request = append(2, { entries: logOf(1, 1), commit: 2 });
    const taken = (compactAfter: number) => serverOf(follower([], { compactAfter }).receive("S1", request)).snapshot;
    expect([0, 2, 3].map((after) => taken(after) ?? 0)).toEqual([0, 2, 0]);
  });

  it.each([
    { before: [1, 2, 2], after: [1, 2, 2] },
    { before: [1, 1, 1], after: [1, 2] },
  ])("turns the log $before into $after", ({ before, after }) => {
    const installed = follower(before, { compactAfter: 3 }).receive("S1", snapshot);
    expect([termsOf(installed), committed(installed), serverOf(installed).snapshot]).toEqual([after, 2, 2]);
  });

  it("is sent to a follower that is behind it, and then the entries after it", () => {
    const compacted = write(leader([1], { compactAfter: 3 })).having({ snapshot: 1, executed: logOf(1) });
    const rejected = compacted.receive("S2", appended(2, 1, { success: false }));
    expect(rejected.sent).toMatchObject([{ to: "S2", type: "InstallSnapshot", state: logOf(1) }]);
    expect(follower([], { compactAfter: 3 }).receive("S1", snapshot).sent).toEqual([{ to: "S1", ...appended(2, 2) }]);
    expect(rejected.receive("S2", appended(2, 1)).sent).toMatchObject([{ to: "S2", entries: [{ term: 2 }] }]);
  });
});

describe("a pre-vote", () => {
  const asking = follower([1], { preVote: true }).fire(timers.election);
  const reply = (term: number, granted = true): Message => ({ type: "PreVoteReply", term, granted });

  it("is granted only for a later term and a log that is up to date, while no leader is in contact", () => {
    const voter = follower([1], { preVote: true });
    const led = voter.receive("S3", append(2));
    const ask = (server: Node, term: number, index: number) =>
      server.receive("S1", { ...askVote(term, index, index), type: "PreVote" }).sent[0];
    const granted = [ask(voter, 3, 1), ask(led.fire(timers.contact), 3, 1)];
    const refused = [ask(voter, 2, 1), ask(voter, 3, 0), ask(led, 3, 1), ask(leader([], { preVote: true }), 3, 1)];
    for (const each of granted) expect(each).toMatchObject(reply(3));
    for (const each of refused) expect(each).toMatchObject(reply(2, false));
  });

  it("starts an election only if it is for the next term, and the server still wants one", () => {
    expect(asking.receive("S1", reply(3)).state).toMatchObject({ role: "candidate", currentTerm: 3 });
    expect(asking.sent[0]).toMatchObject({ type: "PreVote", term: 3 });
    expect(asking.receive("S1", reply(2)).isIgnored).toBe(true);
    expect(asking.receive("S1", reply(3, false)).state).toMatchObject({ role: "follower", currentTerm: 3 });
    expect(asking.receive("S3", append(2)).receive("S1", reply(3)).isIgnored).toBe(true);
    expect(asking.receive("S3", askVote(2, 1, 1)).receive("S1", reply(3)).isIgnored).toBe(true);
  });
});

it("a pre-vote among five servers needs three", () => {
  const grant: Message = { type: "PreVoteReply", term: 3, granted: true };
  const two = follower([], { preVote: true, servers: 5 }).fire(timers.election).receive("S1", grant);
  expect([two.state.role, two.receive("S3", grant).state.role]).toEqual(["follower", "candidate"]);
});

describe("the client", () => {
  const waiting = node("C", { clientCommands: 2, retries: 1 }).request({ type: "write", command: "X" });
  const redirect = (serial: number, to: string | null): Message => ({ type: "NotLeader", serial, leader: to });

  it("retries at the next server, as often as the settings allow", () => {
    const retried = waiting.fire(timers.retry);
    expect(Object.keys(waiting.timers)).toEqual([timers.retry]);
    expect([retried.sent, retried.timers]).toEqual([[{ to: "S2", type: "ClientRequest", serial: 1 }], {}]);
  });

  it("accepts one reply, to its current command", () => {
    const reply: Message = { type: "ClientReply", serial: 1 };
    const answered = waiting.receive("S1", reply);
    expect([offered(waiting), offered(answered), answered.restart().timers]).toEqual([[], ["write"], {}]);
    expect(answered.receive("S1", reply).isIgnored).toBe(true);
    expect(answered.request({ type: "write", command: "Y" }).receive("S1", reply).isIgnored).toBe(true);
  });

  it("follows only a current redirection from the server that it asked", () => {
    expect(waiting.receive("S1", redirect(1, "S3")).sent).toMatchObject([{ to: "S3", serial: 1 }]);
    expect(waiting.receive("S1", redirect(0, "S3")).isIgnored).toBe(true);
    expect(waiting.receive("S2", redirect(1, "S3")).isIgnored).toBe(true);
    expect(waiting.receive("S1", redirect(1, null)).isIgnored).toBe(true);
  });
});

describe.each([4, 5])("among %i servers, three different ones are needed", (servers) => {
  function afterTwoAndThree(server: Node, message: Message): readonly Node[] {
    const short = server.receive("S2", message);
    return [short, short.receive("S2", message), short.receive("S3", message)];
  }
  const roleOf = (server: Node): string => serverOf(server).role;

  it("to win an election", () =>
    expect(afterTwoAndThree(node("S1", { servers }).fire(timers.election), vote(1)).map(roleOf)).toEqual([
      "candidate",
      "candidate",
      "leader",
    ]));

  it("to win a pre-vote", () => {
    const asking = node("S1", { servers, preVote: true }).fire(timers.election);
    expect(
      afterTwoAndThree(asking, { type: "PreVoteReply", term: 1, granted: true }).map(
        (each) => serverOf(each).currentTerm,
      ),
    ).toEqual([0, 0, 1]);
  });

  it("to commit an entry", () =>
    expect(afterTwoAndThree(write(leader([], { servers })), appended(2, 1)).map(committed)).toEqual([0, 0, 1]));

  it("to confirm a read", () => {
    const reading = leader([2], { servers })
      .having({ executed: logOf(2) })
      .request({ type: "read" });
    expect(afterTwoAndThree(reading, appended(2, 1, { read: 1 })).map(({ recorded }) => recorded.length)).toEqual([
      0, 0, 1,
    ]);
  });

  it("to stay in office under CheckQuorum", () => {
    const answered = afterTwoAndThree(leader([], { servers, checkQuorum: true }), appended(2, 0));
    expect(answered.map((each) => roleOf(each.fire(timers.quorum)))).toEqual(["follower", "follower", "leader"]);
  });
});

it("a joint configuration needs a majority of the old three servers and of the new five", () => {
  const growing = leader([], { servers: 5, members: 3 }).request({ type: "grow" });
  const commits = (ids: string[]): number =>
    committed(ids.reduce((server, id) => server.receive(id, appended(2, 1)), growing));
  expect([["S2"], ["S4", "S5"], ["S2", "S4"]].map(commits)).toEqual([0, 0, 1]);
});

it("a command that is in the log twice is executed once, and a follower answers no client", () => {
  const entries = [1, 1, 2].map((serial) => ({ term: 2, command: `${serial}`, serial }));
  const server = follower([], { clientCommands: 2 }).receive("S1", append(2, { entries, commit: 3 }));
  expect(serverOf(server).executed.map(({ skipped }) => skipped)).toEqual([undefined, true, undefined]);
  expect(server.sent).toMatchObject([{ type: "Appended" }]);
  expect(server.receive("C", { type: "ClientRequest", serial: 3 }).sent).toMatchObject([
    { type: "NotLeader", leader: "S1" },
  ]);
  expect(write(server).isIgnored).toBe(true);
});

it("an earlier term's entry is not committed just because the leader has appended its own", () => {
  expect([1, 2].map((index) => committed(write(leader([1])).receive("S2", appended(2, index))))).toEqual([0, 2]);
});

it("a later term that wins no vote does not delay a follower's election", () =>
  expect(follower([2]).receive("S3", askVote(3)).timers).toEqual({}));

it("a new leader announces itself at once, with a no-op if the settings ask for one", () => {
  expect([false, true].map((noop) => leader([], { servers: 5, noop }).sent[0])).toMatchObject([
    { entries: [] },
    { entries: [{ term: 2, command: "" }] },
  ]);
});

it("only a sticky server in contact with a leader ignores a later candidate", () => {
  const voters = [follower([], { sticky: true }), leader([]), leader([], { sticky: true })];
  expect(voters.map((server) => server.receive("S3", askVote(3)).isIgnored)).toEqual([false, false, true]);
});
