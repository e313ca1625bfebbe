// Why a server acts as it does.
import type { Context } from "../lab-kit";
import type { BayouTypes, State } from "./state";

type Here = Context<BayouTypes>;

export const accepts = (here: Here): void =>
  here.explain("Any server accepts a Write, without consulting another.", { section: "§3" });

export const commits = (here: Here): void =>
  here.explain("The primary commits Writes in the order in which they reach it.", { rule: "committedFirst" });

/** `misplaced` is the position in the log from which it is executed again. */
export function rollsBack(here: Here, { log, commits: committed }: State, misplaced: number): void {
  if (here.rules.committedFirst && committed.includes(log[misplaced]?.server ?? ""))
    here.explain("A committed Write comes before every tentative one.", { rule: "committedFirst" });
  else here.explain("A Write with an earlier timestamp must be executed first.", { rule: "oneOrder" });
}
