// A switch in the page's gutter for each sentence that states a rule of a simulation.
import type { JSX } from "preact";
import type { RulesInPlay } from "../../player/rules-in-play";
import type { PageMap } from "../page-map";
import { isRuleOff, type LocatedRule } from "./located-rules";

interface Props {
  readonly rules: readonly LocatedRule[];
  readonly inPlay: RulesInPlay | undefined;
  readonly map: PageMap;
  readonly toggle: (rule: LocatedRule) => void;
}

/** The size of a switch's target, in pixels. */
const size = 24;

const caveats: Readonly<Record<NonNullable<LocatedRule["fit"]>, string>> = {
  implied: "This sentence only implies the rule.",
  differs: "The simulation's rule differs from this sentence.",
  opposite: "This sentence describes the protocol without the rule.",
};

export function RuleSwitches({ rules, inPlay, map, toggle }: Props): JSX.Element | null {
  if (rules.length === 0) return null;
  const taken: DOMRect[] = [];
  const place = ({ firstLine: line }: LocatedRule): DOMRect => {
    const { top, height } = map.rectangle(line.page, { ...line, bottom: line.top - 1.25 * line.height });
    const { left, right, nearer } = map.position(line.page, line.left, line.top - line.height);
    const box = new DOMRect(
      nearer === "left" ? left + (map.isStream ? 5 : -1) : right - size,
      top + (height - size) / 2,
    );
    // Rules may share a sentence, or be a line apart.
    for (const other of taken) if (other.x === box.x && Math.abs(other.y - box.y) < size) box.y = other.y + size;
    taken.push(box);
    return box;
  };
  return (
    <div role="group" aria-label="Rules that can be switched off">
      {rules.map((rule) => {
        const [{ x, y }, isOff] = [place(rule), isRuleOff(rule, inPlay)];
        const action = isOff ? "Switch it back on." : "Switch it off to see what goes wrong.";
        const caveat = rule.fit ? [caveats[rule.fit], rule.statement] : [];
        return (
          <button
            key={`${rule.lab} ${rule.id}`}
            type="button"
            role="switch"
            class={map.isStream ? "rule-switch" : "rule-switch narrow"}
            style={{ left: `${x}px`, top: `${y}px` }}
            aria-checked={!isOff}
            aria-label={`Rule: ${rule.title}`}
            aria-description={[`“${rule.text}”`, ...caveat, action].join(" ")}
            title={[rule.title, ...caveat, action].join("\n")}
            onClick={() => toggle(rule)}
          />
        );
      })}
    </div>
  );
}
