// Adds papers to the plan, from a pasted list or spreadsheet, from PDFs or from the built-in guides.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { readPastedPapers } from "../../../importer/pasted-papers";
import type { PastedRows } from "../../../importer/pasted-rows";
import { findGuide, findMeeting, type LibraryPaper } from "../../../reading/planner/plan";
import { spellCount } from "../../../reading/planner/review-plan";
import { Icon } from "../../../views/icon";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";
import { describeGuides, pastedRowsOf } from "./paper-actions";

export function PaperPicker({ state, actions }: PlannerProps): JSX.Element {
  const { pasted, library, addition, plan, dayFirst, replacing } = state;
  const rows = useMemo(() => pastedRowsOf(state), [pasted, plan.zone, dayFirst]);
  const papers = useMemo(() => (rows ? [] : readPastedPapers(pasted, library)), [rows, pasted, library]);
  const replaced = findMeeting(plan, replacing ?? "");
  const box = useRef<HTMLTextAreaElement>(null);
  // After unticking, the focus stays among the tick boxes.
  useLayoutEffect(() => (replaced?.status === "planned" ? box.current?.focus() : undefined), [replacing]);
  const count = rows ? rows.meetings.length : papers.length;
  const label =
    replaced && !rows && count === 1 ? "Use this paper" : `Add ${spellCount(count, rows ? "meeting" : "paper")}`;
  // Either button disappears when it is pressed.
  const pressing = (act: () => void) => (): void => {
    act();
    box.current?.focus();
  };
  return (
    <section class="picker" aria-labelledby="choose-papers">
      <header>
        <h2 id="choose-papers" aria-live="polite">
          {replaced ? `Replace ${replaced.short || replaced.title} with…` : "Choose papers"}
        </h2>
        {replaced && (
          <Button variant="link" onClick={pressing(() => actions.replace(undefined))}>
            Don’t replace
          </Button>
        )}
        <Button variant="link" class="push" onClick={() => actions.choosePdfs()}>
          Add a PDF…
        </Button>
      </header>
      <textarea
        ref={box}
        aria-label="Titles or links"
        placeholder="Paste titles or links, one on each line, or rows from a spreadsheet."
        value={pasted}
        onInput={({ currentTarget }) => actions.type(currentTarget.value)}
      />
      <div class="pasted">
        {addition && <Icon name="tick" />}
        <p role="status">{addition?.summary ?? describeGuides(papers)}</p>
        {addition && (
          <Button variant="link" onClick={pressing(actions.undo)}>
            Undo
          </Button>
        )}
        {count > 0 && <Button onClick={pressing(actions.addPasted)}>{label}</Button>}
      </div>
      {rows && <RowRemarks rows={rows} choose={actions.chooseDateOrder} />}
      <p class="meta">Or tick papers that come with a guide and simulations:</p>
      <div class="library">
        {[...new Set(library.map(({ shelf }) => shelf))].map((shelf) => (
          <fieldset key={shelf}>
            <legend>{shelf}</legend>
            {library
              .filter((guide) => guide.shelf === shelf)
              .map((guide) => (
                <GuideBox key={guide.id} guide={guide} state={state} actions={actions} />
              ))}
          </fieldset>
        ))}
      </div>
    </section>
  );
}

/** Says how the pasted rows were read, before they are added. */
function RowRemarks({
  rows,
  choose,
}: {
  readonly rows: PastedRows;
  readonly choose: (dayFirst: boolean) => void;
}): JSX.Element {
  const { dateOrder, remarks } = rows;
  return (
    <ul class="remarks meta" aria-label="About the pasted rows" aria-live="polite">
      {dateOrder && (
        <li>
          {dateOrder.example} is read with the {dateOrder.dayFirst ? "day" : "month"} first.{" "}
          <Button variant="link" onClick={() => choose(!dateOrder.dayFirst)}>
            Put the {dateOrder.dayFirst ? "month" : "day"} first
          </Button>
        </li>
      )}
      {remarks.map((remark) => (
        <li key={remark}>{remark}</li>
      ))}
    </ul>
  );
}

function GuideBox({
  guide,
  state,
  actions: { edit, tick, untick },
}: PlannerProps & { readonly guide: LibraryPaper }): JSX.Element {
  const meetings = state.plan.meetings.filter(({ papers }) => papers.some((paper) => findGuide(paper, [guide])));
  const held = meetings.filter(({ status }) => status !== "cancelled");
  const toggle = (): void => {
    const cancelled = meetings.find(({ day }) => day === "" || day >= state.today);
    if (held.length > 0) for (const { key } of held) untick(key);
    else if (cancelled && [undefined, cancelled.key].includes(state.replacing))
      edit({ kind: "restore", key: cancelled.key });
    else tick(guide);
  };
  // Unticking must not cancel a meeting that has taken place, or that covers other papers too.
  const isFixed = held.some(({ status, papers }) => status === "past" || papers.length > 1);
  return (
    <label title={guide.paper.title}>
      <input type="checkbox" checked={held.length > 0} disabled={isFixed} onChange={toggle} />
      {guide.name}
    </label>
  );
}
