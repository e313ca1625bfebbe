// The planner's ticks say what the website will show.
import { render } from "preact-render-to-string";
import { expect, it } from "vitest";
import { emptyPlan, type Plan } from "#reading/planner/plan";
import type { PlannerProps } from "#programs/webview/pages/planner/actions";
import { WebsiteFields } from "#programs/webview/pages/planner/website-fields.tsx";

it.each<[Partial<Plan>, string[]]>([
  [{}, []],
  [{ audience: "public" }, []],
  [{ audience: "public", publish: ["minutes", "pdfs"] }, ["Minutes", "Attached PDFs"]],
  [{ audience: "internal" }, ["Minutes", "Names on questions"]],
])("a season with %j has ticks on %j", (fields, ticked) => {
  const props = { state: { plan: { ...emptyPlan("2027-01-14", "UTC"), ...fields } }, actions: {} } as PlannerProps;
  const html = render(<WebsiteFields {...props} />);
  expect([...html.matchAll(/<input[^>]* checked[^>]*>([^<]*)/g)].map(([, label]) => label)).toEqual(ticked);
});
