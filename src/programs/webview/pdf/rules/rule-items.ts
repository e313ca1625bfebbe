// Lists the rules that the paper states. A rule leads to its sentence or, if this edition lacks it, is switched here.
import type { MenuItem } from "../../ui/menu";
import type { OpenPaper } from "../paper-actions";
import { currentRules } from "../paper-state";
import { isRuleOff } from "./located-rules";

export function ruleItems({ state, actions }: OpenPaper): readonly MenuItem[] {
  const inPlay = currentRules(state);
  const located = state.rules.map((rule) => {
    const page = state.names?.labelOf(rule.firstLine.page) ?? rule.firstLine.page;
    const opposite = rule.fit === "opposite" ? " says the opposite" : "";
    const small = `Page ${page}${opposite}${isRuleOff(rule, inPlay) ? ". Switched off" : ""}`;
    return { group: "located", title: rule.title, small, choose: () => actions.showRule(rule) };
  });
  const missing = state.missingRules.map((rule) => ({
    group: "missing",
    title: rule.title,
    small: `Not found in this edition. ${isRuleOff(rule, inPlay) ? "Switch it back on" : "Switch it off anyway"}`,
    choose: () => actions.toggleRule(rule),
  }));
  return [...located, ...missing];
}
