// The run so far, as `situation` and the functions in `play` see it.
import { isDeliverable } from "#simulator/kernel/world";
import { heldIds } from "../moves/flights";
import { type PlayPosition, worldAt } from "../lab-play";
import type { AnyTypes, ConfigOf } from "./any-types";
import type { PlayView } from "../contract/contract";
import { PublicTrace, type RecordedRun, timeAt } from "./traces";

const trafficKinds: ReadonlySet<string> = new Set(["deliver", "timer", "suspect", "drop", "delay", "duplicate"]);

class PlayTrace extends PublicTrace {
  readonly #at: PlayPosition;

  constructor(at: PlayPosition) {
    super(at.run as RecordedRun, at.cursor);
    this.#at = at;
  }

  /**
   * A getter, because checking a long client history is slow. V8 would keep one that is defined on the instance, and
   * so the whole run, until a major collection.
   */
  get violated(): readonly string[] {
    const { run, from, cursor } = this.#at;
    return run.violations().flatMap(({ property, step }) => (from < step && step <= cursor ? property : []));
  }
}

export function playViewAt(at: PlayPosition, configOf: ConfigOf, isAtRest = false): PlayView<AnyTypes> {
  const { run, from, cursor, setup } = at;
  const trace = Object.assign(new PlayTrace(at), configOf(setup), timeAt(run as RecordedRun, cursor));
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
  return Object.assign(trace, { played, recent, held, arriving, isAtRest });
}
