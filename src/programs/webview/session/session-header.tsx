// Attaches to the pre-rendered header of a session's page.
import { render } from "preact";
import { type HeaderActions, headerSlots } from "#programs/prerendered/header-slots.tsx";
import type { FullPath } from "#reading/path/path";
import { announceFailure } from "../ui/status";
import type { StepProps } from "./step-props";

interface HeaderProps extends Pick<StepProps<never>, "path" | "progress" | "host"> {
  readonly full: FullPath;
  readonly actions: Omit<HeaderActions, "run" | "declineSimulation">;
}

export function showHeader(page: Element, { host, ...props }: HeaderProps): void {
  const slots = headerSlots({
    ...props,
    actions: {
      ...props.actions,
      run: (command) => announceFailure(host.editor?.("run", { command })),
      declineSimulation: () => announceFailure(host.editor?.("declineSimulation", {})),
    },
    hasDate: page.querySelector(".header-meeting[data-date]") !== null,
  });
  for (const [name, content] of Object.entries(slots)) {
    const slot = page.querySelector(`.header-${name}`);
    if (slot) render(content, slot);
  }
  // A plan is derived from the PDF, so it shows that the reader has opened their copy.
  for (const label of page.querySelectorAll<HTMLElement>("[data-opens]"))
    if (props.progress.plans?.[label.dataset["opens"] ?? ""]) label.textContent = "Continue reading";
  for (const row of page.querySelectorAll<HTMLElement>(".session-header [data-question]"))
    Object.assign(row, { onclick: () => host.openQuestion(row.dataset["question"] ?? "") });
}
