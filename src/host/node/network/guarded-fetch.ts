// A `fetch` that connects only to the addresses that an `AddressGuard` allows. Node's own resolves each name again.
import { lookup } from "node:dns/promises";
import { get as getHttp, type IncomingMessage } from "node:http";
import { get as getHttps } from "node:https";
import type { LookupFunction } from "node:net";
import { pipeline, type Readable } from "node:stream";
import { createBrotliDecompress, createUnzip } from "node:zlib";
import { AddressGuard, type Resolver } from "./address-guard";

interface RequestOptions {
  readonly signal: {
    throwIfAborted(): void;
    addEventListener(type: "abort", listener: () => void): void;
    removeEventListener(type: "abort", listener: () => void): void;
  };
  readonly headers: Readonly<Record<string, string>>;
}

const resolveName: Resolver = (hostname) => lookup(hostname, { all: true });

/** The returned function follows no redirect, and resolves to undefined if the address is not allowed. */
export function guardedFetch(requested: string, resolve = resolveName) {
  const guard = new AddressGuard(requested, resolve);
  return async (address: string, { signal, headers }: RequestOptions) => {
    const url = new URL(address);
    // A name that does not resolve here may still be known to the editor's proxy. Without one, the lookup fails again.
    const allowed = await guard.addressesOf(url).catch((error: NodeJS.ErrnoException) => error);
    if (allowed === undefined) return undefined;
    const pinned: LookupFunction = (_name, { all }, done) => {
      queueMicrotask(() => {
        if (allowed instanceof Error) done(allowed, []);
        else if (all) done(null, [...allowed]);
        else done(null, allowed[0]?.address ?? "", allowed[0]?.family);
      });
    };
    const options = { lookup: pinned, headers: { ...headers, "accept-encoding": "gzip, br" } };
    const message = await new Promise<IncomingMessage>((respond, reject) => {
      signal.throwIfAborted();
      const request = (url.protocol === "https:" ? getHttps : getHttp)(url, options, respond).on("error", reject);
      // Node's own `signal` option raises an uncaught error on a socket that is just being released.
      const abort = (): void => void request.destroy();
      signal.addEventListener("abort", abort);
      request.on("close", () => {
        signal.removeEventListener("abort", abort);
        // A switch of protocols closes the request with neither a response nor an error.
        reject(new Error("The connection closed without a response."));
      });
    });
    return responseOf(message, address);
  };
}

function responseOf(message: IncomingMessage, url: string) {
  const { statusCode: status = 0, headers } = message;
  // The body of a redirect is never read, and would keep its connection open.
  if (status >= 300 && status < 400) message.destroy();
  // The body's consumer receives the error too.
  message.on("error", () => {});
  const getReader = () => {
    const chunks: AsyncIterator<Uint8Array> = decompressed(message)[Symbol.asyncIterator]();
    return {
      cancel: async () => void message.destroy(),
      read: async () => {
        const chunk = await chunks.next();
        return chunk.done ? ({ done: true } as const) : ({ done: false, value: chunk.value } as const);
      },
    };
  };
  return {
    url,
    status,
    ok: status >= 200 && status < 300,
    headers: {
      get: (name: string) => headers[name]?.toString() ?? null,
      getSetCookie: () => headers["set-cookie"] ?? [],
    },
    body: { getReader },
  };
}

function decompressed(message: IncomingMessage): Readable {
  const encoding = message.headers["content-encoding"] ?? "";
  if (!/gzip|deflate|br/.test(encoding)) return message;
  return pipeline(message, encoding === "br" ? createBrotliDecompress() : createUnzip(), () => {});
}
