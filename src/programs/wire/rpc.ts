// A small RPC layer for both ends of a webview. Every message is validated on arrival, every request gets a result or
// an error, and unrecognised messages are logged and dropped.
import * as z from "zod/mini";
import { errorMessage, errorTrace } from "#base/errors";

/** The schemas of the methods that one end serves. A method without `result` only reports that it has finished. */
export type RpcContract = Readonly<Record<string, { readonly params: z.ZodMiniType; readonly result?: z.ZodMiniType }>>;
export type RpcParams<C extends RpcContract, K extends keyof C> = z.infer<C[K]["params"]>;
export type RpcResult<C extends RpcContract, K extends keyof C> = C[K] extends { readonly result: infer Schema }
  ? z.infer<Schema>
  : void;
export type RpcHandlers<C extends RpcContract> = {
  readonly [K in keyof C]: (
    params: RpcParams<C, K>,
  ) => C[K] extends { readonly result: unknown } ? RpcResult<C, K> | Promise<RpcResult<C, K>> : unknown;
};

export type RpcCall<C extends RpcContract> = <K extends keyof C & string>(
  method: K,
  params: RpcParams<C, K>,
) => Promise<RpcResult<C, K>>;

const envelopeSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("request"), id: z.number(), method: z.string(), params: z.unknown() }),
  z.object({ kind: z.literal("answer"), id: z.number(), value: z.unknown() }),
  z.object({ kind: z.literal("refusal"), id: z.number(), reason: z.string() }),
  z.object({ kind: z.literal("crash"), trace: z.string() }),
  z.object({ kind: z.literal("reload") }),
]);

const TRACE_LENGTH_MAX = 4000;

interface PendingCall {
  readonly method: string;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

export interface RpcPeerOptions<Serves extends RpcContract, Calls extends RpcContract> {
  readonly serves: Serves;
  readonly handlers: RpcHandlers<Serves>;
  readonly calls: Calls;
  readonly post: (message: unknown) => void;
  readonly log: (line: string) => void;
  /** Called after a handler's result or error has been posted. */
  readonly onAnswered?: (method: string) => void;
  /** Called when the other end asks to be loaded again. */
  readonly onReload?: () => void;
}

export class RpcPeer<Serves extends RpcContract, Calls extends RpcContract> {
  readonly #options: RpcPeerOptions<Serves, Calls>;
  readonly #pending = new Map<number, PendingCall>();
  #lastId = 0;

  constructor(options: RpcPeerOptions<Serves, Calls>) {
    this.#options = options;
  }

  /** Calls the other end. Rejects with its error, or when this end is closed. */
  call<K extends keyof Calls & string>(method: K, params: RpcParams<Calls, K>): Promise<RpcResult<Calls, K>> {
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { method, resolve: (value) => resolve(value as RpcResult<Calls, K>), reject });
      this.#post({ kind: "request", id, method, params });
    });
  }

  /** Sends an uncaught error to the other end's log. */
  reportCrash(error: unknown): void {
    this.#post({ kind: "crash", trace: errorTrace(error) });
  }

  askToReload(): void {
    this.#post({ kind: "reload" });
  }

  /** Handles an incoming message. Never throws. */
  async receive(message: unknown): Promise<void> {
    const parsed = envelopeSchema.safeParse(message);
    if (!parsed.success) return this.#options.log(`Dropped an unrecognised message: ${abbreviateMessage(message)}`);
    switch (parsed.data.kind) {
      case "request":
        return this.#serve(parsed.data);
      case "answer":
        return this.#settle(parsed.data.id, parsed.data.value);
      case "refusal":
        return this.#take(parsed.data.id)?.reject(new Error(parsed.data.reason));
      case "crash":
        return this.#options.log(`Uncaught in the page: ${parsed.data.trace.slice(0, TRACE_LENGTH_MAX)}`);
      case "reload":
        return this.#options.onReload?.();
    }
  }

  /** Rejects all pending calls. */
  close(): void {
    for (const { reject } of this.#pending.values()) reject(new Error("The panel was closed."));
    this.#pending.clear();
  }

  #post(message: z.infer<typeof envelopeSchema>): void {
    this.#options.post(message);
  }

  async #serve(request: { readonly id: number; readonly method: string; readonly params: unknown }): Promise<void> {
    const { serves, handlers, log } = this.#options;
    const refuse = (reason: string, trace = reason): void => {
      log(`${request.method}: ${trace}`);
      this.#post({ kind: "refusal", id: request.id, reason });
    };
    const method = Object.hasOwn(serves, request.method) ? serves[request.method] : undefined;
    const handler = handlers[request.method];
    if (!method || !handler) return refuse(`There is no method "${request.method}".`);
    const params = method.params.safeParse(request.params);
    if (!params.success) return refuse(`Malformed parameters: ${z.prettifyError(params.error)}`);
    try {
      const value = await handler(params.data as never);
      this.#post({ kind: "answer", id: request.id, value: method.result ? value : null });
    } catch (error) {
      refuse(errorMessage(error), errorTrace(error));
    }
    this.#options.onAnswered?.(request.method);
  }

  #settle(id: number, value: unknown): void {
    const waiting = this.#take(id);
    if (!waiting) return;
    const result = this.#options.calls[waiting.method]?.result?.safeParse(value);
    if (!result || result.success) waiting.resolve(result?.data);
    else waiting.reject(new Error(`Malformed answer to "${waiting.method}": ${z.prettifyError(result.error)}`));
  }

  #take(id: number): PendingCall | undefined {
    const waiting = this.#pending.get(id);
    if (!waiting) this.#options.log(`Dropped an answer to no pending call (${id}).`);
    this.#pending.delete(id);
    return waiting;
  }
}

function abbreviateMessage(message: unknown): string {
  try {
    return (JSON.stringify(message) ?? String(message)).slice(0, 200);
  } catch {
    return String(message);
  }
}
