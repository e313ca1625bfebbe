// The webview's end of its RPC connection. The other end, the host, is the extension or, on a published website, the
// script in `site/`.
import { type RpcContract, type RpcHandlers, RpcPeer } from "../../wire/rpc";
import { enableTextUndo } from "./shortcuts";

interface WebviewApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): WebviewApi;

export interface Transport extends WebviewApi {
  onMessage(listener: (message: unknown) => void): void;
}

let pageTransport: Transport | undefined;

/** Replaces the editor as the page's host. Must be called before the page's script runs. */
export function setSiteTransport(transport: Transport): void {
  pageTransport = transport;
}

function editorTransport(): Transport {
  const api = acquireVsCodeApi();
  enableTextUndo();
  return {
    postMessage: (message) => api.postMessage(message),
    getState: () => api.getState(),
    setState: (state) => api.setState(state),
    // Only the editor posts to a webview's window.
    onMessage: (listener) => window.addEventListener("message", ({ data }) => listener(data)),
  };
}

export interface HostConnection<Calls extends RpcContract> {
  readonly call: RpcPeer<RpcContract, Calls>["call"];
  /**
   * The state that this panel last persisted; undefined for a new panel. Validate it, because an older version may have
   * written it.
   */
  readonly savedState: unknown;
  readonly saveState: (state: unknown) => void;
}

export function connectToHost<Serves extends RpcContract, Calls extends RpcContract>(
  serves: Serves,
  handlers: RpcHandlers<Serves>,
  calls: Calls,
): HostConnection<Calls> {
  const api = pageTransport ?? editorTransport();
  const peer = new RpcPeer({
    serves,
    handlers,
    calls,
    post: (message) => api.postMessage(message),
    log: (line) => console.warn(line),
  });
  api.onMessage((message) => void peer.receive(message));
  return {
    call: (method, params) => peer.call(method, params),
    savedState: api.getState(),
    saveState: (state) => api.setState(state),
  };
}
