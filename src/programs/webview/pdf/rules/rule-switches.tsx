// A switch in the page's gutter for each sentence that states a rule of a simulation.
import { Fragment, type JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { PaperLine } from "#reading/papers/text/lines";
import type { PageMap } from "../page-map";
import type { OpenPaper } from "../paper-actions";
import { currentRules } from "../paper-state";
import { caveatOf } from "./caveat";
import { isRuleOff, type LocatedRule } from "./located-rules";

/** The size of a switch's target, and how far it may reach beyond the page, in pixels. rules.css has them too. */
const width = 30;
const height = 24;
const overhang = 14;
/** The margin of one column, which stream.css sets. The lines that lead to notes run between it and the text. */
const streamMargin = 22;
/** The distance between a switch's target and the text, in pixels. */
const gap = 3;
/** The room that a switch's label needs above it, in pixels, without a caveat and with one. */
const labelRoom = { plain: 64, withCaveat: 192 };

/** A switch is on while the simulation follows its sentence, which for an opposite sentence means without the rule. */
function describeSwitch(rule: LocatedRule, isOff: boolean) {
  const caveat = caveatOf(rule);
  const withCaveat = (action: string): readonly string[] => (caveat ? [caveat, action] : [action]);
  if (rule.fit === "opposite") {
    const action = isOff ? "Switch it off to apply the rule." : "Switch it on to see what goes wrong.";
    return { name: `Without the rule: ${rule.title}`, isOn: isOff, notes: withCaveat(action) };
  }
  const action = isOff ? "Switch it back on." : "Switch it off to see what goes wrong.";
  return { name: `Rule: ${rule.title}`, isOn: !isOff, notes: withCaveat(action) };
}

interface Placement {
  readonly rule: LocatedRule;
  readonly x: number;
  readonly y: number;
  readonly side: "left" | "right";
}

/** The lines within this many line heights of a sentence show where its column is. */
const reach = 5;

/** Returns the edges of a line's column in pixels, and whether another column lies to its left. */
function columnOf(line: PaperLine, lines: readonly PaperLine[], map: PageMap) {
  const rectangleOf = map.converter(line.page);
  const boxOf = (each: PaperLine): DOMRect => rectangleOf({ ...each, bottom: each.top - each.height });
  const own = boxOf(line);
  const near = lines
    .filter(({ page, top }) => page === line.page && Math.abs(top - line.top) < reach * line.height)
    // A title or a watermark may span both columns.
    .filter((each) => each.height < 1.5 * line.height)
    .map(boxOf)
    .filter(({ top }) => Math.abs(top - own.top) < reach * own.height);
  const column = [own, ...near.filter(({ left, right }) => left < own.right && own.left < right)];
  const left = Math.min(...column.map((box) => box.left));
  const right = Math.max(...column.map((box) => box.right));
  return { left, right, isSecond: near.some((box) => box.right <= left && box.width > (right - left) / 2) };
}

/** A switch sits at the outer edge of its own column. If the margin is too narrow, it hangs over the page's edge. */
function placeSwitches(rules: readonly LocatedRule[], lines: readonly PaperLine[], map: PageMap): readonly Placement[] {
  const placed: Placement[] = [];
  for (const rule of rules) {
    const line = rule.firstLine;
    const row = map.rectangle(line.page, { ...line, bottom: line.top - 1.25 * line.height });
    const page = map.position(line.page, line.left, undefined);
    const column = columnOf(line, lines, map);
    const x = map.isStream
      ? page.left - streamMargin
      : column.isSecond
        ? Math.min(column.right + gap, page.right + overhang - width)
        : Math.max(column.left - gap - width, page.left - overhang);
    let y = row.top + (row.height - height) / 2;
    // Rules may share a sentence, or be a line apart.
    for (const other of placed)
      if (Math.abs(other.x - x) < width && Math.abs(other.y - y) < height) y = other.y + height;
    placed.push({ rule, x, y, side: column.isSecond ? "right" : "left" });
  }
  return placed;
}

export function RuleSwitches({ paper }: { readonly paper: OpenPaper }): JSX.Element | null {
  const { state, viewer, actions, elements } = paper;
  const placements = useMemo(
    () => placeSwitches(state.rules, state.content?.passages.paper.lines ?? [], viewer.map),
    [state.rules, state.content, viewer.map.layoutCount],
  );
  if (state.rules.length === 0) return null;
  const inPlay = currentRules(state);
  return (
    <div role="group" aria-label="Rules that can be switched off">
      {placements.map(({ rule, x, y, side }) => {
        const { name, isOn, notes } = describeSwitch(rule, isRuleOff(rule, inPlay));
        const isPointed = rule === state.pointedRule;
        const point = (): void => actions.set({ pointedRule: rule });
        const leave = (): void => void (paper.state.pointedRule === rule && actions.set({ pointedRule: undefined }));
        const style = { left: `${x}px`, top: `${y}px` };
        return (
          <Fragment key={`${rule.lab} ${rule.id}`}>
            <button
              type="button"
              role="switch"
              class={isPointed ? "rule-switch pointed" : "rule-switch"}
              style={style}
              data-fit={rule.fit}
              aria-checked={isOn}
              aria-label={name}
              aria-description={[rule.statement, ...notes].join(" ")}
              onClick={() => actions.toggleRule(rule)}
              onKeyDown={({ key }) => key === "Escape" && leave()}
              onFocus={point}
              onBlur={leave}
              onPointerEnter={point}
              onPointerLeave={leave}
            />
            {isPointed && (
              <p
                class={`rule-label at-${side}${y - elements.scroller.scrollTop < labelRoom[notes.length > 1 ? "withCaveat" : "plain"] ? " below" : ""}`}
                style={style}
                aria-hidden="true"
              >
                <b>{name}</b> {notes.join(" ")}
              </p>
            )}
          </Fragment>
        );
      })}
    </div>
  );
}
