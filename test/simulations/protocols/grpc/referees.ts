// gRPC's retry design (A6) and HTTP/2's flow control (RFC 9113, §5.2).
import type { GrpcTypes } from "#simulations/protocols/grpc/state";
import type { Referees, RunOf } from "../../referees/referee";
import { conflict, repeats, sentOfType } from "../../referees/relations";

type Fields = "role" | "calls" | "tokens" | "streams" | "paid";
type Run = RunOf<GrpcTypes, Fields>;

const calls = ({ everHeld }: Run) => everHeld.flatMap(({ state }) => (state.role === "client" ? state.calls : []));
const serverStates = ({ everHeld }: Run) => everHeld.flatMap(({ state }) => (state.role === "server" ? [state] : []));

export const grpc: Referees<GrpcTypes, Fields> = {
  once: (run) => serverStates(run).some(({ paid }) => paid.some((times) => times > 1)),
  confirmed: {
    only: { settings: { kind: "unary" } },
    objects: (run) =>
      calls(run).some(
        ({ told, payment, answers }) =>
          told[0] === "OK" && (answers.length === 0 || serverStates(run).every(({ paid }) => paid[payment] === 0)),
      ),
  },
  twice: (run) => calls(run).some(({ answers }) => repeats(answers)),
  ends: (run) => calls(run).some(({ told }) => told.length > 1),
  // The timer that a call starts with is its deadline. The call must not wait beyond that for a later one.
  punctual: ({ steps, moments }) => {
    const timerAt = (index: number) => moments[index]!.timers.find(({ timer }) => timer === "deadline");
    const own = steps.filter(({ node }) => node === "Client");
    const starts = own.filter(({ request }) => request?.type === "call" || request?.type === "again");
    return own.some(({ index, kind, before, after }) => {
      const start = starts.findLast((one) => one.index < index);
      if (!start || before.role !== "client" || after.role !== "client") return false;
      const first = timerAt(start.index + 1);
      const pending = timerAt(index);
      if (before.calls.at(-1)!.told.length > 0 || !first || !pending || pending.id === first.id) return false;
      const waited = moments[index + 1]!.at - moments[start.index + 1]!.at;
      const isHandled = kind === "deliver" || kind === "fire";
      return after.calls.at(-1)!.told[0] === "DEADLINE_EXCEEDED" || (isHandled && waited > Number(first.after));
    });
  },
  room: {
    only: { settings: { window: 2 } },
    objects: ({ steps }) => {
      const own = steps.filter(({ node }) => node === "Client");
      const frames = sentOfType(own, "DATA");
      return frames.some(({ step: { index }, message: { stream } }) => {
        const sent = frames.filter(({ step, message }) => step.index <= index && message.stream === stream);
        const updates = own.filter((one) => one.index <= index && one.received?.type === "WINDOW_UPDATE");
        const granted = sentOfType(steps.slice(0, index), "WINDOW_UPDATE").filter(
          (one) => one.message.stream === stream,
        );
        const credits = updates.filter(({ received }) => received?.stream === stream);
        return sent.length - Math.min(credits.length, granted.length) > 2;
      });
    },
  },
  // No retry or hedged request is sent once half of the tokens are gone. GOAWAY exempts the streams that it disowns.
  load: ({ steps, initial: { Client: first } }) =>
    sentOfType(steps, "HEADERS").some(({ step: { before, after, request, received } }) => {
      if (after.role !== "client" || first?.role !== "client" || request) return false;
      const open = after.calls.at(-1)!.attempts.map(({ stream }) => stream);
      const earlier = before.role === "client" ? (before.calls.at(-1)?.attempts ?? []) : [];
      const keepsStarted = (last: number) => earlier.every(({ stream }) => stream > last || open.includes(stream));
      if (received?.type === "GOAWAY" && keepsStarted(received.stream)) return false;
      return after.tokens !== null && after.tokens <= first.tokens! / 2;
    }),
  work: (run) => serverStates(run).some(({ streams }) => conflict(streams.map(({ payment, id }) => [payment, id]))),
};
