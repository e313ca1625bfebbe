// A transient status message at the edge of the page, announced by screen readers.
import { errorMessage } from "#base/errors";
import { htmlElement, quietButton } from "../platform/html-element";

const displayMs = 6000;

let timer: ReturnType<typeof setTimeout> | undefined;

function clearLater(ms = displayMs): void {
  clearTimeout(timer);
  timer = setTimeout(() => {
    // Text that is offered for copying stays until the focus leaves it.
    if (!statusLine().querySelector("textarea:focus")) statusLine().textContent = "";
  }, ms);
}

/** A button next to the message. */
interface StatusAction {
  readonly name: string;
  readonly act: () => void;
}

export function announce(sentence: string, action?: StatusAction, ms = displayMs): void {
  statusLine().textContent = sentence;
  if (action) statusLine().append(" ", quietButton(action.name, action.act));
  clearLater(ms);
}

/** Tells screen readers what the page already shows. */
export function announceUnseen(sentence: string): void {
  statusLine().replaceChildren(htmlElement("span", { className: "visually-hidden", textContent: sentence }));
  clearLater();
}

/** Shows the error in the status line if `request` rejects. */
export function announceFailure(request: Promise<unknown> | undefined): void {
  request?.catch((error: unknown) => announce(errorMessage(error)));
}

function statusLine(): HTMLElement {
  const found = document.querySelector<HTMLElement>(".status");
  if (found) return found;
  const created = htmlElement("p", { className: "status", role: "status" });
  document.body.append(created);
  return created;
}

export function copyText(text: string, receipt = "Copied."): void {
  // Over plain HTTP, `navigator.clipboard` is undefined.
  const write = async (): Promise<void> => navigator.clipboard.writeText(text);
  write().then(
    () => announce(receipt),
    () => copySelected(text, receipt),
  );
}

/** A browser that denies the clipboard to scripts may still copy a selection. If not, the user can. */
function copySelected(text: string, receipt: string): void {
  const focused = document.activeElement;
  const field = htmlElement("textarea", { value: text, readOnly: true, rows: 4, cols: 36, ariaLabel: "Text to copy" });
  statusLine().replaceChildren("Could not copy. The text is selected, so copy it with the keyboard. ", field);
  field.focus();
  field.select();
  field.addEventListener("blur", () => clearLater());
  // oxlint-disable-next-line typescript/no-deprecated -- Nothing else copies without the clipboard permission.
  if (!document.execCommand("copy")) return;
  if (focused instanceof HTMLElement) focused.focus();
  announce(receipt);
}
