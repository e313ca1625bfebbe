// Hunt et al.: sync makes a server apply the pending writes before a read (§2.3), and a session ends for good (§4.4).
import type { DataTypes } from "#simulations/protocols/zookeeper-data/state";
import type { Referees } from "../../referees/referee";

export const zookeeperData: Referees<DataTypes, "reading"> = {
  fresh: ({ steps }) => {
    const calls = steps.flatMap(({ request, node, index }) => {
      if (request?.type !== "write" && request?.type !== "sync") return [];
      // A client has one call open at a time. A refused call gets no answer.
      const end = steps.find(
        (step) => step.index >= index && step.node === node && step.clientEvents.some(({ type }) => type === "answer"),
      );
      if (
        steps.some(
          (step) => step.node === node && step.request && step.index > index && step.index <= (end?.index ?? 0),
        )
      )
        return [];
      const answer = end?.clientEvents.find((event) => event.type === "answer");
      return end && answer ? [{ request, began: index, ended: end.index, output: answer.output }] : [];
    });
    return calls.some((read) => {
      const last = calls.findLast(({ request, ended }) => request.type === "write" && ended < read.began);
      if (read.request.type !== "sync" || !last) return false;
      const since = steps.filter(({ index }) => index >= last.began && index < read.ended);
      return !since.some(({ request }) => request?.type === "write" && request.value === read.output);
    });
  },
  unmixed: ({ steps }) => {
    // Ann sets a in transaction 2, and b in transaction 3. A server applies only what it has acknowledged.
    const hasApplied = (before: number, zxid: number): boolean => {
      const own = steps.slice(0, before).filter(({ node }) => node === "S3");
      const logged = own.findIndex(({ sent }) =>
        sent.some(({ message }) => message.type === "Ack" && message.zxid === zxid),
      );
      return (
        logged >= 0 && own.slice(logged).some(({ received }) => received?.type === "Commit" && received.zxid >= zxid)
      );
    };
    return steps.some(({ request, index, after }) => {
      const first = steps.findLast((step) => step.index < index && step.request?.type === "readA");
      if (request?.type !== "readB" || !first || after.reading?.hasRestarted) return false;
      return hasApplied(first.index, 2) !== hasApplied(index, 3);
    });
  },
  final: ({ steps }) => {
    const expiry = steps.find(({ request }) => request?.type === "expire")?.index ?? Infinity;
    return steps.some(
      ({ index, sent }) =>
        index > expiry &&
        sent.some(({ message }) => message.type === "Propose" && message.txn.op === "write" && !message.txn.isError),
    );
  },
};
