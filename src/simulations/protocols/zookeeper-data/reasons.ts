// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import type { Here } from "./state";

export const why = {
  refusesWrite: (here: Here) =>
    here.explain("The leader orders writes and expiries alike, so it knows that this write comes too late.", {
      rule: "session",
    }),
  readsLocally: (here: Here) =>
    here.explain("A read involves no other server, so it is fast but may be stale.", { section: "§4.4" }),
  startsAgain: (here: Here) =>
    here.explain("The notification means that the value he has read may be out of date.", { rule: "watch" }),
  answersSync: (here: Here) =>
    here.explain("The channel is FIFO, so this reply arrives after every commit that the leader has sent so far.", {
      rule: "sync",
    }),
};
