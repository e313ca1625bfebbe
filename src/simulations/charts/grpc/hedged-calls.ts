// Simulates calls that are hedged across ten servers, each with a queue.
import { type Choose, mean, sampleDuration } from "../chart-kit";

export type Settings = { readonly copies: string; readonly delay: number; readonly load: number };

export const callCount = 3000;
const servers = Array.from({ length: 10 }, (_, at) => at);
const others = servers.map((self) => servers.filter((server) => server !== self));

/** Discretises a distribution into 1,000 equally likely values, in milliseconds. */
const quantiles = (valueAt: (uniform: number) => number): readonly number[] =>
  Array.from({ length: 1000 }, (_, at) => valueAt((at + 0.5) / 1000));
const workTimes = quantiles((uniform) => sampleDuration({ kind: "log-normal", median: 10, sigma: 1 }, uniform));
const pauses = quantiles((uniform) => sampleDuration({ kind: "exponential", mean: 1 }, uniform));

interface Server {
  readonly queue: number[];
  call: number;
  until: number;
}
export interface Outcome {
  readonly took: readonly number[];
  readonly served: number;
  /** Both response times of each call whose original request finished after its hedged one. */
  readonly overtaken: readonly { readonly original: number; readonly hedged: number }[];
}

/** Simulates Poisson arrivals at the rate that would keep the servers `load` percent busy without hedging. */
export function simulateCalls({ copies, delay, load }: Settings, choose: Choose): Outcome {
  const all = servers.map((): Server => ({ queue: [], call: -1, until: Infinity }));
  const pause = mean(workTimes) / servers.length / (load / 100);
  const serversAsked: number[] = [];
  const sentTo: number[] = [];
  const latencies: number[] = [];
  const overtaken: Outcome["overtaken"][number][] = [];
  let next = 0;
  let served = 0;
  let looked = 0;

  const begin = (server: Server, now: number): void => {
    let call = server.queue.shift();
    while (copies === "cancelled" && call !== undefined && latencies[call] !== undefined) call = server.queue.shift();
    if (call !== undefined) served++;
    Object.assign(
      server,
      call === undefined ? { call: -1, until: Infinity } : { call, until: now + choose(workTimes) },
    );
  };
  const send = (call: number, to: number, now: number): void => {
    const server = all[to];
    server?.queue.push(call);
    if (server?.until === Infinity) begin(server, now);
  };

  for (let answered = 0; answered < callCount;) {
    const first = all.reduce((soonest, server) => (server.until < soonest.until ? server : soonest));
    const arrives = serversAsked.length < callCount ? next : Infinity;
    const hedges = copies !== "none" && looked < serversAsked.length ? (serversAsked[looked] ?? 0) + delay : Infinity;
    const now = Math.min(first.until, arrives, hedges);
    if (now === first.until) {
      const { call } = first;
      if (latencies[call] === undefined) {
        latencies[call] = now - (serversAsked[call] ?? 0);
        answered++;
      } else if (first === all[sentTo[call] ?? 0])
        overtaken.push({ original: now - (serversAsked[call] ?? 0), hedged: latencies[call] });
      begin(first, now);
    } else if (now === arrives) {
      sentTo.push(choose(servers));
      serversAsked.push(now);
      next = now + pause * choose(pauses);
      send(serversAsked.length - 1, sentTo.at(-1) ?? 0, now);
    } else {
      const call = looked++;
      if (latencies[call] !== undefined) continue;
      send(call, choose(others[sentTo[call] ?? 0] ?? servers), now);
    }
  }
  return { took: latencies, served, overtaken };
}
