// A transient status message at the edge of the page, announced by screen readers.
import { errorMessage } from "../../base/errors";
import { htmlElement, quietButton } from "../platform/html-element";
import { debounce } from "../platform/debounce";

const displayMs = 6000;

const clearLater = debounce(() => {
  statusLine().textContent = "";
}, displayMs);

/** A button next to the message. */
interface StatusAction {
  readonly name: string;
  readonly act: () => void;
}

export function announce(sentence: string, action?: StatusAction): void {
  statusLine().textContent = sentence;
  if (action) statusLine().append(" ", quietButton(action.name, action.act));
  clearLater();
}

/** Shows the error in the status line if `request` rejects. */
export function announceFailure(request: Promise<unknown> | undefined): void {
  request?.catch((error: unknown) => announce(errorMessage(error)));
}

/** For a request whose failure costs the reader nothing. */
export const ignoreFailure = (request: Promise<unknown>): void => void request.catch(() => {});

function statusLine(): HTMLElement {
  const found = document.querySelector<HTMLElement>(".status");
  if (found) return found;
  const created = htmlElement("p", { className: "status", role: "status" });
  document.body.append(created);
  return created;
}

export function copyText(text: string): void {
  navigator.clipboard.writeText(text).then(
    () => announce("Copied."),
    () => announce("Could not copy to the clipboard."),
  );
}
