// Whether the latest lookup gets an answer, and what it costs.
import { type Ending, formatCount, joinList } from "../lab-kit";
import { members } from "./properties";
import { arcsOf, type ChordTypes, latestLookup, successorOf } from "./state";

export const ending: Ending<ChordTypes> = {
  outcome(view) {
    const lookup = latestLookup(view);
    const { key } = view.settings;
    if (!lookup) {
      const ring = members(view.states);
      const arc = arcsOf(ring).find(({ owner }) => owner === successorOf(Number(key), ring));
      const sentence = `Key ${key} falls between ${arc?.after} and ${arc?.owner}, so it belongs to ${arc?.owner}.`;
      return arc && { name: arc.owner, tone: "plain", sentence };
    }
    const { asker, found, path, isJoin } = lookup;
    if (isJoin || found === undefined) return undefined;
    const [, ...asked] = path;
    const route = asked.length > 0 ? `The query goes to ${joinList(asked)}.` : `${asker} need not ask.`;
    const sentence = `${route} ${path.at(-1)} is just before key ${key}, and names its successor, ${found}.`;
    return { name: formatCount(asked.length, "hop"), tone: "plain", sentence };
  },
  observe(view) {
    const lookup = latestLookup(view);
    if (!lookup || lookup.isJoin) return [];
    const { asker: who, key, found, path } = lookup;
    const asked = { who, text: `asks who has key ${key}` };
    if (found !== undefined) return [asked, { who, text: `is told: ${found}` }];
    const isMoving = view.inFlight.some(
      ({ message }) => (message.type === "FindSuccessor" || message.type === "Successor") && message.id === key,
    );
    if (isMoving) return [asked, { who, text: "is waiting for the answer", isWaiting: true }];
    return [asked, { who, text: `gets no answer: the lookup dies at ${path.at(-1)}`, isWrong: true }];
  },
};
