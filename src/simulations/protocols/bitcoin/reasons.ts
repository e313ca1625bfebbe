// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { formatCount } from "../lab-kit";
import { type Chain, confirmations, type Here, spendsIn } from "./state";

export const why = {
  rejectsUnproven: (here: Here) =>
    here.explain("Without proof-of-work, anyone could produce a longer chain at no cost.", { rule: "work" }),
  validates(fresh: Chain, here: Here) {
    if (here.self === "Attacker") return;
    if (fresh.length > 0) here.cite("work");
    if (spendsIn(fresh).length > 0) here.cite("unspent");
  },
  rejectsSpent: (here: Here) =>
    here.explain("The coin is already spent on that chain, and no amount of work makes the block valid.", {
      rule: "unspent",
    }),
  switches(from: Chain, to: Chain, here: Here) {
    const { rules, self } = here;
    if (!rules.mostWork) here.explain("At the fork, the other branch has the lower hash.", { rule: "mostWork" });
    else if (rules.work && to.length > from.length && self !== "Attacker")
      here.explain("The longest chain has the most work invested in it, so it stands for the majority's decision.", {
        section: "§4",
        rule: "longest",
      });
  },
  ships(chain: Chain, here: Here) {
    const { rules } = here;
    if (rules.wait && rules.work && rules.mostWork && rules.firstSeen)
      here.explain(
        `To undo the payment now, the attacker would have to outdo ${formatCount(confirmations(chain), "block")} of work.`,
        { rule: "wait" },
      );
  },
  asksForParent: (here: Here) =>
    here.explain("Every block names its predecessor, so a gap shows as soon as the next block arrives.", {
      section: "§5",
    }),
};
