// Attaches to the pre-rendered head of a session's page.
import { render } from "preact";
import { type OverviewActions, overviewSlots } from "../../overview/slots";
import type { FullPath } from "../../reading/path/path";
import { announceFailure } from "../ui/status";
import type { StepProps } from "./step-props";

interface OverviewProps extends Pick<StepProps<never>, "path" | "progress" | "host"> {
  readonly full: FullPath;
  readonly actions: Omit<OverviewActions, "run" | "declineSimulation">;
}

export function showOverview(page: Element, { host, ...props }: OverviewProps): void {
  const slots = overviewSlots({
    ...props,
    actions: {
      ...props.actions,
      run: (command) => announceFailure(host.editor?.("run", { command })),
      declineSimulation: () => announceFailure(host.editor?.("declineSimulation", {})),
    },
    hasDate: page.querySelector(".overview-meeting[data-date]") !== null,
  });
  for (const [name, content] of Object.entries(slots)) {
    const slot = page.querySelector(`.overview-${name}`);
    if (slot) render(content, slot);
  }
  // A plan is derived from the PDF, so it shows that the reader has opened their copy.
  for (const label of page.querySelectorAll<HTMLElement>("[data-opens]"))
    if (props.progress.plans?.[label.dataset["opens"] ?? ""]) label.textContent = "Continue reading";
  for (const row of page.querySelectorAll<HTMLElement>(".overview [data-question]"))
    Object.assign(row, { onclick: () => host.openQuestion(row.dataset["question"] ?? "") });
}
