// The form with which a member sends a question to the organiser. A site has no server, so the question leaves as an
// email, a GitHub issue or text for a chat.
import { collapseWhitespace } from "#base/text";
import { questionMessage } from "#reading/chat/message-format";
import { ignoring } from "#programs/wire/failures";
import { deliverQuestion } from "#programs/wire/question-url";
import { htmlElement, quietButton } from "../platform/html-element";
import { importWithRetry } from "../platform/import-with-retry";
import { announceFailure } from "../ui/status";
import { pageDrafts } from "../notes/page-drafts";
import { copyToClipboard, openInNewTab } from "./browser";
import type { askHostContract } from "#programs/wire/meeting";
import type { RpcHandlers, RpcParams } from "#programs/wire/rpc";

const QUOTATION_LENGTH_MAX = 200;

/** The library of guides and past meetings have no form. */
const findForm = (): HTMLFormElement | null => document.querySelector("form.site-ask");

const loadGate = () => importWithRetry(() => import("../platform/privacy-filter"));

async function send({ route, ...question }: RpcParams<typeof askHostContract, "sendQuestion">): Promise<string> {
  const { ask, session = "", title = "" } = findForm()?.dataset ?? {};
  const { publicQuestion } = await loadGate();
  return deliverQuestion(questionMessage(publicQuestion(question), new URL(session, location.href).href), {
    destination: route === "copy" ? undefined : ask,
    sessionTitle: title,
    copy: copyToClipboard,
    open: (url) => (url.startsWith("mailto:") ? location.assign(url) : openInNewTab(url)),
  });
}

/** The guided path sends its questions where the page's form does, and under the same name. */
export const askHandlers: RpcHandlers<typeof askHostContract> = {
  group: () => {
    const { group: name, ask } = findForm()?.dataset ?? {};
    return { name, ask, canAddToAgenda: false, member: findForm()?.querySelector("input")?.value ?? "" };
  },
  sendQuestion: async (question) => {
    const name = findForm()?.querySelector("input");
    if (name) Object.assign(name, { value: question.by }).dispatchEvent(new Event("input"));
    return { outcome: await send(question) };
  },
};

/** `makeRoom` is called when the form gets the focus, because on a phone it needs the whole screen. */
export function enableQuestionForm(makeRoom: () => void): void {
  const form = findForm();
  const field = form?.querySelector("textarea");
  const name = form?.querySelector("input");
  if (!form || !field || !name) return;
  form.addEventListener("focusin", makeRoom);
  // A browser lets a page copy or open a tab only just after a click, so the gate has to be loaded by then.
  form.addEventListener("focusin", () => void loadGate().catch(ignoring("sending tries again")), { once: true });
  const status = form.querySelector("[role=status]");
  const discardDraft = keepAsDraft(field);
  // The page cannot tell whether the message was sent, so the question stays until the member clears it.
  const clear = quietButton("Clear the question", () => {
    discardDraft();
    status?.replaceChildren();
    field.focus();
  });
  const say = (text: string): void => status?.replaceChildren(`${text} `, clear);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    const route = event.submitter?.getAttribute("value") === "copy" ? "copy" : "message";
    announceFailure(send({ route, text: field.value, by: name.value }).then(say));
  });
  const quoteSelection = (): void => {
    const selection = getSelection();
    const letters = [...collapseWhitespace(String(selection ?? ""))];
    if (field.value === "" && letters.length > 0 && selection?.anchorNode?.parentElement?.closest(".body"))
      field.value = `On “${letters.slice(0, QUOTATION_LENGTH_MAX).join("")}”: `;
  };
  field.addEventListener("pointerdown", quoteSelection);
  // On a long page, the bar that stays in view leads to the form.
  const link = htmlElement("a", { href: "#ask" }, "Ask the group");
  link.dataset["ask"] = "";
  // Pressing the link may clear the selection before the click arrives.
  link.addEventListener("pointerdown", quoteSelection);
  link.addEventListener("click", (event) => {
    event.preventDefault();
    quoteSelection();
    field.focus();
  });
  document.querySelector(".page-bar .bar-tools")?.before(link);
}

/** Keeps a field's text in the draft store. Returns a function that empties both. */
function keepAsDraft(field: HTMLTextAreaElement): () => void {
  const { store, open } = pageDrafts({ send: undefined });
  const name = { type: "question", key: "ask" } as const;
  const keep = (): void => (field.value === "" ? store.discard(name) : void store.put({ ...name, text: field.value }));
  // The member may have begun to type before this script loaded.
  keep();
  store.subscribe(() => {
    const text = store.get(name.type, name.key)?.text ?? "";
    if (field.value !== text) field.value = text;
  });
  open([]);
  field.addEventListener("input", keep);
  return () => store.discard(name);
}
