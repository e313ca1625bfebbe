// Adds what only the browser knows to a page: today's date, the member's time zone and the site's full URL.
import { upperFirst } from "#base/text";
import { formatLongDateTime } from "#reading/dates/instant";
import { htmlElement, quietButton } from "../platform/html-element";
import { announceFailure, announce } from "../ui/status";
import { copyToClipboard } from "./browser";

export function enhanceSchedule(): void {
  showNextMeeting();
  for (const meeting of document.querySelectorAll<HTMLElement>(".site-next:not([hidden]), .site-intro"))
    if (isAhead(meeting)) showLocalTime(meeting);
  for (const file of document.querySelectorAll<HTMLAnchorElement>("[data-calendar]")) {
    file.before(htmlElement("a", { href: file.href.replace(/^https?/, "webcal") }, "Subscribe to the calendar"));
    file.textContent = "Download";
    // Google Calendar and Android subscribe by URL only.
    const copyUrl = (): void =>
      announceFailure(copyToClipboard(file.href).then(() => announce("Copied the calendar’s URL.")));
    file.after(quietButton("Copy its URL", copyUrl));
  }
}

/** A meeting without a time lasts until the end of its day in the member's time zone. */
const endOf = ({ dataset: { start, minutes, day } }: HTMLElement): number =>
  day === undefined ? Number(start) + Number(minutes) * 60_000 : new Date(`${day}T23:59:59`).getTime();

const isAhead = (meeting: HTMLElement): boolean => endOf(meeting) > Date.now();

/** The page holds a card for each meeting that was still to come when it was published, and then one for the last. */
function showNextMeeting(): void {
  const cards = [...document.querySelectorAll<HTMLElement>(".site-next")];
  const shown = cards.find(isAhead) ?? cards.at(-1);
  for (const card of cards) card.hidden = card !== shown;
  const row = [...document.querySelectorAll<HTMLElement>(".site-schedule > li")].find(
    (each) => shown && endOf(each) === endOf(shown),
  );
  row?.setAttribute("aria-current", "date");
  row?.querySelector("h3")?.append(" ", htmlElement("span", { className: "site-tag" }, "Next"));
}

const withoutYear = (text: string): string => text.replaceAll(/, \d{4}\b/g, "");

const DAY_MS = 86_400_000;
const midnightBefore = (at: number): number => new Date(at).setHours(0, 0, 0, 0);

function showLocalTime(meeting: HTMLElement): void {
  const { start } = meeting.dataset;
  const days = Math.round((midnightBefore(Number(start ?? endOf(meeting))) - midnightBefore(Date.now())) / DAY_MS);
  const words = new Intl.RelativeTimeFormat("en", { numeric: "auto" }).format(Math.max(days, 0), "day");
  const eyebrow = meeting.querySelector<HTMLElement>("[data-countdown]");
  const separator = eyebrow?.dataset["countdown"] ?? "";
  if (days <= 60) eyebrow?.append(separator, separator.includes(",") ? words : upperFirst(words));
  if (days <= 0) promoteCall(meeting);
  const slot = meeting.querySelector<HTMLElement>("[data-your-time]");
  const localTime = start === undefined ? "" : withoutYear(formatLongDateTime(Number(start), undefined, "en-US"));
  if (!slot || withoutYear(meeting.textContent).includes(localTime)) return;
  slot.append(`${localTime} your time`);
  slot.hidden = false;
}

/** On the day, joining the call is the main thing to do. */
function promoteCall(meeting: HTMLElement): void {
  const join = meeting.querySelector(".site-join");
  if (!join) return;
  meeting.querySelector(".primary")?.classList.replace("primary", "secondary");
  join.classList.replace("secondary", "primary");
  join.parentElement?.prepend(join);
}
