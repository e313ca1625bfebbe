// The stories of “Paxos Made Simple”'s guide, in which A, B and C pick a datacentre for a bank.
import { type Cue, request, type Scenario, type Trace } from "../lab-kit";
import { chosenDecrees, priestViews } from "./properties";
import { againMoment, chosenMoment, passedMoment, proposes } from "./scenarios";
import { scriptsFor } from "./scripts";
import { casts, type Decree, type Synod } from "./state";

const scripts = scriptsFor(casts.bank);
const settings = { names: "bank", priests: 3 } as const;

const chooses =
  (...decrees: readonly Decree[]) =>
  (run: Trace<Synod>): boolean =>
    chosenDecrees(priestViews(run)).join() === decrees.join();

const scripted = (script: readonly Cue[], more: Scenario<Synod>["settings"] = {}) => ({
  settings: { ...settings, ...more },
  script,
  steps: script.length,
});

export const bankScenarios: Readonly<Record<string, Scenario<Synod>>> = {
  bank: {
    title: "The bank: one ballot picks a datacentre",
    watch: "A wants the bank's accounts in the east, and nothing goes wrong.",
    settings,
    schedule: [request(0, "A", { decree: "east" })],
    moments: { chosen: chosenMoment, passed: passedMoment },
    claim: "One round of promises and one of votes moved the bank east.",
    shows: chooses("east"),
  },
  "bank-crash": {
    title: "The bank: the first leader crashes",
    watch: "A and B choose east, and A crashes. C wants west.",
    ...scripted(scripts.leaderLeaves, { crashes: 1 }),
    moments: { chosen: chosenMoment, again: againMoment },
    claim: "B reported its vote, so C had to propose east.",
    shows: chooses("east"),
  },
  "bank-any-pair": {
    title: "The bank: every majority has heard of the choice",
    watch: "A and B choose east. Then a leader that wants west asks a majority.",
    ...scripted(scripts.askAfterChoice),
    moments: { chosen: chosenMoment, again: againMoment },
    claim: "Any two servers include A or B, so the new leader heard of east.",
    shows: chooses("east"),
  },
  "bank-late": {
    title: "The bank: a request for east arrives late",
    watch: "A's request for B's vote is still in flight when B answers C.",
    ...scripted(scripts.lateLetter),
    moments: { chosen: chosenMoment },
    claim: "B had promised C, so it refused east, and only west was chosen.",
    shows: chooses("west"),
  },
  "bank-split": {
    title: "The bank: two votes for east, in different ballots",
    watch: "Three ballots each get only their leader's vote. Then A tries again.",
    ...scripted(scripts.askAfterThreeVotes, { asks: "outer" }),
    moments: { tempting: { title: "Two of the three have voted for east", when: proposes("B") }, chosen: chosenMoment },
    claim: "Votes in different ballots do not add up, so west could still be chosen.",
    shows: chooses("west"),
  },
  "bank-two-reports": {
    title: "The bank: a leader hears of east and of west",
    watch: "B and C choose west, and B crashes. A has voted for east, and tries again.",
    ...scripted(scripts.lostLetter, { crashes: 1, drops: 2 }),
    moments: { gone: { title: "B crashes", when: ({ kind }) => kind === "crash" }, again: againMoment },
    claim: "A followed the vote with the higher number, so west stayed chosen.",
    shows: chooses("west"),
  },
  "bank-restart": {
    title: "The bank: the only witness restarts",
    watch: "A and B choose east, and both crash. B restarts, and C asks it.",
    ...scripted(scripts.powerCut, { crashes: 2 }),
    moments: { again: againMoment },
    claim: "B's vote was on its disk, so C had to propose east.",
    shows: chooses("east"),
  },
  "bank-duel": {
    title: "The bank: two leaders outbid each other",
    watch: "A wants east and C wants west, and both need B's vote.",
    ...scripted(scripts.duel),
    claim: "Every message arrived, but each ballot was pre-empted by the next, and the bank stayed shut.",
    shows: chooses(),
  },
};
