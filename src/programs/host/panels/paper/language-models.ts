// Serves a page the editor's language models. Most providers are sent a request without the editor asking the user, so
// nothing leaves here without our own consent.
import * as vscode from "vscode";
import { isOnOwnProse, mayBeSent } from "#reading/ask/check-request";
import type { ReplyPiece } from "#reading/ask/conversation";
import { isOnPrivatePassage } from "#reading/notes/notes";
import { passesGate } from "#reading/publishing/gate";
import { isPrivateReading } from "#reading/publishing/privacy";
import { ignoring } from "#programs/wire/failures";
import type { languageModelContract, languageModelPageContract } from "#programs/wire/language-model";
import type { RpcContract, RpcHandlers, RpcParams } from "#programs/wire/rpc";
import type { SessionEntry } from "../../library/catalogue";
import { hasOwnProse } from "../../library/known-text";
import type { StateStore } from "../../library/progress";
import type { PageConnection } from "../../platform/page-connection";
import { availableModels, describeModel, idOf, obstacleToModels, signInCommand, streamReply } from "./editor-models";

interface Page {
  /** A simulation's tab has no session. */
  readonly entry?: () => SessionEntry;
  readonly link: () => Pick<PageConnection<RpcContract, typeof languageModelPageContract>, "notify" | "request">;
}

/** The page reads the whole reply again for each piece, so pieces are gathered for this long. */
const pauseMs = 50;

const delay = (ms: number): Promise<void> =>
  new Promise((resume) => {
    setTimeout(resume, ms);
  });

const idAt = (stored: unknown): string | undefined => (typeof stored === "string" ? stored : undefined);

function editorLanguage(): string | undefined {
  const { language } = vscode.env;
  return /^en\b/.test(language) ? undefined : new Intl.DisplayNames("en", { type: "language" }).of(language);
}

export class LanguageModels {
  readonly #state: StateStore;
  readonly #page: Page;
  /** The replies that are arriving, by the page's names for them. */
  readonly #replies = new Map<string, vscode.CancellationTokenSource>();
  #changes: vscode.Disposable | undefined;

  constructor(state: StateStore, page: Page) {
    this.#state = state;
    this.#page = page;
  }

  dispose(): void {
    this.#changes?.dispose();
    for (const reply of this.#replies.keys()) this.#stop(reply);
  }

  handlers(): RpcHandlers<typeof languageModelContract> {
    return {
      isPrivateQuestion: ({ reading, ...note }) => {
        const entry = this.#page.entry?.();
        if (!entry) return { isPrivate: !passesGate(note.body) };
        const { session } = entry;
        const isPrivate =
          isOnPrivatePassage(note, session) || isPrivateReading(session, reading) || !passesGate(note.body);
        if (!hasOwnProse(entry)) return { isPrivate };
        const ownRules = session.scenes.flatMap(({ switches }) => switches.map(({ sentence }) => sentence));
        return { isPrivate, isOnOwnProse: isOnOwnProse(note, session), ownRules };
      },
      editorLanguage: () => ({ language: editorLanguage() }),
      languageModels: async ({ paper }) => {
        this.#changes ??= vscode.lm.onDidChangeChatModels(() => this.#page.link().notify("modelsChanged", {}));
        const models = (await availableModels()).map(describeModel);
        return {
          models,
          allowed: this.#allowedFor(paper),
          last: idAt(this.#state.get("idsrg.lastModel")),
          obstacle: models.length === 0 ? await obstacleToModels() : undefined,
        };
      },
      signIn: () => vscode.commands.executeCommand(signInCommand),
      allowModel: ({ paper, id }) => this.#state.update(`idsrg.allowedModel ${paper}`, id),
      isModelAllowed: ({ paper }) => ({ isAllowed: this.#allowedFor(paper) !== undefined }),
      askModel: (request) => this.#ask(request),
      stopReply: ({ reply }) => this.#stop(reply),
    };
  }

  #allowedFor(paper: string): string | undefined {
    return idAt(this.#state.get(`idsrg.allowedModel ${paper}`));
  }

  #stop(reply: string): void {
    const source = this.#replies.get(reply);
    this.#replies.delete(reply);
    source?.cancel();
    source?.dispose();
  }

  async #ask({ reply, paper, id, ...request }: RpcParams<typeof languageModelContract, "askModel">): Promise<void> {
    const entry = this.#page.entry?.();
    if (this.#allowedFor(paper) !== id)
      throw new Error(vscode.l10n.t("You have not agreed to send this paper to this model."));
    const text = request.messages.map((message) => message.text).join("\n\n");
    if (!mayBeSent(text, entry && hasOwnProse(entry) ? entry.session : undefined))
      throw new Error(vscode.l10n.t("Nothing was sent, because the request has private text or the session's own."));
    const source = new vscode.CancellationTokenSource();
    this.#replies.set(reply, source);
    const models = await availableModels();
    const model = models.find((each) => idOf(each) === id);
    if (!this.#replies.has(reply)) return;
    if (!model) {
      this.#stop(reply);
      throw new Error(vscode.l10n.t("This model is no longer available."));
    }
    void this.#relay(reply, id, (report) => streamReply(model, { ...request, models }, source.token, report));
  }

  /** Pushes a reply to the page, one piece at a time, and remembers a model that has answered. */
  async #relay(
    reply: string,
    model: string,
    stream: (report: (text: string) => void) => ReturnType<typeof streamReply>,
  ): Promise<void> {
    let text = "";
    let pushedLength = 0;
    let pushing = Promise.resolve();
    let isQueued = false;
    const push = async (end?: ReplyPiece["end"]): Promise<void> => {
      const piece = { text: text.slice(pushedLength), end };
      pushedLength = text.length;
      isQueued = false;
      if (!this.#replies.has(reply)) return;
      const pushed = await this.#page
        .link()
        .request("replyGrew", { reply, piece })
        ?.catch(ignoring("the page has gone"));
      if (end || !pushed?.isWanted) this.#stop(reply);
      else await delay(pauseMs);
    };
    const end = await stream((added) => {
      text += added;
      if (!isQueued) pushing = pushing.then(() => push());
      isQueued = true;
    });
    if (!end.error && text.trim() !== "") void this.#state.update("idsrg.lastModel", model);
    await pushing;
    await push(end);
  }
}
