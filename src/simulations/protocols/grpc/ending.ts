// What the customer has been told about her latest payment, beside what her card has been charged.
import type { Ending, Observation } from "../lab-kit";
import { ada } from "./payment";
import {
  type Call,
  clientsIn,
  type GrpcTypes,
  lastCall,
  responseMessageCount,
  serversIn,
  type Settings,
  type Status,
} from "./state";

const customer = { who: ada.name, face: ada.face } as const;

const newsOf = (status: Status): string => (status === "OK" ? "paid" : "payment failed");

function chargesOf(count: number): Observation {
  const times = ["is not charged", "is charged once", "is charged twice"][count] ?? `is charged ${count} times`;
  return { who: "Her card", text: times, isWrong: count > 1 };
}

/** A response of several messages is a receipt with one line in each. */
function receiptOf({ answers }: Call, settings: Settings): Observation | undefined {
  if (responseMessageCount(settings) === 1 || answers.length === 0) return undefined;
  const repeated = answers.find((line, at) => answers.indexOf(line) !== at);
  return {
    who: "Her receipt",
    text: repeated ? `shows ${repeated} twice` : "repeats no line",
    isWrong: repeated !== undefined,
  };
}

export const ending: Ending<GrpcTypes> = {
  observe({ states, settings }) {
    const [client] = clientsIn(Object.values(states));
    const call = client && lastCall(client);
    if (!call) return [];
    const [first, second] = call.told;
    const charges = serversIn(Object.values(states))[0]?.paid[call.payment] ?? 0;
    const receipt = receiptOf(call, settings);
    if (receipt?.isWrong) return [{ ...customer, text: "has asked for one receipt" }, receipt];
    if (first === undefined) return [{ ...customer, text: "is waiting", isWaiting: true }, chargesOf(charges)];
    const told = { ...customer, text: `is told: ${newsOf(first)}` };
    if (second !== undefined) return [told, { ...customer, text: `is then told: ${newsOf(second)}`, isWrong: true }];
    if (client.hasOutlived) return [told, { ...customer, text: "had to wait beyond the deadline", isWrong: true }];
    if (receipt && charges === (first === "OK" ? 1 : 0)) return [told, receipt];
    if (first === "OK" || charges > 1) return [told, chargesOf(charges)];
    // A call that fails may still be charged, whatever the rules.
    if (receipt) return [told, { ...chargesOf(charges), text: "is charged all the same", isWrong: true }];
    const caveat = charges > 0 ? ", though the card is charged" : ", in time";
    return [told, { who: "The client", text: `gives one answer${caveat}`, isWrong: charges > 0 }];
  },
};
