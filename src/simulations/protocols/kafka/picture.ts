// Each broker is a card that holds its log. An enclosure shows the in-sync replicas, and a line the high watermark.
import {
  type Board,
  type BoardArrow,
  type BoardDivider,
  type BoardFocus,
  type CellMark,
  clamp,
  draw,
  joinList,
  type View,
} from "../lab-kit";
import { brokersOf, consumer, controller, isBelowMinIsr, type KafkaTypes, messageName, producer } from "./state";

const { board, callout, cell, column, person, row, server, space } = draw;

type Facts = ReturnType<typeof factsOf>;

const value = (offset: number, epoch: number | undefined) => ({
  text: messageName(offset, epoch),
  tint: `epoch ${epoch}`,
});
/** A longer log shows only its last messages. */
const maxSlots = 5;
const longestLog = (states: View<KafkaTypes>["states"]) =>
  Math.max(2, ...Object.values(states).map(({ log }) => log.length));

const firstOffset = (states: View<KafkaTypes>["states"]): number => Math.max(0, longestLog(states) - maxSlots);

/** Returns the cell for an offset in a broker's log, or the nearest visible one. */
export const slotOf = (broker: string, offset: number, states: View<KafkaTypes>["states"]): string =>
  `${broker} ${clamp(offset, firstOffset(states), firstOffset(states) + maxSlots - 1)}`;

function factsOf(view: View<KafkaTypes>) {
  const { stateOf } = view;
  const brokers = brokersOf(view.nodes);
  const { leader: elected, epoch } = stateOf(controller).partition;
  // An unclean election resets the ISR, so its switch rests on the ISR from which the leader should have come.
  const election =
    view.switched === "clean" && view.steps.find((step) => step.stateOf(controller).partition.epoch === epoch);
  const { isr } = (view.resting && election && elected ? election.previous : view).stateOf(controller).partition;
  const leader = brokers.find((b) => b === elected && stateOf(b).role === "leader" && !view.down.includes(b));
  const { log = [], hw = 0 } = leader ? stateOf(leader) : {};
  // Epochs matter only once they tell messages apart, or a returning broker has to ask about them.
  // A story is about them from start to finish if it has just two brokers, and otherwise never.
  const hasEpochs =
    (view.live || brokers.length === 2) &&
    (view.live ? view : view.whole).steps.some(
      (step) => step.kind === "restart" || brokers.some((b) => step.stateOf(b).log.some((written) => written > 0)),
    );
  const first = firstOffset(view.states);
  const offsets = Array.from({ length: Math.min(view.peak(longestLog), maxSlots) }, (_, at) => first + at);
  const slot = (broker: string, offset: number) => slotOf(broker, offset, view.states);
  return { stateOf, view, brokers, elected, epoch, isr, leader, log, hw, hasEpochs, first, offsets, slot };
}

function cellOf(broker: string, offset: number, facts: Facts): CellMark {
  const { stateOf, view, brokers, log, hw, hasEpochs, slot } = facts;
  const id = slot(broker, offset);
  const own = stateOf(broker);
  const earlier = view.steps
    .findLast(({ previous }) => offset < previous.stateOf(broker).log.length)
    ?.previous.stateOf(broker).log;
  const written = own.log[offset] ?? earlier?.[offset];
  const heading = broker === brokers[0] ? `offset ${offset}` : undefined;
  if (written === undefined)
    return cell(id, { heading, state: "empty", text: offset < log.length ? "no copy yet" : "" });
  const state = offset >= own.log.length ? "discarded" : offset < own.hw ? "final" : "pending";
  const isCommittedElsewhere = brokers.some((b) => offset < stateOf(b).hw && stateOf(b).log[offset] === written);
  const copy = offset < hw && !view.down.includes(broker) ? "has a copy" : "looks uncommitted";
  const drop = unrecordedDrop(facts);
  const final = drop?.by === broker && offset >= hw ? `dropped ${drop.dropped} to commit` : "committed";
  const status = { discarded: "discarded", final, pending: isCommittedElsewhere ? copy : "uncommitted" };
  return cell(id, {
    ...value(offset, written),
    heading,
    state,
    detail: hasEpochs ? `epoch ${written}` : status[state],
  });
}

function roleOf(broker: string, { stateOf, view, elected, isr, leader }: Facts): string {
  const { role } = stateOf(broker);
  if (view.down.includes(broker)) return "down";
  if (stateOf(controller).dead.includes(broker)) return "timed out";
  if (view.resting && broker === elected && !isr.includes(broker)) return "out of sync";
  if (role === "leader")
    return broker !== elected ? "old leader" : stateOf(broker).partition.epoch > 0 ? "new leader" : role;
  if (leader && view.paused.length === 0 && !view.connected(broker, leader)) return "cut off";
  return !isr.includes(broker) ? "out of sync" : role === "truncating" ? "checking" : role;
}

function producerRole({ stateOf, view, brokers, leader, log, hw }: Facts): string {
  if (!leader) return "finds no leader";
  if (isBelowMinIsr(stateOf(leader), view.settings)) return "refused";
  const wasCommitted = (length: number) => view.steps.some((step) => brokers.some((b) => step.stateOf(b).hw >= length));
  const isStranded = brokers.some((b) => stateOf(b).log.length > hw && !wasCommitted(stateOf(b).log.length));
  if (!view.live && view.violation && wasCommitted(log.length + 1)) return "had its ack";
  if (hw === log.length) return isStranded && view.settings.acks === "all" ? "no ack" : "ready";
  return view.settings.acks === "all" ? "waiting" : "has its ack";
}

function calloutOf({ stateOf, view, brokers, elected, isr, leader, log, hw, slot }: Facts): BoardFocus | undefined {
  if (leader && isBelowMinIsr(stateOf(leader), view.settings)) {
    const text = `The ISR has ${isr.length} of the ${view.settings.minIsr} replicas that a write needs.`;
    return { on: [leader], title: `${leader} refuses new messages`, text };
  }
  if (elected === null)
    return {
      on: isr,
      title: "No leader",
      text: `Only ${joinList(isr)} is in sync${view.rules.clean ? " and may lead" : ""}.`,
    };
  const awaited = isr.filter(
    (b) => leader && b !== leader && hw < log.length && (stateOf(leader).fetched[b] ?? 0) <= hw,
  );
  const lagging = awaited.find((b) => stateOf(b).log.length <= hw);
  if (lagging && awaited.length < isr.length - 1) {
    const title = `“${value(hw, log[hw]).text}” cannot commit until ${lagging} has it too`;
    return { on: [slot(lagging, hw)], title, text: "Any in-sync replica could be the next leader." };
  }
  const out = brokers.find((b) => !isr.includes(b) && !view.down.includes(b) && stateOf(b).log.length < hw);
  const text = `${out} fell behind and was left out, so a commit needs only ${joinList(isr)}.`;
  return out ? { on: [out], title: "Commits wait only for replicas that keep up", text } : undefined;
}

/** The leader's high watermark crosses the logs that agree with it. Another broker's matters only after a crash. */
function watermarks({ stateOf, view, brokers, leader, log, hw, first, slot }: Facts): BoardDivider[] {
  const at = (offset: number, holders: readonly string[]) =>
    ({
      cells: holders.map((b) => slot(b, Math.max(offset - 1, 0))),
      side: offset > first ? "after" : "before",
    }) as const;
  const own = brokers
    .filter((b) => stateOf(b).hw >= first && !(view.down.includes(b) && stateOf(b).hw === stateOf(b).log.length))
    .filter((b) => view.steps.some(({ down }) => down.includes(b)) && (!leader || stateOf(b).hw !== hw))
    .map((b) => ({ ...at(stateOf(b).hw, [b]), id: `${b} watermark`, text: `${b} is sure up to here`, minor: true }));
  const agreeing = brokers.filter((b) =>
    stateOf(b).log.every((epoch, offset) => offset >= hw || epoch === log[offset]),
  );
  // Between two logs, the label shares its row with that of the diverged broker's own watermark.
  const text = agreeing[0] === brokers[0] ? "committed up to here" : "committed";
  return leader && hw > 0 && hw >= first ? [{ ...at(hw, agreeing), id: "watermark", text }, ...own] : own;
}

function clientArrows({ view, leader, log, hw, slot }: Facts): (BoardArrow | false)[] {
  if (!leader || view.live) return [];
  const isNews = hw < log.length || hw > (view.steps.at(-1)?.previous.stateOf(leader).hw ?? 0);
  const arrow = (from: string, to: string, offset: number) => ({
    id: `${from} to ${to}`,
    from,
    to,
    tint: `epoch ${log[offset]}`,
    optional: true,
  });
  return [
    hw > 0 && isNews && arrow(slot(leader, hw - 1), "Consumer", hw - 1),
    hw < log.length && arrow("Producer", slot(leader, log.length - 1), log.length - 1),
  ];
}

/** On a switch's last frame, finds a leader that dropped brokers from its ISR which the controller still lists. */
function unrecordedDrop({ view, brokers, isr }: Facts) {
  if (!view.resting || view.rules.recorded) return undefined;
  const drops = view.steps.flatMap(({ node, previous, stateOf }) => {
    if (node === undefined || !brokers.includes(node)) return [];
    const dropped = previous.stateOf(node).partition.isr.filter((b) => !stateOf(node).partition.isr.includes(b));
    const listed = dropped.filter((b) => isr.includes(b));
    return listed.length > 0 ? { by: node, dropped: joinList(listed) } : [];
  });
  return drops[0];
}

function controllerRole({ view, elected, epoch }: Facts): string {
  if (view.down.includes(controller)) return "down";
  if (!elected) return "no leader";
  return epoch > 0 ? `made ${elected} leader` : "picks the leader";
}

export function picture(_: unknown, view: View<KafkaTypes>): Board<KafkaTypes["message"]> {
  const facts = factsOf(view);
  const { stateOf, brokers, isr, leader, log, hw, offsets, slot } = facts;
  const isControllerIdle = !view.live && stateOf(controller).partition.version === 0;
  // Without a running leader, the producer tries the first broker that is running.
  const click = {
    label: "Produce a message",
    prompt: "Send",
    node: leader ? [leader, ...brokers] : brokers,
    requests: [{ type: "produce" }],
  };
  const { minIsr } = view.settings;
  const isrTitle = `in-sync replicas${minIsr > 1 ? ` (a write needs ${minIsr})` : ""}`;
  const drop = unrecordedDrop(facts);
  const readable = hw > 0 ? `sees “${value(hw - 1, log[hw - 1]).text}”` : "sees nothing";
  const mood = view.violation && "shocked";
  const cards = brokers.map((broker) => {
    const holds = row(offsets.map((offset) => cellOf(broker, offset, facts)));
    return server(broker, { role: roleOf(broker, facts), leads: broker === leader, holds });
  });
  const root = column([
    view.live && space(0.5),
    row([
      server(controller, {
        role: isControllerIdle ? "" : drop ? `still lists ${drop.dropped}` : controllerRole(facts),
        faint: isControllerIdle,
      }),
      person(consumer.who, { face: consumer.face, mood, role: leader ? readable : "cannot read" }),
      person(producer.who, { face: producer.face, mood, role: producerRole(facts), click }),
    ]),
    column(cards, { title: isrTitle, members: isr }),
    callout(calloutOf(facts)),
  ]);
  return board(root, {
    description: brokers
      .map((b) => `${b} has ${stateOf(b).log.length} messages, ${stateOf(b).hw} committed.`)
      .join(" "),
    dividers: watermarks(facts),
    arrows: clientArrows(facts),
    message: (message, from, to, id) => {
      // These two labels depend on the run, so free play keeps the names that its menus use.
      if (message.type === "LeaderAndIsr" && !view.live) {
        const { previous } = view.steps.find(({ sent }) => sent.some((one) => one.id === id)) ?? {};
        const isSameEpoch = previous?.stateOf(controller).partition.epoch === message.partition.epoch;
        return isSameEpoch ? { text: `in sync: ${message.partition.isr.join(", ")}` } : undefined;
      }
      if (message.type === "Fetch" && !view.live) {
        const last = stateOf(from).log[message.offset - 1];
        return last === undefined ? undefined : { text: `${from} got “${messageName(message.offset - 1, last)}”` };
      }
      if (message.type !== "FetchResponse" || message.log.length === 0) return { quiet: message.type === "Heartbeat" };
      const { tint } = value(message.offset, message.log[0]);
      // The first message passes a broker on the left, because the high watermark will stand on its right.
      const passesBroker = Math.abs(brokers.indexOf(from) - brokers.indexOf(to)) > 1;
      return {
        route: passesBroker && message.offset === 0 && !view.live ? "side" : undefined,
        from: slot(from, message.offset),
        to: slot(to, message.offset),
        tint,
        quiet: !isr.includes(to),
      };
    },
  });
}
