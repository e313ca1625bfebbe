// One sentence for each step.
import { joinList, type MessageLook, type Narration, type NodeStep, upperFirst } from "../lab-kit";
import { type BayouTypes, type Booking, machineOf, type Message, primary, slotPhrase, slots, userOf } from "./state";

type Step = NodeStep<BayouTypes>;

const owners = (writes: readonly { readonly server: string }[]): string =>
  joinList(writes.map(({ server }) => `${userOf(server)}'s`));

const writesOf = (writes: readonly { readonly server: string }[]): string =>
  `${owners(writes)} ${writes.length > 1 ? "Writes" : "Write"}`;

const placements = (bookings: readonly Booking[]): string =>
  joinList(bookings.map(({ server, slot }) => `${userOf(server)} gets ${slotPhrase(slot)}`));

function describeArrival({ self, before, after }: Step): string {
  const machine = upperFirst(machineOf(self));
  const undone = before.calendar.slice(after.calendar.length);
  const executed = after.calendar.slice(before.calendar.length);
  if (undone.length > 0) return `${machine} sorts its log, and undoes ${writesOf(undone)}.`;
  if (executed.length > 0)
    return `${machine} ${self === primary ? "commits" : "executes"} ${writesOf(executed)}: ${placements(executed)}.`;
  const committed = after.commits.slice(before.commits.length).map((server) => ({ server }));
  if (committed.length > 0) return `${machine} learns that the office has committed ${writesOf(committed)}.`;
  return after.log.length > before.log.length ? `${machine} adds to its log.` : `${machine} learns nothing new.`;
}

function describeRedo({ self, after }: Step): string {
  const booking = after.calendar.at(-1);
  if (!booking) return `${upperFirst(machineOf(self))} has nothing to execute.`;
  const check = booking.slot === slots[0] ? "The check passes" : "The check fails";
  return `${upperFirst(machineOf(self))} executes ${writesOf([booking])}. ${check}, so ${placements([booking])}.`;
}

function describeBooking({ self, after }: Step): string {
  const booking = after.calendar.find(({ server }) => server === self);
  const asks = `${userOf(self)} asks for ${slots[0]}`;
  if (!booking) return `${asks}, and the Write joins the log.`;
  if (booking.slot !== slots[0]) return `${asks}. It is taken, so ${placements([booking])}.`;
  return `${asks}, and gets it${self === primary ? ". The office commits her Write at once" : ""}.`;
}

export function label(message: Message): MessageLook {
  if (message.type === "Hello") return { says: "hello" };
  const names = message.writes.map(({ server }) => userOf(server));
  const contents = names.map((name) => `${name}'s`).join(", ") || (message.commits.length > 0 ? "commits" : "no news");
  return { says: contents, tint: names.length === 1 ? names[0] : undefined };
}

export const narration: Narration<BayouTypes> = {
  request(request, self) {
    if (request.type === "book") return { command: `Let ${userOf(self)} book`, event: `${userOf(self)} books.` };
    return request.peer === primary
      ? { command: `Take ${self} to the office`, event: `${self} visits the office.` }
      : { command: "Let the laptops meet", event: "The laptops meet." };
  },
  requested(request, step) {
    if (request.type === "book") return describeBooking(step);
    return request.peer === primary ? `${step.self} visits the office.` : "The laptops meet.";
  },
  delivered: {
    Hello: (_, from, { self, sent: [reply] }) => {
      const writes = reply?.message.type === "Writes" ? reply.message.writes : [];
      return writes.length > 0
        ? `${upperFirst(machineOf(self))} sends ${writesOf(writes)}, which ${machineOf(from)} lacks.`
        : `${upperFirst(machineOf(self))} has no Write that ${machineOf(from)} lacks.`;
    },
    Writes: (_, __, step) => describeArrival(step),
  },
  sending: () => "",
  timer: () => "replay",
  timeout: (_, self) => ({
    command: `Let ${machineOf(self)} execute the next Write`,
    event: `${upperFirst(machineOf(self))} executes the next Write.`,
  }),
  expired: (_, step) => describeRedo(step),
};
