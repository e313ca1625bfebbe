// The webview's end of its RPC connection. The other end, the host, is the extension or, on a published website, the
// script in `site/`.
import type { readerCoreContract, readerEditorContract } from "#programs/wire/reader";
import { traceIgnoredFailures } from "#programs/wire/failures";
import { type RpcCall, type RpcContract, type RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import type { PanelState } from "#programs/wire/stored-keys";
import { watchForCrashes } from "./broken-page";
import { enableTextUndo, ignoreComposingKeys } from "./shortcuts";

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

function openChannel() {
  const api = pageTransport ?? editorTransport();
  ignoreComposingKeys();
  const options = { serves: {}, handlers: {}, calls: {}, post: api.postMessage, log: console.warn };
  const peer = new RpcPeer<RpcContract, RpcContract>(options);
  api.onMessage((message) => void peer.receive(message));
  watchForCrashes(
    (error) => peer.reportCrash(error),
    () => (pageTransport ? location.reload() : peer.askToReload()),
  );
  return { api, peer, options };
}

declare global {
  interface Window {
    /** The editor gives a page its API only once, so a second bundle takes over the first one's connection. */
    hostChannel?: ReturnType<typeof openChannel>;
  }
}

/** The host of a page that a website shows too. */
interface Host<Core extends RpcContract, Editor extends RpcContract> {
  readonly call: RpcCall<Core>;
  /** Makes the calls that only the extension handles. Undefined on a website. */
  readonly editor: RpcCall<Editor> | undefined;
}

export type ReaderHost = Host<typeof readerCoreContract, typeof readerEditorContract>;

export interface HostConnection<
  Core extends RpcContract,
  Editor extends RpcContract = Record<never, never>,
> extends Host<Core, Editor> {
  /**
   * The state that this panel last persisted; undefined for a new panel. Validate it, because it outlives an update
   * of the extension.
   */
  readonly savedState: unknown;
  readonly saveState: <State>(state: PanelState<State>) => void;
}

export function connectToHost<
  Serves extends RpcContract,
  Core extends RpcContract,
  Editor extends RpcContract = Record<never, never>,
>(serves: Serves, handlers: RpcHandlers<Serves>, core: Core, editor?: Editor): HostConnection<Core, Editor> {
  const { api, peer, options } = (window.hostChannel ??= openChannel());
  traceIgnoredFailures(console.debug);
  Object.assign(options, { serves, handlers, calls: { ...core, ...editor } });
  const call = peer.call.bind(peer);
  return {
    call: call as RpcCall<Core>,
    editor: pageTransport ? undefined : (call as RpcCall<Editor>),
    savedState: api.getState(),
    saveState: (state) => api.setState(state),
  };
}
