// Switching a paper's rules, and finding the sentences that state them.
import * as z from "zod/mini";
import type { PaperRule } from "#programs/wire/paper";
import { type Stored, storedValue } from "../../platform/stored";
import { announce } from "../../ui/status";
import type { PaperNavigation } from "../paper-navigation";
import type { PaperParts } from "../paper-parts";
import { currentRules } from "../paper-state";
import { ownerOf } from "../remarks/rule-owner";
import { caveatOf } from "./caveat";
import { isRuleOff, type LocatedRule } from "./located-rules";

export const hasSwitchedRule: Stored<boolean> = storedValue("has switched a rule", z.boolean());

export interface RuleActions {
  /** Switches a rule off and plays its counterexample, or switches it back on. */
  readonly toggleRule: (rule: LocatedRule | PaperRule) => void;
  /** Scrolls to the sentence that states a rule, lights it and focuses its switch. */
  readonly showRule: (rule: LocatedRule) => void;
  /** Shows what the simulation's caption cites: the sentence of a rule that it applies, or else the given location. */
  readonly showCited: (place: string) => void;
}

export function createRuleActions({
  store,
  host,
  viewer,
  elements,
  navigation,
}: PaperParts & { readonly navigation: PaperNavigation }): RuleActions {
  const scrollTo = ({ firstLine }: LocatedRule): void => {
    navigation.recordPosition();
    viewer.goToPage(firstLine.page, firstLine, 0.3);
  };
  return {
    showRule: (rule) => {
      scrollTo(rule);
      const switches = elements.marks.querySelectorAll<HTMLElement>(".rule-switch");
      switches[store.state.rules.indexOf(rule)]?.focus({ preventScroll: true });
      store.dispatch({ kind: "switched", data: { pointedRule: rule } });
    },
    toggleRule: (rule) => {
      hasSwitchedRule.set(true);
      const { pressed, rules, missingRules, remarks } = store.state;
      const inPlay = currentRules(store.state);
      const isOff = isRuleOff(rule, inPlay);
      if (host.switchRule(rule)) {
        // The reader's own run has no place for the caveat.
        const caveat = caveatOf(rule);
        return caveat && !isOff ? announce(caveat) : undefined;
      }
      // The pane may have to open, and the sentence must stay where it is while the pages make way.
      if ("firstLine" in rule) viewer.holdInPlace(rule.firstLine);
      const owner = remarks && ownerOf(rule, remarks.placed, store.state);
      if (owner) remarks.choose(owner);
      const replaced = [...rules, ...missingRules].find(({ id }) => pressed?.kind === "rule" && id === pressed.id);
      if (replaced && !isOff) announce(`“${replaced.title}” is back on. You can cross out one rule at a time.`);
      // A scenario that itself runs without the rule is played again with it.
      const off = inPlay?.off.filter((id) => id !== rule.id);
      const restored = pressed?.kind === "run" ? { ...pressed, target: { ...pressed.target, off } } : undefined;
      const next = isOff ? restored : ({ kind: "rule", lab: rule.lab, id: rule.id } as const);
      store.dispatch({ kind: "switched", data: { pressed: next, picturedRules: undefined, pointedRule: undefined } });
    },
    showCited: (place) => {
      const { lab, explained = [] } = currentRules(store.state) ?? {};
      const [rule, other] = store.state.rules.filter((each) => each.lab === lab && explained.includes(each.id));
      if (!rule || other) navigation.show({ place });
      else scrollTo(rule);
    },
  };
}
