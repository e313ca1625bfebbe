// Lets a lazily loaded bundle add messages to its page's connection, so that the page need not carry their schemas.
import type { RpcCall, RpcContract, RpcHandlers } from "#programs/wire/rpc";

/** Call it only after `connectToHost`. Returns the function that makes the added calls. */
export function extendConnection<Calls extends RpcContract, Serves extends RpcContract>(
  calls: Calls,
  serves: Serves,
  handlers: RpcHandlers<Serves>,
): RpcCall<Calls> {
  if (!window.hostChannel) throw new Error("This page has no host.");
  const { peer, options } = window.hostChannel;
  Object.assign(options, {
    calls: { ...options.calls, ...calls },
    serves: { ...options.serves, ...serves },
    handlers: { ...options.handlers, ...handlers },
  });
  return peer.call.bind(peer) as RpcCall<Calls>;
}
