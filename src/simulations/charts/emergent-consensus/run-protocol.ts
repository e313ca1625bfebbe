// Runs one of the agreement protocols with the user's settings.
import type { Choose } from "../chart-kit";
import { runGossipAveraging, runMultiPaxos, runPushPullGossip, runVoterModel } from "./baselines";
import type { ProtocolId, SnowVersion, TrialResult, TrialSetup } from "./trial";
import type { Pairing } from "./pairing";
import { runSnowProtocol } from "./snow";

export type Settings = Readonly<{
  method: ProtocolId;
  version: SnowVersion;
  nodes: number;
  split: number;
  k: number;
  alpha: number;
  beta: number;
  away: number;
  liars: number;
  lost: number;
  conserves: boolean;
  pairing: Pairing;
  energy: number;
}>;

/** Samples the given percentage of the nodes, without replacement. */
function sample(from: readonly number[], percent: number, choose: Choose): ReadonlySet<number> {
  const left = [...from];
  const found = new Set<number>();
  for (let count = Math.round((from.length * percent) / 100); count > 0; count--) {
    const one = choose(left);
    found.add(one);
    left.splice(left.indexOf(one), 1);
  }
  return found;
}

export function setUpTrial(settings: Settings, choose: Choose): TrialSetup {
  const all = Array.from({ length: settings.nodes }, (_, index) => index);
  const ones = sample(all, settings.split, choose);
  const crashed = sample(all, settings.away, choose);
  const liars = sample(
    all.filter((node) => !crashed.has(node)),
    settings.liars,
    choose,
  );
  return { ...settings, colours: all.map((node) => (ones.has(node) ? 1 : 0)), away: crashed, liars };
}

export function runProtocol(settings: Settings, choose: Choose): TrialResult {
  const setup = setUpTrial(settings, choose);
  switch (settings.method) {
    case "slush":
    case "snowflake":
    case "snowball":
      return runSnowProtocol(setup, choose);
    case "voter":
      return runVoterModel(setup, choose);
    case "averaging":
      return runGossipAveraging(setup, choose);
    case "gossip":
      return runPushPullGossip(setup, choose);
    case "paxos":
      return runMultiPaxos(setup, choose);
  }
}
