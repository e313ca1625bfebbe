// The buttons in a session's text that lead to its meeting.
import type { Agenda } from "#reading/meeting/agenda";
import { htmlElement } from "../platform/html-element";

interface ButtonActions {
  readonly open: () => void;
  /** Undefined on a website, whose text has its own form for questions. */
  readonly ask: (() => void) | undefined;
  readonly paste: () => void;
}

const button = (label: string, act: () => void): HTMLElement =>
  htmlElement("button", { type: "button", className: "secondary", onclick: () => act() }, label);

export function addMeetingButtons(
  page: Element,
  { questions, file }: Agenda,
  { open, ask, paste }: ButtonActions,
): void {
  if (questions.length === 0 && !file) return;
  const row = htmlElement("p", { className: "discuss" });
  const heading = page.querySelector("#section-discussion");
  // Until a meeting is over, the page's head offers to lead it.
  if (heading || !page.querySelector(".header-actions")) row.append(button("Lead the meeting", open));
  if (ask) row.append(button("Ask the group", ask));
  if (file) row.append(button("Paste questions or a recap…", paste));
  if (heading) (heading.closest("summary, .in-discussion") ?? heading).after(row);
  else if (file) page.querySelector(".body")?.append(row);
}
