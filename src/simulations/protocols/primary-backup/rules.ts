// The rules that can be switched off.
import type { Rule } from "../lab-kit";
import { type BackupTypes, hasInterrupts } from "./state";

export const rules: Readonly<Record<BackupTypes["rule"], Rule<BackupTypes>>> = {
  output: {
    title: "Wait for the backup (the Output Rule)",
    statement: "The primary holds its reply until the backup has the write.",
    withoutIt: "it replies at once.",
    applies: ({ design }) => design !== "replica",
    protects: "durable",
    cause: () => "A replied before B had the write. B then took over without it.",
  },
  fencing: {
    title: "Refuse older epochs",
    statement: "A promoted backup refuses copies from the old primary.",
    withoutIt: "it accepts them.",
    applies: ({ design }) => design === "arbiter" || design === "lease",
    protects: "durable",
    cause: () => "A did not know that it had been replaced, and sent B its list. B overwrote a newer write with it.",
  },
  lease: {
    title: "Wait for the lease to expire",
    statement: "The backup takes over only after the primary's lease has expired.",
    withoutIt: "it takes over at once.",
    applies: ({ design }) => design === "lease",
    protects: "fresh",
    settings: { design: "lease", crashes: 0 },
    cause: () => "B took over and accepted a write while A's lease was still valid. A then answered a read without it.",
  },
  session: {
    title: "Read your writes",
    statement: "The follower holds a read until it has all of the reader's writes.",
    withoutIt: "it answers at once.",
    applies: ({ design }) => design === "replica",
    protects: "fresh",
    settings: { design: "replica" },
    cause: () => "Ann's reload reached B before the copy of her write did, and B answered without waiting.",
  },
  exact: {
    title: "Replay interrupts at the same instruction",
    statement: "The backup delivers each interrupt at the same instruction as the primary did.",
    withoutIt: "it delivers each interrupt on arrival.",
    applies: hasInterrupts,
    protects: "durable",
    settings: { design: "vmware", interrupts: true },
    cause: () => "B took the timer interrupt earlier than A had, so its guest refused a write that A's had accepted.",
  },
  testAndSet: {
    title: "Only one server goes live",
    statement: "To carry on alone, a server must be the first to set a flag on the shared disk.",
    withoutIt: "a timeout is enough.",
    applies: ({ design }) => design === "vmware",
    protects: "single",
    settings: { design: "vmware" },
    cause: () => "Each server's heartbeats were late, so each gave the other up for dead. Nothing chose between them.",
  },
};
