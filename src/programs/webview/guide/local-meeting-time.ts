// Shows the meeting time in the user's time zone, unless the page already shows that time, and how soon it is.
import { formatLongDateTime } from "#reading/dates/instant";
import { formatDaysUntil } from "#reading/schedule/meeting-day";

export function showLocalMeetingTime(): void {
  for (const slot of document.querySelectorAll<HTMLElement>("[data-meeting]")) {
    const at = Number(slot.dataset["meeting"]);
    const localTime = formatLongDateTime(at, undefined, document.documentElement.lang || "en-US");
    const clocks = [...(slot.parentElement?.querySelectorAll("time") ?? [])];
    const isAlreadyShown = clocks.some(({ textContent }) => textContent === localTime);
    slot.textContent = `${localTime} (your time)`;
    slot.hidden = isAlreadyShown;
  }
  const meeting = document.querySelector<HTMLElement>(".header-meeting");
  const date = meeting?.dataset["date"];
  // Looking up the time zone loads its data, which would delay every page without a meeting.
  if (!meeting || !date) return;
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const days = formatDaysUntil(date, Date.now(), timeZone);
  if (days) meeting.querySelector(".when > span")?.setAttribute("data-days", days);
}
