// What the file holds after the holders' writes or, without writes, who believes that they have the lock.
import { type Ending, requestMove, type Trace, type World } from "../lab-kit";
import { isDisputed } from "./leases";
import { type ChubbyTypes, clients, dayOf, formatSeconds, type State } from "./state";

const beliefs: Readonly<Partial<Record<State["phase"], string>>> = {
  holding: "believes that it has the lock",
  jeopardy: "has stopped using the lock",
  asking: "is waiting for the lock",
};

/** Compares the end of A's local lease with the arrival of B's grant. */
function handOver({ steps }: Trace<ChubbyTypes>) {
  const [first, second] = clients.map((id) =>
    steps.find(({ node, message }) => node === id && message?.type === "Granted"),
  );
  if (!first || !second || first.index > second.index) return undefined;
  const { until, phase } = second.stateOf("A");
  const start = `B starts at ${formatSeconds(second.at)}`;
  if (phase === "holding")
    return { name: "two holders", sentence: `${start}, but A carries on until ${formatSeconds(until)}.` };
  if (first.stateOf("A").phase !== "holding")
    return {
      name: "too late",
      tone: "plain",
      sentence: `A's local lease is over before the grant arrives. ${start}.`,
    } as const;
  return {
    name: "A stops first",
    sentence: `A can work from ${formatSeconds(first.at)} to ${formatSeconds(until)}, and ${start}.`,
  };
}

/** Returns a client that relies on the lock, and has yet to write its date. */
const nextWriter = ({ stateOf, down }: World<ChubbyTypes>): string | undefined =>
  clients.find((id) => stateOf(id).phase === "holding" && !stateOf(id).wrote && !down.includes(id));

export const ending: Ending<ChubbyTypes> = {
  // Compares the first two writes to reach the file server or, without writes, the two leases.
  outcome(run) {
    const [first, second] = run.steps.flatMap(({ message, cited }) =>
      message?.type === "Write"
        ? {
            sequencer: message.sequencer,
            day: `“${dayOf(message.sequencer)}”`,
            isRejected: cited.includes("sequencer"),
          }
        : [],
    );
    if (!first) return handOver(run);
    if (!second || first.sequencer === second.sequencer) return undefined;
    if (first.sequencer < second.sequencer)
      return {
        name: `replaced by ${second.day}`,
        tone: "plain",
        sentence: `${first.day} arrives first, so ${second.day} replaces it.`,
      };
    const late = `${second.day} arrives after ${first.day}`;
    return second.isRejected
      ? {
          name: "rejected",
          sentence: `${late} and is rejected, because sequencer ${second.sequencer} is older than ${first.sequencer}.`,
        }
      : { name: "overwrites", sentence: `${late} and overwrites it, although its sender has lost the lock.` };
  },
  followUp(view) {
    const writer = nextWriter(view);
    return writer === undefined ? undefined : requestMove(writer, { type: "write" });
  },
  observe(view) {
    const { states, stateOf, steps } = view;
    if (isDisputed(view) && nextWriter(view) === undefined)
      return clients.map((who, nth) => ({
        who,
        text: `has the lock${nth > 0 ? " too" : ""}, and writes “${dayOf(stateOf(who).generation)}”`,
        isWrong: nth > 0,
      }));
    const applied = Object.values(states).flatMap((state) => state.applied);
    const newest = applied.toSorted((a, b) => a.generation - b.generation).at(-1);
    const last = applied.at(-1);
    if (newest && last)
      return [
        { who: newest.client, text: `took the lock last, and wrote “${dayOf(newest.generation)}”` },
        { who: "File", text: `says “${dayOf(last.generation)}”`, isWrong: last.generation < newest.generation },
      ];
    const holders = clients.filter((client) => stateOf(client).phase === "holding");
    return clients.map((client) => {
      const { phase } = stateOf(client);
      const lastRequest = steps.findLast(({ node, request }) => node === client && request)?.request;
      const otherwise = lastRequest?.type === "release" ? "has released the lock" : "does not have the lock";
      const text = holders.indexOf(client) > 0 ? "believes so too" : (beliefs[phase] ?? otherwise);
      return { who: client, text, isWaiting: phase === "asking" };
    });
  },
};
