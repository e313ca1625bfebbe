// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { designCitation, type Here, isBelowMinIsr, kip966, type State } from "./state";

export const why = {
  refusesMessage: (isr: readonly string[], here: Here): void =>
    here.explain(`The ISR has shrunk to ${isr.length}, and min.insync.replicas is ${here.settings.minIsr}.`, {
      section: designCitation,
    }),
  acknowledgesEarly: (here: Here): void =>
    here.explain("With acks=1, the leader acknowledges the message before any follower has it.", {
      section: designCitation,
    }),
  commits(s: State, hw: number, here: Here): void {
    if (here.rules.allInSync)
      here.explain(`Each commit needs a copy on every in-sync replica (the ISR). The high watermark moves to ${hw}.`, {
        rule: "allInSync",
      });
    if (isBelowMinIsr(s, here.settings))
      here.explain("The ISR has shrunk below min.insync.replicas since the append, so the producer gets an error.", {
        section: designCitation,
      });
  },
  awaitsRecord: (here: Here): void =>
    here.explain(`Any follower can be elected until its removal is recorded, so ${here.self} must go on waiting.`, {
      rule: "recorded",
    }),
  elects: (here: Here): void =>
    here.explain("Only an in-sync replica is sure to have every committed message.", { rule: "clean" }),
  fences: (broker: string, isr: readonly string[], here: Here): void =>
    here.explain(
      isr.includes(broker)
        ? `${broker} may have lost messages, but the last member of the ISR is never removed.`
        : `${broker} may have lost messages, so it has to catch up before it counts as in sync.`,
      { section: kip966 },
    ),
  losesPageCache: (here: Here): void =>
    here.explain(`${here.self}'s log was still in the page cache, which the crash has erased.`, { section: kip966 }),
  asksBeforeTruncating: (here: Here): void =>
    here.explain(`Messages beyond ${here.self}'s high watermark may be committed, and only the leader can tell.`, {
      rule: "epochs",
    }),
};
