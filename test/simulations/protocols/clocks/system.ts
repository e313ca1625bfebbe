// Helpers for running the logical-clocks simulation from a script and inspecting the result.
import { chooseBySeed, type ScriptCue, simulate } from "#simulator/kernel/step-choosers";
import { phraseToText } from "#simulator/kernel/phrase";
import type { ParameterValue } from "#simulator/kernel/model";
import { Recording } from "#simulator/kernel/recording";
import {
  type ClocksNode,
  eventsOf,
  type Message,
  type ObservedProcess,
  type Request,
} from "#simulations/protocols/clocks/state";
import { clocks as logicalClocks } from "#simulations/index";
import { cue } from "#simulator/lab-kit/public/kit-cues";
import { setupFor } from "#simulator/lab-kit/settings";
import { publicTrace } from "../../public-trace";
import { byScript } from "../../by-script";

interface How {
  readonly off?: readonly string[];
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  readonly more?: number;
}

const plenty = { processes: 3, events: 9, requests: 3, calls: 1, crashes: 1 };
export const onlyEvents = { requests: 0, calls: 0 };

type ClocksCue = ScriptCue<ClocksNode, Message, Request>;
export const acts = (process: string): ClocksCue => cue.request(process, { type: "act" });
export const asks = (process: string): ClocksCue => cue.request(process, { type: "ask" });
export const writes = (process: string, to: string): ClocksCue => cue.request(process, { type: "write", to });
export const telephones = (process: string, to: string): ClocksCue => cue.request(process, { type: "call", to });

/** Runs a script, followed by `more` seeded steps, and returns accessors for the result. */
export function system(script: readonly ClocksCue[], { off = [], parameters = {}, more = 0 }: How = {}) {
  const setup = setupFor(logicalClocks, logicalClocks.scenarios[0]!, { parameters: { ...plenty, ...parameters }, off });
  const run = new Recording(logicalClocks.build(setup), { ...logicalClocks.timing(setup), plan: [] }, 1);
  simulate(run, byScript(script), script.length);
  if (more > 0) simulate(run, chooseBySeed, script.length + more);
  const process = (id: string): ObservedProcess => {
    const state = run.last.nodes[id]!.state;
    if (state.kind !== "process") throw new Error(`${id} is no process.`);
    return state;
  };
  const sent = (kind: Message["type"], from?: string) =>
    run.events
      .flatMap((event) => event.sent)
      .filter((packet) => packet.message.type === kind && (!from || packet.from === from));
  const said = (): string =>
    run.events
      .at(-1)!
      .explanations.map(({ phrase }) => phraseToText(phrase))
      .join(" ");
  const events = () => eventsOf(publicTrace(run)).flat();
  const of = (at: number, nth: number) => eventsOf(publicTrace(run))[at]![nth]!;
  return { run, process, sent, said, events, of };
}

/** P0 releases the resource that it holds initially, and both other processes receive the release. */
export const freed = [cue.timer("P0"), cue.deliver("release", "P0", "P1"), cue.deliver("release", "P0", "P2")];

/** Delivers a request and its acknowledgment. */
export const exchange = (from: string, to: string): readonly ClocksCue[] => [
  cue.deliver("request", from, to),
  cue.deliver("acknowledgment", to, from),
];
