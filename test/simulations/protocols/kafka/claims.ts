import type { KafkaTypes } from "#simulations/protocols/kafka/state";
import { articleA, type Claim, namesIn } from "../../play/claims";

export const claims: readonly Claim<KafkaTypes>[] = [
  articleA,
  [
    /(\w) leads, and its log/,
    ({ stateOf, down }, id) =>
      !down.includes(id) && stateOf(id).role === "leader" && stateOf(id).hw === stateOf(id).log.length,
  ],
  [
    /(\w) still thinks it leads, but (\w)/,
    ({ stateOf }, old, next) =>
      stateOf(old).partition.leader === old && stateOf(old).partition.epoch < stateOf(next).partition.epoch,
  ],
  [/(\w) cannot commit/, ({ rules, stateOf }, id) => rules.allInSync && stateOf(id).hw < stateOf(id).log.length],
  [
    /only (.+) (?:is|are) in sync\. The minimum/,
    ({ settings }, list) => settings.acks === "all" && namesIn(list).length < settings.minIsr,
  ],
  [/only an in-sync replica may lead/, ({ rules }) => rules.clean],
  [/The leader, (\w), has/, ({ connected }, id) => !connected(id, "Controller")],
  [
    /^([ABC]): (?:new |old )?leader/,
    ({ stateOf, down }, id) => stateOf(id).role === "leader" && !down.includes(id),
    { picture: true },
  ],
  [/^([ABC]): out of sync/, ({ stateOf }, id) => !stateOf("Controller").partition.isr.includes(id), { picture: true }],
  [/^([ABC]) (\d+): .*\| committed$/, ({ stateOf }, id, offset) => +offset < stateOf(id).hw, { picture: true }],
  [
    /^Controller: made (\w) leader/,
    ({ stateOf }, id) => stateOf("Controller").partition.leader === id,
    { picture: true },
  ],
];
