// Protobuf schema evolution with one stored message and two programs that are updated separately. Follows the proto3
// language guide and best practices (protobuf.dev).
import { protocol } from "../lab-kit";
import { ending } from "./ending";
import { actionTexts, readings } from "./narration";
import { picture } from "./picture";
import { play, situation } from "./play";
import { historyVariables } from "./properties";
import { handlers } from "./protocol";
import { rules } from "./rules";
import { scenarios } from "./scenarios";
import { addableFieldNames, type RolloutTypes, system } from "./state";
import { invariants } from "./violations";

export default protocol<RolloutTypes>({
  ...handlers,
  title: "Schema rollout",
  session: "s6",
  paper: "Protocol Buffers, “Language Guide (proto 3)” and “Proto Best Practices”",
  summary: "Protocol Buffers lets old and new programs share saved data while its format changes.",
  simplifications: [
    "There is one stored order, and two programs. Real messages are also stored in queues, in logs and on phones.",
    "A new field always gets the lowest free number.",
    "Field types do not change.",
  ],
  nodes: [system],
  settings: {
    added: { title: "New fields", min: 1, max: addableFieldNames.length, initial: 1 },
    amount: { title: "The order has an amount", initial: true, help: "Starts with a third field, “cents”." },
  },
  smallest: { added: 2, amount: false },
  rules,

  historyVariables,
  assumptions: {},
  invariants,
  reachable: {
    added: {
      title: "An order has a new field",
      holds: (_, { stateOf }) =>
        stateOf(system).order.some(({ name }) => addableFieldNames.some((added) => added === name)),
    },
  },
  narration: { request: ({ type }) => actionTexts[type] },
  picture,
  tints: ["paid", "discount", "gift", "cents"],
  exhibits: (run) => readings(run.stateOf(system), run),

  formerDefaults: [{ settings: { amount: false } }],
  situation,
  ending,
  play,
  featured: ["old-order", "old-program"],
  scenarios,
});
