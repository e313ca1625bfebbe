// Adds papers to the plan, from a pasted list, from PDFs or from the built-in guides.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { readPastedPapers } from "#reading/importer/pasted-papers";
import { findGuide, findMeeting, type LibraryPaper } from "#reading/planner/plan";
import { spellCount } from "#reading/planner/review-plan";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";
import { describeGuides, isSchedule } from "./paper-actions";

export function PaperPicker({ state, actions }: PlannerProps): JSX.Element {
  const { pasted, library, plan, today, replacing } = state;
  const hasRows = useMemo(() => isSchedule(pasted, today), [pasted, today]);
  const papers = useMemo(() => readPastedPapers(pasted, library), [pasted, library]);
  const replaced = findMeeting(plan, replacing ?? "");
  const box = useRef<HTMLTextAreaElement>(null);
  // After unticking, the focus stays among the tick boxes.
  useLayoutEffect(() => (replaced?.status === "planned" ? box.current?.focus() : undefined), [replacing]);
  const label = replaced && papers.length === 1 ? "Use this paper" : `Add ${spellCount(papers.length, "paper")}`;
  return (
    <div class="picker">
      {replaced && (
        <p class="pasted" role="status">
          <b>Replace {replaced.short || replaced.title} with…</b>
          <Button variant="link" onClick={() => actions.replace(undefined)}>
            Don’t replace
          </Button>
        </p>
      )}
      <textarea
        ref={box}
        aria-label="Titles or links"
        placeholder="Type or paste titles or links, one on each line. Each paper gets the next free date."
        value={pasted}
        onInput={({ currentTarget }) => actions.type(currentTarget.value)}
      />
      <p class="pasted">
        <Button onClick={() => actions.choosePdfs()}>Add a PDF…</Button>
        <span class="meta push" role="status">
          {hasRows ? "" : describeGuides(papers)}
        </span>
        {papers.length > 0 && <Button onClick={actions.addPasted}>{hasRows ? "Read these rows" : label}</Button>}
      </p>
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
    </div>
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
