// Who is told what about the room.
import { type Ending, type Observation, upperFirst } from "../lab-kit";
import { faceOf } from "./props";
import { findDivergence, findMovedBooking } from "./properties";
import { type BayouTypes, holderOf, isReplaying, machineOf, primary, slotOf, slotPhrase, slots, userOf } from "./state";

const [wanted] = slots;
const person = (server: string) => ({ who: userOf(server), face: faceOf(server) });

export const ending: Ending<BayouTypes> = {
  phase(state, self) {
    const slot = slotOf(state, self);
    if (!slot) return undefined;
    return state.commits.includes(self) ? { name: `${slot}, final` } : { name: `${slot}?`, tone: "waiting" };
  },
  outcome(view) {
    const moved = findMovedBooking(view);
    if (moved)
      return {
        name: `${userOf(moved.server)} loses it`,
        sentence: `${userOf(moved.server)}'s ${moved.from} had been committed, but an earlier timestamp has pushed it to ${slotPhrase(moved.to)}.`,
      };
    const office = view.states[primary];
    const winner = office && holderOf(office, wanted);
    if (!office || !winner) return undefined;
    const isEarliest = Object.values(view.states).every(({ log }) =>
      log.every(({ timestamp }) => timestamp >= (office.log[0]?.timestamp ?? 0)),
    );
    const aside = isEarliest ? "" : ", although another has an earlier timestamp";
    return {
      name: `${userOf(winner)} wins`,
      sentence: `${userOf(winner)}'s Write is first in the office's log, so it gets ${wanted}${aside}.`,
    };
  },
  observe(view): readonly Observation[] {
    const moved = findMovedBooking(view);
    if (moved)
      return [
        { ...person(moved.server), text: `is told that ${moved.from} is final` },
        { who: upperFirst(machineOf(moved.at)), text: `moves that booking to ${slotPhrase(moved.to)}`, isWrong: true },
      ];
    const dispute = findDivergence(view);
    const booked = view.nodes.includes(primary) ? slotOf(view.stateOf(primary), primary) : undefined;
    const informed = view.nodes.find(
      (server) => server !== primary && !isReplaying(view.stateOf(server)) && slotOf(view.stateOf(server), primary),
    );
    if (!dispute && booked && informed)
      return [
        { ...person(primary), text: `is told that ${booked} is final` },
        { who: upperFirst(machineOf(informed)), text: "keeps that booking", isFinal: true },
      ];
    return (dispute ? [dispute.first, dispute.second] : view.nodes).flatMap((server) => {
      const slot = dispute?.slot ?? wanted;
      const holder = holderOf(view.stateOf(server), slot);
      return holder
        ? { ...person(server), text: `sees ${userOf(holder)} at ${slot}`, isWrong: server === dispute?.second }
        : [];
    });
  },
};
