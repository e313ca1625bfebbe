// The connection from a website's page to its host, which runs in the same window.
import { type RpcContract, RpcPeer, type RpcPeerOptions } from "#programs/wire/rpc";
import { setSiteTransport, type Transport } from "../platform/connection";

type Endpoint<Serves extends RpcContract, Calls extends RpcContract> = Omit<
  RpcPeerOptions<Serves, Calls>,
  "post" | "log"
>;

const log = (line: string): void => console.warn(line);

/** Connects host and page by function calls, because a framing or opening window could forge window messages. */
export function connectToPage<Serves extends RpcContract, Calls extends RpcContract>(
  endpoint: Endpoint<Serves, Calls>,
  state: Pick<Transport, "getState" | "setState">,
): RpcPeer<Serves, Calls> {
  // Messages wait here until the page's script has loaded.
  const { promise: page, resolve: listen } = Promise.withResolvers<(message: unknown) => void>();
  const peer = new RpcPeer({ ...endpoint, log, post: (message) => void page.then((deliver) => deliver(message)) });
  setSiteTransport({
    ...state,
    postMessage: (message) => queueMicrotask(() => void peer.receive(message)),
    onMessage: listen,
  });
  return peer;
}
