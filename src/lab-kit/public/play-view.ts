// The run so far, as `situation` and the functions in `play` see it.
import { isDeliverable } from "../../kernel/world";
import { heldIds } from "../play/flights";
import { type PlayPosition, worldAt } from "../play/lab-play";
import type { AnyTypes, ConfigOf } from "./any-types";
import type { PlayView } from "./contract";
import { type RecordedRun, timedTrace } from "./traces";

const trafficKinds: ReadonlySet<string> = new Set(["deliver", "timer", "suspect", "drop", "delay", "duplicate"]);

export function playViewAt(at: PlayPosition, configOf: ConfigOf, isAtRest = false): PlayView<AnyTypes> {
  const { run, from, cursor, setup } = at;
  const trace = timedTrace(run as RecordedRun, cursor, configOf(setup));
  const { steps } = trace;
  const latest = steps.findLastIndex(({ kind }) => !trafficKinds.has(kind));
  const played = steps.slice(from);
  const recent = steps.slice(Math.max(latest, 0));
  const held = heldIds(run, cursor);
  // On an ordered channel, a held message also stops those behind it. Any other earlier message arrives by itself.
  const obstacles = { ...worldAt(at), packets: trace.inFlight.filter(({ id }) => held.includes(id)) };
  const arriving = trace.inFlight.filter(
    (one) => !held.includes(one.id) && isDeliverable(obstacles, one, run.model.channels),
  );
  const view = Object.assign(trace, { played, recent, held, arriving, isAtRest });
  // A getter, because checking a long client history is slow.
  const get = (): readonly string[] =>
    run.violations().flatMap(({ property, step }) => (from < step && step <= cursor ? property : []));
  return Object.defineProperty(view, "violated", { get }) as typeof view & Pick<PlayView<AnyTypes>, "violated">;
}
