// What a Bayou server holds: a log of Writes, the commit order so far, and the calendar that results from the log.

export const servers = ["Ann", "Ben", "Office"] as const;
export const primary = "Office";

/** Each Write asks for the first slot, and gives the others as alternatives (Figure 3). */
export const slots = ["1:30", "3:00", "next day"] as const;
type Slot = (typeof slots)[number];

export const slotPhrase = (slot: Slot): string => (slot === "next day" ? "the next day" : slot);

/** Each server accepts one Write, so `server` identifies it. */
export interface Write {
  readonly server: string;
  readonly timestamp: number;
}

/** The effect of executing one server's Write. */
export interface Booking {
  readonly server: string;
  readonly slot: Slot;
}

export interface State {
  /** In the order of execution. */
  readonly log: readonly Write[];
  /** The servers whose Writes are known to be committed, in the primary's order. */
  readonly commits: readonly string[];
  /** One booking for each Write executed so far, in the log's order, so that it also serves as the undo log. */
  readonly calendar: readonly Booking[];
  /** The number of anti-entropy sessions that this server has begun. */
  readonly meetings: number;
  /** A history variable: each booking that this server has shown as committed. */
  readonly confirmed: readonly Booking[];
}

/** What a server has already. */
export interface Summary {
  /** The timestamp vector: the latest timestamp from each server (§7). */
  readonly vector: Readonly<Record<string, number>>;
  readonly commitCount: number;
}

export type Message =
  | { readonly type: "Hello"; readonly has: Summary }
  | {
      readonly type: "Writes";
      readonly has: Summary;
      readonly writes: readonly Write[];
      /** The commit order, if the receiver knows less of it. */
      readonly commits: readonly string[];
    };

export type Request = { readonly type: "book" } | { readonly type: "meet"; readonly peer: string };

export interface BayouTypes {
  state: State;
  message: Message;
  request: Request;
  rule: "oneOrder" | "committedFirst";
  settings: { meetings: number };
}

/** Returns the person who books at a server. */
export const userOf = (server: string): string => (server === primary ? "Cleo" : server);
export const machineOf = (server: string): string => (server === primary ? "the office" : `${server}'s laptop`);

/** Whether some of the log has been rolled back, and is still to be executed again. */
export const isReplaying = ({ log, calendar }: State): boolean => calendar.length < log.length;

export const slotOf = ({ calendar }: State, server: string): Slot | undefined =>
  calendar.find((booking) => booking.server === server)?.slot;

export const holderOf = ({ calendar }: State, slot: Slot): string | undefined =>
  calendar.find((booking) => booking.slot === slot)?.server;

export const committedBookings = ({ calendar, commits }: State): readonly Booking[] =>
  calendar.filter(({ server }) => commits.includes(server));
