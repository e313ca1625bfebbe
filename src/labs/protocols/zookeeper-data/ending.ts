// What Ann and Ben have been told about their latest calls.
import type { Ending } from "../lab-kit";
import { annsServer, bensServer, type DataTypes, hasOldValue, isClosed, leader, type State, treeAt } from "./state";

const ann = { who: "Ann", face: "long hair" } as const;
const ben = { who: "Ben", face: "short hair" } as const;

function resultText({ result }: State): string {
  if (!result) return "has no answer yet";
  if (result.isError) return `is refused the ${result.type}`;
  if (result.type === "create") return "has become the master";
  return result.type === "write" ? `is told: /x = ${result.value} is saved` : `reads /x = ${result.value}`;
}

export const ending: Ending<DataTypes> = {
  observe(view) {
    const anns = view.stateOf(annsServer);
    const bens = view.stateOf(bensServer);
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
