// Tells the reader when a page's script has failed, and offers to load the page again.
import { htmlElement, quietButton } from "./html-element";

function showNotice(reload: () => void): void {
  if (document.querySelector(".broken-page")) return;
  const notice = htmlElement("p", { className: "broken-page", role: "alert" });
  const dismiss = quietButton("Dismiss", () => notice.remove());
  notice.append(
    "Something went wrong, so part of this page may not work. ",
    quietButton("Reload", reload),
    " ",
    dismiss,
  );
  document.body.append(notice);
}

export function watchForCrashes(report: (error: unknown) => void, reload: () => void): void {
  const crash = (error: unknown): void => {
    report(error);
    showNotice(reload);
  };
  // The browser's own warnings, such as that of a resize observer's loop, come without an error.
  addEventListener("error", ({ error }: { readonly error: unknown }) => void (error && crash(error)));
  addEventListener("unhandledrejection", ({ reason }) => crash(reason));
}
