// GFS, §2.7 and §3.
import type { GfsTypes } from "#simulations/protocols/gfs/state";
import type { Referees } from "../../referees/referee";
import { differ } from "../../referees/relations";

export const gfs: Referees<GfsTypes, "version" | "replicas" | "chunk" | "lease" | "attempt" | "offset" | "reader"> = {
  defined: ({ steps, moments }) =>
    steps.some(({ index, node, before, after: { offset } }) => {
      const requests = steps.filter(
        (one) => one.node === node && one.index < index && one.request && one.request.type !== "read",
      );
      if (before.offset === offset || offset === null || requests.at(-1)?.request?.type !== "append") return false;
      const record = requests.length === 1 ? node : `${node} ${requests.length}`;
      return moments
        .slice(index + 1)
        .some(({ states }) => states["Master"]!.replicas.some((replica) => states[replica]!.chunk[offset] !== record));
    }),
  // The region of a mutation is consistent from its success until a primary begins another mutation there.
  consistent: ({ steps, moments }) => {
    const writes = steps.flatMap(({ index, from, received, sent: [first] }) =>
      received?.type === "Write" && first && "offset" in first.message
        ? [{ index, from, attempt: received.attempt, offset: first.message.offset }]
        : [],
    );
    return writes.some(({ index, from = "", attempt, offset }) => {
      const next = writes.find((other) => other.index > index && other.offset === offset)?.index ?? Infinity;
      return moments
        .slice(index + 1, next + 1)
        .some(
          ({ states }) =>
            states[from]!.attempt === attempt &&
            states[from]!.offset === offset &&
            differ(states["Master"]!.replicas.map((replica) => states[replica]!.chunk[offset] ?? null)),
        );
    });
  },
  // A client has cached nothing before its first read.
  fresh: ({ steps }) =>
    steps.some(({ node, received, before, after }) => {
      if (received?.type !== "Data" || received.read !== 1 || !before.reader?.waiting || after.reader?.waiting)
        return false;
      const began = steps.find((one) => one.node === node && one.request?.type === "read")!.index;
      const earlier = steps.filter(({ index }) => index < began);
      return (
        earlier.some(({ request }) => request?.type === "append") &&
        earlier.some(
          (one) =>
            one.before.offset === null &&
            one.after.offset !== null &&
            !received.chunk[one.after.offset]?.startsWith(one.node),
        )
      );
    }),
  // Since its last crash, the master has turned down the report of every chunkserver that has a replica.
  located: ({ nodes, steps, moments }) => {
    const rejected = new Set<string>();
    return steps.some(({ index, kind, node, received, from = "", after }) => {
      if (node !== "Master") return false;
      if (kind === "crash") rejected.clear();
      if (received?.type === "Report" && received.version > 0) rejected.add(from);
      const holders = nodes.filter((id) => id.startsWith("S") && moments[index + 1]!.states[id]!.version > 0);
      return after.replicas.length === 0 && holders.every((id) => rejected.has(id));
    });
  },
  // A lease lasts until its holder's clock says so, or until the holder accepts a new version. A crash does not end it.
  onePrimary: ({ nodes, moments }) => {
    const expiry = new Map<string, number>();
    return moments.some(({ states, clock }) => {
      const key = (node: string): string => `${node} ${states[node]!.version}`;
      for (const node of nodes) if (states[node]!.lease) expiry.set(key(node), states[node]!.lease.until);
      return nodes.filter((node) => clock(node) < (expiry.get(key(node)) ?? -Infinity)).length > 1;
    });
  },
};
