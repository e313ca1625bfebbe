// Compares the picture beside the paper with the six steps of §2.3.
import { expect, it } from "vitest";
import type { Lab } from "#simulator/lab-kit/lab";
import { paxos } from "#simulations/index";
import { paperBoard } from "../../paper-board";

const at = (scenario: string, moment?: string) => paperBoard(paxos as Lab, scenario, moment);

const messagesIn = (lines: readonly string[]): readonly string[] =>
  lines.flatMap((line) => /: (\w+\(.*)$/.exec(line)?.[1] ?? []);

it.each([
  ["opened", "NextBallot(3)", "lastTried Γ: 3", { b: "p = Γ b = 3", status: "status[Γ] = trying" }],
  ["answered", "LastVote(3, (1, α))", "nextBal B: 3", { v: "q = B v = 1, α", qNextBal: "nextBal[B] = 3" }],
  ["begun", "BeginBallot(3, α)", "prevVote B: 1, α", { d: "Q = {B,Γ,Δ} d = α", voters: "voters[Γ] = {Γ}" }],
  ["voted", "Voted(3, B)", "prevVote B: 3, α", { votes: "voted: {B,Γ}", qPrevBal: "prevBal[B] = 3" }],
  ["written", "Success(α)", "outcome Γ: α", { ledgers: "in 1 of 5 ledgers", outcome: "outcome[Γ] = α" }],
  ["passed", "Success(α)", "outcome E: α", { ledgers: "in 5 of 5 ledgers" }],
])("at “%s”, shows the message %s and the note “%s”", (moment, message, note, values) => {
  const { lines, watches } = at("six-steps", moment);
  expect(messagesIn(lines)).toContain(message);
  expect(lines).toContain(note);
  expect(watches).toMatchObject(values);
});

it("shows no message before it is sent", () => {
  expect(messagesIn(at("six-steps", "opened").lines)).toEqual(["NextBallot(3)"]);
});

it("puts a late request after the promise that overtook it", () => {
  expect(messagesIn(at("late-vote", "refused").lines)).toEqual([
    "NextBallot(2)",
    "LastVote(2, null)",
    "BeginBallot(1, α): ignored",
    "BeginBallot(2, β)",
  ]);
});

it("draws a run with retries as a table of ballots", () => {
  expect(at("three-conditions").lines.filter((line) => line.startsWith("ballot"))).toEqual([
    "ballot 1 A: Ballot 1 | for α",
    "ballot 2 B: Ballot 2 | successful",
    "ballot 4 A: Ballot 4 | successful",
  ]);
});

it("gives all ten of the appendix's variables for the one priest who conducts the ballot", () => {
  const { watches } = at("six-steps", "voted");
  expect(["outcome", "lastTried", "prevBal", "prevDec", "nextBal"].map((name) => watches[name])).toEqual([
    "outcome[Γ] = blank",
    "lastTried[Γ] = 3",
    "prevBal[Γ] = 3",
    "prevDec[Γ] = α",
    "nextBal[Γ] = 3",
  ]);
  expect(["status", "prevVotes", "quorum", "voters", "decree"].map((name) => watches[name])).toEqual([
    "status[Γ] = polling",
    "prevVotes of {B,Γ,Δ}",
    "quorum[Γ] = {B,Γ,Δ}",
    "voters[Γ] = {Γ}",
    "decree[Γ] = α",
  ]);
});

it("shows the promise that denies each ballot of a livelock its vote", () => {
  expect(at("endless-duel").lines.filter((line) => /^vote .* Γ:/.test(line))).toEqual([
    "vote 1 A Γ: promised 2",
    "vote 2 B Γ: promised 4",
    "vote 4 A Γ: promised 5",
    "vote 5 B Γ: no vote",
  ]);
});
