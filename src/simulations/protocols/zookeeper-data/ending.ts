// What Ann and Ben have been told about their latest calls.
import type { Ending } from "../lab-kit";
import { readingText } from "./narration";
import {
  annsServer,
  bensServer,
  configurationAt,
  type DataTypes,
  hasOldValue,
  isClosed,
  isMixture,
  leader,
  type State,
  treeAt,
} from "./state";

const ann = { who: "Ann", face: "long hair" } as const;
const ben = { who: "Ben", face: "short hair" } as const;

function resultText({ result }: State): string {
  if (!result) return "has no answer yet";
  if (result.isError) return `is refused the ${result.type}`;
  if (result.type === "create") return "has become the master";
  return result.type === "write" ? `is told: /x = ${result.value} is saved` : `reads /x = ${result.value}`;
}

export const ending: Ending<DataTypes> = {
  outcome({ stateOf }) {
    const { reading } = stateOf(bensServer);
    if (!reading) return undefined;
    const { a, b } = configurationAt(stateOf(bensServer));
    if (isMixture(reading))
      return { name: "old a, new b", sentence: "Nothing told Ben that a had changed, so he mixes old and new." };
    if (!reading.a) {
      const state = a === b ? `Both settings are ${a} on S3` : "S3 has the new a and the old b";
      return {
        name: "watch fires: he waits",
        tone: "waiting",
        sentence: `${state}, but ready is missing, so Ben waits.`,
      };
    }
    return reading.b === "new"
      ? { name: "all new", sentence: "Ben's watch fired, so he started again. Now ready is back, and both are new." }
      : { name: "all old", sentence: "S3 is behind, so Ben's settings are stale, but they belong together." };
  },
  observe(view) {
    const anns = view.stateOf(annsServer);
    const bens = view.stateOf(bensServer);
    if (bens.reading) return [{ ...ben, text: readingText(bens.reading), isWrong: isMixture(bens.reading) }];
    const annsResult = { ...ann, text: resultText(anns), isWaiting: anns.waiting !== null };
    const bensResult = { ...ben, text: resultText(bens), isWaiting: bens.waiting !== null };
    const { log } = view.stateOf(leader);
    if (!isClosed(log)) return [annsResult, { ...bensResult, isWrong: hasOldValue(view, bensServer) }];
    const afterExpiry = log.slice(log.findIndex(({ op }) => op === "close"));
    const hasWrittenLate = afterExpiry.some(({ op, isError }) => op === "write" && !isError);
    const { x } = treeAt(view.stateOf(leader));
    const late = { ...ann, text: `is no longer the master, but sets /x = ${x}`, isWrong: true };
    return [bensResult, hasWrittenLate ? late : annsResult];
  },
};
