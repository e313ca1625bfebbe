// Takes over from `#first-paint`, the static copy of a page's controls. While that element exists, a script in the
// document holds back the user's clicks (see host/platform/webview-html.ts).

type FirstPaint = HTMLElement & { readonly clicks?: readonly MouseEvent[] };

const controls = "a, button, label";

/** Resolves once Preact has rendered its pending changes. */
const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Removing a pressed button would lose its click, and moving the text would end a drag. */
export async function untilReleased(): Promise<void> {
  while (document.querySelector("#first-paint:active, .first-paint:active")) await nextTask();
}

/** The pane renders its run, or an error, some frames after the run's code has loaded. */
async function untilRunShown(): Promise<void> {
  const emptyPane = "#screen .simulation-beside:not(:has(.simulation-body > *, [role=alert]))";
  while (document.querySelector("#first-paint .simulation-beside") && document.querySelector(emptyPane))
    await nextTask();
}

/** Call this once the live page has its data. Keeps the focus, and repeats the clicks that were held back. */
export async function takeOver(): Promise<void> {
  const copy: FirstPaint | null = document.getElementById("first-paint");
  if (!copy) return;
  await nextTask();
  await untilRunShown();
  await untilReleased();
  const focused = document.activeElement;
  copy.remove();
  // A lesson's first words were moved from the copy into the text.
  document.querySelector(".run-column.first-paint")?.remove();
  if (focused && !focused.isConnected) liveControl(focused)?.focus();
  // Someone who clicks again, because nothing has happened yet, means it only once.
  const clicks = (copy.clicks ?? []).filter((click, at, all) => controlOf(click) !== controlOf(all[at + 1]));
  for (const click of clicks) {
    const control = controlOf(click);
    const target = control ? liveControl(control) : document.elementFromPoint(click.clientX, click.clientY);
    const { clientX, clientY } = click;
    target?.dispatchEvent(
      new MouseEvent("click", { bubbles: true, cancelable: true, clientX, clientY, detail: Math.sign(click.detail) }),
    );
    await nextTask();
  }
}

/** Returns null for a click on a picture. */
const controlOf = (click: MouseEvent | undefined): Element | null | undefined =>
  click?.target instanceof Element ? click.target.closest(controls) : undefined;

/** Returns the control itself if it is still in the page, and otherwise the one that has replaced it. */
function liveControl(control: Element): HTMLElement | undefined {
  const replaces = (other: Element): boolean =>
    other.className === control.className && other.ariaLabel === control.ariaLabel;
  const candidates = [...document.querySelectorAll<HTMLElement>(control.localName)].filter((other) =>
    control.isConnected ? other === control : replaces(other),
  );
  return (
    candidates.find(({ textContent }) => textContent === control.textContent) ??
    // A finished act's label has a suffix.
    candidates.find(({ textContent }) => textContent.startsWith(control.textContent)) ??
    (candidates.length === 1 ? candidates[0] : undefined)
  );
}
