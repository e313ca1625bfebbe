// The extension's end of the RPC connection to one webview. A hidden page may be discarded, and is reloaded when it is
// shown again. Each page therefore starts by calling `ready`, whose answer holds all the state that it needs.
import type * as vscode from "vscode";
import { errorMessage } from "#base/errors";
import { type RpcContract, type RpcParams, RpcPeer, type RpcPeerOptions, type RpcResult } from "#programs/wire/rpc";

export class PageConnection<Serves extends RpcContract, Calls extends RpcContract> {
  readonly #peer: RpcPeer<Serves, Calls>;
  readonly #log: (line: string) => void;
  /** A page is "starting" from its call to `ready` until the answer has been posted. */
  #phase: "absent" | "starting" | "ready" = "absent";
  /** The changes that the answer to `ready` may have missed. */
  #heldNotifications: (() => void)[] = [];
  readonly #waiting = new Map<string | symbol, () => void>();
  /** A response may be ready only after the panel has been disposed, when its webview is no longer accessible. */
  #isDisposed = false;

  constructor(
    panel: vscode.WebviewPanel,
    options: Omit<RpcPeerOptions<Serves, Calls>, "post" | "onAnswered" | "onReload">,
  ) {
    this.#log = options.log;
    this.#peer = new RpcPeer<Serves, Calls>({
      ...options,
      handlers: {
        ...options.handlers,
        ready: (params: never) => {
          this.#phase = "starting";
          return options.handlers["ready"]?.(params);
        },
      },
      onAnswered: (method) => {
        if (method === "ready" && this.listening) this.#flush();
      },
      onReload: () => {
        this.disconnect();
        // A webview cannot reload itself, and ignores a document that has not changed.
        panel.webview.html += "\n";
      },
      post: (message) => {
        if (!this.#isDisposed) void panel.webview.postMessage(message);
      },
    });
    panel.webview.onDidReceiveMessage((message: unknown) => this.#peer.receive(message));
    panel.onDidChangeViewState(() => {
      if (!panel.visible && !panel.options.retainContextWhenHidden) this.disconnect();
    });
    panel.onDidDispose(() => {
      this.#isDisposed = true;
      this.disconnect();
    });
  }

  get listening(): boolean {
    return this.#phase !== "absent";
  }

  /** Runs `task` now if the page is ready, and otherwise once it is. It replaces any waiting task with the same key. */
  whenReady(key: string | symbol, task: () => void): void {
    if (this.#phase === "ready") task();
    else this.#waiting.set(key, task);
  }

  isWaiting(key: string): boolean {
    return this.#waiting.has(key);
  }

  /** Marks the page as gone or about to be replaced, and fails all pending calls. */
  disconnect(): void {
    this.#phase = "absent";
    this.#heldNotifications = [];
    this.#peer.close();
  }

  /** Calls a method on the page. Returns undefined if the page is not listening. */
  request<K extends keyof Calls & string>(
    method: K,
    params: RpcParams<Calls, K>,
  ): Promise<RpcResult<Calls, K>> | undefined {
    return this.listening ? this.#peer.call(method, params) : undefined;
  }

  /** Reports a change to the page, and logs any failure. An absent page learns of the change from `ready` instead. */
  notify<K extends keyof Calls & string>(method: K, params: RpcParams<Calls, K>): void {
    const send = (): void =>
      void this.#peer.call(method, params).catch((error: unknown) => this.#log(`${method}: ${errorMessage(error)}`));
    if (this.#phase === "ready") send();
    else if (this.#phase === "starting") this.#heldNotifications.push(send);
  }

  #flush(): void {
    const tasks = [...this.#heldNotifications.splice(0), ...this.#waiting.values()];
    this.#waiting.clear();
    this.#phase = "ready";
    for (const task of tasks) task();
  }
}
