// Describes the causal relation between the current event and the selected one, with the message chain behind it.
import { nodeRef, type Phrase, phrase } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import { causalChain, describeRelation } from "./causal";
import { messagePhrase } from "./narration";
import type { Presenter } from "./presenter";
import type { RunIndex } from "./run-index";
import type { RunTrace } from "./run-trace";

/** Returns an empty phrase if the events are the same, or if either happened at no node. */
export function relationPhrase(
  trace: Pick<RunTrace, "events" | "model">,
  index: RunIndex,
  event: TraceEvent,
  chosen: TraceEvent,
): Phrase {
  const relationText = describeRelation(event, chosen);
  if (relationText === undefined) return [];
  const [first, second] = event.index < chosen.index ? [event, chosen] : [chosen, event];
  return phrase`${relationText}${explainRelation(trace, index, first, second)}`;
}

function explainRelation(
  { events, model }: Pick<RunTrace, "events" | "model">,
  index: RunIndex,
  first: TraceEvent,
  second: TraceEvent,
): Phrase {
  const chain = causalChain(events, index, model.nodes, first, second);
  if (!chain) return [];
  if (chain.length === 0)
    return first.node === undefined ? [] : phrase` Both are at ${nodeRef(first.node)}, in this order.`;
  const hops = chain.map(({ sent, received }) => hopPhrase(events, index.presenter, sent, received));
  return phrase` Message chain: ${hops.flatMap((each, at): Phrase => (at === 0 ? each : phrase`; then ${each}`))}.`;
}

function hopPhrase(events: readonly TraceEvent[], presenter: Presenter, sent: number, received: number): Phrase {
  const packet = events[received]?.packet;
  const message = packet
    ? phrase`${messagePhrase(packet.message, presenter)} from ${nodeRef(packet.from)} to ${nodeRef(packet.to)}`
    : phrase`a message`;
  return phrase`${message}, sent in step ${sent + 1}, received in step ${received + 1}`;
}
