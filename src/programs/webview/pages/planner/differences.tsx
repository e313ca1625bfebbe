// Where the table still differs from the sheet that was just pasted, each with a way to take the sheet's value.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { sheetOf } from "#reading/importer/merge/table-columns";
import type { GroupPage } from "#reading/importer/page";
import { findDifferences } from "#reading/planner/differences";
import { spellCount } from "#reading/planner/review-plan";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";

export function Differences({ page, state, actions }: PlannerProps & { readonly page: GroupPage }): JSX.Element | null {
  const { plan, pending } = state;
  const sheet = useMemo(() => sheetOf(page, pending?.keys ?? [], plan.zone), [page, pending, plan.zone]);
  const differences = useMemo(() => findDifferences(plan, sheet), [plan, sheet]);
  if (differences.length === 0) return null;
  return (
    <section class="differences" aria-label="Differences from the sheet">
      <p>
        <b role="status">The season differs from the sheet in {spellCount(differences.length, "place")}.</b>
        {differences.length > 1 && (
          <Button onClick={() => actions.followSheet(sheet)}>Use the sheet’s everywhere</Button>
        )}
      </p>
      <ul>
        {differences.map(({ key, field, text, edit }) => (
          <li key={`${key} ${field}`}>
            {text}.{" "}
            <Button variant="link" aria-label={`Use the sheet’s: ${text}`} onClick={() => actions.edit(edit)}>
              Use the sheet’s
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
