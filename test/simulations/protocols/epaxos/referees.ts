// Egalitarian Paxos, §4.2.
import type { EPaxos } from "#simulations/protocols/epaxos/state";
import type { Referees } from "../../referees/referee";
import { conflict, sentOfType } from "../../referees/relations";

export const epaxos: Referees<EPaxos, "log" | "done"> = {
  stays: ({ everHeld, steps }) =>
    conflict(
      [
        ...everHeld.flatMap(({ state }) => state.log.filter(({ status }) => status === "committed")),
        ...sentOfType(steps, "Commit").map(({ message }) => message),
      ].map(({ name, after }) => [name, after]),
    ),
  // Two commands conflict if they write the same key.
  order: ({ everHeld }) =>
    conflict(
      everHeld.flatMap(({ state: { log, done } }) => {
        const keys = done.map((name) => log.find((entry) => entry.name === name)!.on);
        const place = (at: number): string =>
          `${keys[at]} ${keys.slice(0, at).filter((key) => key === keys[at]).length}`;
        return done.flatMap((name, at) => (keys[at] === null ? [] : [[place(at), name] as const]));
      }),
    ),
  // A command enters its leader's log on a request, or on the timer that stands for an automatic client.
  proposed: ({ steps, everHeld }) => {
    const sent = steps.flatMap(({ kind, request, before, after }) => {
      const added =
        kind === "deliver" ? [] : after.log.filter(({ name }) => !before.log.some((one) => one.name === name));
      return added.map(({ name, on }) => `${name} ${request?.type === "write" ? request.on : on}`);
    });
    return everHeld.some(({ state }) =>
      state.log.some(
        ({ name, on, status }) => status === "committed" && on !== null && !sent.includes(`${name} ${on}`),
      ),
    );
  },
};
