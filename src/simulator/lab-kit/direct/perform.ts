// Plays the lines of a script as a turn of free play. `scriptRules` states the language.
import type { Move } from "../contract/contract";
import { type Flight, flightsAt } from "../moves/flights";
import { actionsOf, isPossible } from "../moves/moves";
import { act, advance, extendTo, isCutShort, truncate, type Turn, upcomingStep, wake } from "../play/turn";
import { isRoutine } from "./describe-run";
import { findMove } from "./find-move";
import {
  leadingNodes,
  type MessageTest,
  MoveError,
  namesKnownMessages,
  readCondition,
  readMessages,
  readTime,
} from "./patterns";
import type { Line } from "./script";

const STEPS_MAX = 400;

/** A `hold`, a `drop` or a `release`, which applies to later messages too. */
interface Order {
  readonly line: Line;
  readonly kind: "hold" | "drop" | "release";
  /** Whether the line makes sense even if it matches nothing. */
  readonly isUnderstood: boolean;
  readonly matches: MessageTest;
  isUsed: boolean;
}

export class Performance {
  readonly #orders: Order[] = [];
  /** The ids of the held messages that may now arrive. */
  readonly #released = new Set<number>();
  /** The time that `play for` has reached, which may lie after the last step. */
  #now = 0;
  #turn: Turn;

  /** `onStep` is called after every step, so that the caller can tell a long script from a hang. */
  constructor(
    start: Turn,
    readonly onStep = (): void => {},
  ) {
    this.#turn = start;
  }

  get turn(): Turn {
    return this.#turn;
  }

  /** The orders that no message has matched. */
  get idleOrders(): readonly Pick<Order, "line" | "isUnderstood">[] {
    return this.#orders.filter(({ isUsed }) => !isUsed);
  }

  get #flights(): readonly Flight[] {
    return flightsAt(this.#turn.run, this.#turn.cursor);
  }

  /** Throws a `MoveError` if the line cannot be played. */
  follow(line: Line): void {
    const { verb, rest, text } = line;
    switch (verb) {
      case "hold":
      case "drop":
      case "release": {
        const isUnderstood = namesKnownMessages(this.#turn, rest);
        this.#orders.push({ line, kind: verb, isUnderstood, matches: readMessages(this.#turn, rest), isUsed: false });
        return this.#obey();
      }
      case "deliver":
        if (rest !== "" && !rest.startsWith("until ")) return this.#deliver(readMessages(this.#turn, rest));
        return this.#goOn(rest, () => this.#deliverNext());
      case "play":
        return this.#play(rest);
      default: {
        const [nodes, more] = leadingNodes(this.#turn, rest);
        const isOnEach = /^(?:crash|restart|pause|resume|isolate|reconnect)$/.test(verb) && nodes.length > 1 && !more;
        for (const name of isOnEach ? nodes.map((node) => `${verb} ${node}`) : [text])
          this.#make(findMove(this.#turn, name));
      }
    }
  }

  #make(move: Move): void {
    this.#turn = act(this.#turn, move, this.#now);
    this.#obey();
  }

  /** Carries out the standing orders. These are not moves, or a run with heartbeats would never come to rest. */
  #obey(): void {
    this.onStep();
    for (const { packet, isHeld } of this.#flights) {
      const order = this.#orders.findLast(({ matches }) => matches(packet));
      if (!order) continue;
      order.isUsed = true;
      if (order.kind === "release") {
        if (isHeld) this.#released.add(packet.id);
        continue;
      }
      this.#released.delete(packet.id);
      if (isHeld && order.kind === "hold") continue;
      const { run } = this.#turn;
      for (const action of actionsOf(this.#turn, { kind: order.kind, id: packet.id }))
        run.append({ action, at: run.schedule.now });
      this.#turn = extendTo(this.#turn, run.length);
    }
    if (this.#turn.cursor - this.#turn.from > STEPS_MAX)
      throw new MoveError(
        `The run has over ${STEPS_MAX} steps. Stop it sooner, with “for” or a condition that comes true.`,
      );
  }

  /** If no such message has been sent yet, others are delivered until one has. */
  #deliver(matches: MessageTest): void {
    const wanted = (): readonly Flight[] => this.#flights.filter(({ packet }) => matches(packet));
    while (wanted().length === 0) if (!this.#deliverNext()) throw new MoveError("No such message is in flight.");
    const ids = new Set(wanted().map(({ packet }) => packet.id));
    const deliverable = (): Move | undefined =>
      [...ids].map((id): Move => ({ kind: "deliver", id })).find((move) => isPossible(this.#turn, move));
    if (!deliverable())
      throw new MoveError("It cannot arrive: its way is blocked, or an earlier message on its channel must go first.");
    for (let move = deliverable(); move; move = deliverable()) this.#make(move);
  }

  /** Delivers the message that is due first, or loses it as free play would. Returns false if there is none. */
  #deliverNext(isWanted = (_: Flight): boolean => true): boolean {
    const { lab, setup } = this.#turn;
    const move = this.#flights
      .filter((flight) => isWanted(flight) && (!flight.isHeld || this.#released.has(flight.packet.id)))
      .toSorted((one, other) => Number(other.isHeld) - Number(one.isHeld) || one.due - other.due)
      .map(({ packet: { id }, stopsAt }): Move => ({
        kind: stopsAt !== undefined && lab.play.losesMessages(setup) ? "drop" : "deliver",
        id,
      }))
      .find((one) => isPossible(this.#turn, one));
    if (move) this.#make(move);
    return move !== undefined;
  }

  #goOn(rest: string, step: () => boolean): void {
    if (rest === "") while (step());
    else {
      const holds = readCondition(this.#turn, rest.replace(/^until /, ""));
      while (!holds(this.#turn)) if (!step()) throw new MoveError("The run came to rest before that happened.");
    }
  }

  #play(rest: string): void {
    const from = this.#turn.cursor;
    const isTimed = rest.startsWith("for ");
    const duration = isTimed ? readTime(this.#turn, rest.slice(4)) : Infinity;
    if (duration < 0) throw new MoveError("Time cannot run backwards.");
    const end = Math.max(this.#now, this.#turn.run.schedule.now) + duration;
    this.#turn = wake(this.#turn);
    this.#goOn(isTimed ? "" : rest, () => {
      if (this.#deliverNext(({ isHeld }) => isHeld)) return true;
      if (isTimed) this.#turn = wake(this.#turn);
      const step = upcomingStep(this.#turn);
      if (!step || step.at > end || isCutShort(this.#turn)) return false;
      this.#turn = advance(this.#turn);
      this.#obey();
      return true;
    });
    if (isTimed) this.#now = end;
    if (rest === "") this.#trimHeartbeats(from);
  }

  /** A run becomes idle only after many heartbeats, which add nothing to an answer. */
  #trimHeartbeats(from: number): void {
    const turn = this.#turn;
    const { events } = turn.run;
    const idleFrom = Math.max(from, events.findLastIndex((event) => !isRoutine(turn, event)) + 1);
    const timeout = events.findIndex(({ action, index }) => index >= idleFrom && action.type === "fire");
    if (timeout >= 0) this.#turn = truncate({ ...turn, cursor: timeout });
  }
}
