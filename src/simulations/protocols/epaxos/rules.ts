// The rules that the user can switch off.
import type { Rule } from "../lab-kit";
import type { EPaxos, Rules } from "./state";
import { causes } from "./violations";

export const rules: Readonly<Record<Rules, Rule<EPaxos>>> = {
  fastQuorum: {
    title: "Fast quorums overlap",
    section: "§4.3",
    protects: "order",
    statement: "Any two fast quorums share a replica, which sees both commands.",
    withoutIt: "fast quorums are one replica smaller.",
    cause: causes.fastQuorum,
  },
  union: {
    title: "Take the union of dependencies",
    section: "§4.3.1",
    protects: "order",
    statement: "A command depends on every conflicting command that any replica in its quorum knows of.",
    withoutIt: "it depends only on those that its own leader knows of.",
    cause: causes.union,
  },
  order: {
    title: "Execute dependencies first",
    section: "§4.3.2",
    protects: "order",
    statement: "A command is executed after the commands that it depends on.",
    withoutIt: "it is executed as soon as it is committed.",
    cause: causes.order,
  },
  twoBallots: {
    title: "Remember two ballot numbers",
    section: "§4.6, Figure 3, corrected by Sutra (2019)",
    notInPaper: true,
    protects: "stays",
    settings: { ballotMax: 5 },
    statement: "A replica remembers the last ballot it joined and, separately, the ballot of its last vote.",
    withoutIt: "one number stands for both.",
    cause: causes.twoBallots,
  },
};
