// Van Renesse and Schneider, §2 and §3.
import type { ChainTypes } from "#simulations/protocols/chain-replication/state";
import type { Referees, RunOf } from "../../referees/referee";
import { startsWith } from "../../referees/relations";

type Fields = "history" | "member" | "chain";

/** Returns the history of the head that accepted an update, as it was just before. */
const builtOn = ({ steps }: RunOf<ChainTypes, Fields>, update: number | undefined): readonly number[] =>
  steps.find(({ request }) => request?.type === "update" && request.update === update)?.before.history ?? [];

export const chainReplication: Referees<ChainTypes, Fields> = {
  // A new head can reuse a sequence number, so an update is identified by the step that requested it.
  oneCopy: ({ steps }) => {
    const applied = new Map<string, readonly number[]>();
    const confirmed = new Set<number>();
    const appliedAfter = new Map<unknown, readonly number[]>();
    let lastRead: readonly number[] = [];
    return steps.some((step) => {
      const { node, request, origin, before, after, clientEvents } = step;
      const identify = (number: number) => appliedAfter.get(origin)![origin!.after.history.lastIndexOf(number)]!;
      const fresh = after.history
        .slice(before.history.length)
        .map((number) => (request ? step.index : identify(number)));
      const updates = [...(applied.get(node) ?? []), ...fresh].slice(0, after.history.length);
      applied.set(node, updates);
      appliedAfter.set(step, updates);
      if (request?.type === "read") {
        const previous = lastRead;
        const answer = clientEvents.find((event) => event.type === "answer")!.output;
        lastRead = updates.slice(0, answer === null ? 0 : String(answer).split(", ").length);
        if (new Set(lastRead).size < lastRead.length) return true;
        return !startsWith(lastRead, previous) || [...confirmed].some((update) => !lastRead.includes(update));
      }
      for (const { client } of clientEvents.filter(({ type }) => type === "answer"))
        confirmed.add(updates[after.history.lastIndexOf(Number(client.replace("client ", "")))]!);
      return false;
    });
  },
  prefix: (run) =>
    run.everHeld.some(({ state: { history } }) =>
      history.some((update, at) => builtOn(run, update).some((one) => !history.slice(0, at).includes(one))),
    ),
  propagation: (run) =>
    run.moments.some(({ states }) => {
      const members = states["Master"]!.chain.map((server) => states[server]!).filter(({ member }) => member);
      return members.some(
        ({ history }, at) =>
          (at > 0 && !startsWith(members[at - 1]!.history, history)) ||
          String(history.slice(0, -1)) !== String(builtOn(run, history.at(-1))),
      );
    }),
};
