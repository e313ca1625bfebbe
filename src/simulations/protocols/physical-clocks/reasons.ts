// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { type NodeId, phrase, ruleRef } from "../lab-kit";
import { formatClock, formatSpan, type Here, type Message, paperSection, type Process } from "./state";

export const why = {
  callsAtOnce: (stamp: number, here: Here) =>
    here.explain(
      () =>
        phrase`The call goes out immediately, at ${formatClock(stamp)} by the caller's clock, because ${ruleRef("strong")} is off.`,
      { section: paperSection, rule: "strong" },
    ),
  delaysCall: (duration: number, here: Here) =>
    here.explain(
      () => phrase`The clocks may be ${formatSpan(duration)} apart, so the call has to take at least that long.`,
      { section: paperSection, rule: "strong" },
    ),
  refuses: (from: NodeId, lead: number, here: Here) =>
    here.explain(() => phrase`${from}'s clock is ${formatSpan(lead)} ahead, which exceeds the five-minute limit.`, {
      section: `${paperSection}, our addition`,
    }),
  staysBehind: (from: NodeId, earliestArrival: number, localTime: number, here: Here) =>
    here.explain(
      () =>
        phrase`${from}'s clock shows at least ${formatClock(earliestArrival)}, but ${here.self}'s stays at ${formatClock(localTime)} because ${ruleRef("forward")} is off.`,
      { section: paperSection, rule: "forward" },
    ),
  setsForward: (message: Message, earliestArrival: number, localTime: number, here: Here) =>
    here.explain(
      () =>
        here.settings.least === 0
          ? phrase`The message says ${formatClock(message.stamp)}, but ${here.self}'s clock showed only ${formatClock(localTime)}.`
          : phrase`The message says ${formatClock(message.stamp)}, and no message travels in under ${formatSpan(here.settings.least)}, so it is now at least ${formatClock(earliestArrival)}.`,
      { section: paperSection, rule: "forward" },
    ),
  keepsClock: (here: Here) =>
    here.explain(
      () =>
        phrase`The message does not show that ${here.self} is behind, and setting a clock back would reorder its events.`,
      {
        section: paperSection,
        rule: "never-back",
      },
    ),
  setsBack: (from: NodeId, earliestArrival: number, here: Here) =>
    here.explain(
      () =>
        phrase`${here.self} adopts ${from}'s earlier time, ${formatClock(earliestArrival)}, because ${ruleRef("never-back")} is off.`,
      { section: paperSection, rule: "never-back" },
    ),
  answersCall: (after: Process, message: Message, from: NodeId, here: Here) =>
    here.explain(
      () =>
        phrase`The effect is timestamped ${formatClock(after.stamp ?? 0)} at ${here.self}, and its cause ${formatClock(message.stamp)} at ${from}.`,
      { section: paperSection },
    ),
};
