// A `fetch` that connects only to the addresses that an `AddressGuard` allows. The editor's own cannot do that: it
// replaces the caller's dispatcher, and so resolves each name again. `http.get` keeps the caller's `lookup`, and gets
// the editor's proxy and certificates too. `download-transport.slow.test.ts` runs both against the same servers.
import { lookup } from "node:dns/promises";
import { get as getHttp } from "node:http";
import { get as getHttps } from "node:https";
import type { LookupFunction } from "node:net";
import { AddressGuard, type Resolver, type AddressDecision } from "./address-guard";
import { responseOf } from "./response";

// Exported from this bundle, which loads only for a download, because the list of public suffixes is large.
export { CookieJar } from "tough-cookie";

interface RequestOptions {
  readonly signal: {
    throwIfAborted(): void;
    addEventListener(type: "abort", listener: () => void): void;
    removeEventListener(type: "abort", listener: () => void): void;
  };
  readonly headers: Readonly<Record<string, string>>;
  /** Whether the user has agreed to this host being on a private network. */
  readonly hasConsent: boolean;
  /** Called whenever the request starts to wait for another party, which is then the one to blame for a failure. */
  readonly onWait: (party: Party) => void;
}

/** A proxy relays a plain HTTP request, so its own failures look like the server's. */
export type Party = "resolver" | "proxy" | "server" | "server or proxy";

type Outcome = ReturnType<typeof responseOf> | Extract<AddressDecision, string>;

/** Follows no redirect. */
export type GuardedFetch = (url: string, options: RequestOptions) => Promise<Outcome>;

/**
 * How long a request waits for the guard before it starts. Behind a proxy, outside names may never resolve here. A
 * direct connection waits for the verdict in any case.
 */
const lookupWaitMs = 2000;
/** How long one address gets before the next is tried. Node's 250 ms is less than a round trip to another continent. */
const attemptMs = 5000;
/** As in Chromium. Some sites' security policies alone exceed Node's 16 kB. */
const maxHeaderSize = 256 * 1024;

const resolveName: Resolver = (hostname) => lookup(hostname, { all: true });

export function guardedFetch(requested: string | null, resolve = resolveName): GuardedFetch {
  const guard = new AddressGuard(requested, resolve);
  return async (address, options) => {
    options.signal.throwIfAborted();
    const url = new URL(address);
    const verdict = guard.check(url, options.hasConsent).catch((error: Error) => error);
    const early = await waitBriefly(verdict, options);
    options.signal.throwIfAborted();
    return typeof early === "string" ? early : send(url, verdict, options);
  };
}

/** Resolves to undefined after `lookupWaitMs`, or as soon as the signal aborts. */
async function waitBriefly<T>(result: Promise<T>, { signal }: RequestOptions): Promise<T | undefined> {
  let giveUp = (): void => {};
  const gaveUp = new Promise<undefined>((resolve) => (giveUp = () => resolve(undefined)));
  const timer = setTimeout(giveUp, lookupWaitMs);
  signal.addEventListener("abort", giveUp);
  try {
    return await Promise.race([result, gaveUp]);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", giveUp);
  }
}

function send(
  url: URL,
  verdict: Promise<AddressDecision | Error>,
  { signal, headers, onWait }: RequestOptions,
): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const isSecure = url.protocol === "https:";
    let isProxied = false;
    let hasLookup = false;
    const pinnedLookup: LookupFunction = (_name, { all }, done) => {
      hasLookup = true;
      onWait("resolver");
      const answer = (allowed: AddressDecision | Error): void => {
        if (allowed instanceof Error) return done(allowed, []);
        if (typeof allowed === "string") {
          resolve(allowed);
          return done(new Error(allowed), []);
        }
        onWait("server");
        // A broken IPv6 route often stays silent, and would cost every request a whole attempt.
        const addresses = allowed.toSorted((one, other) => one.family - other.family);
        if (all) done(null, addresses);
        else done(null, addresses[0]?.address ?? "", addresses[0]?.family);
      };
      // An earlier failure would find the socket without its error listener.
      void verdict.then((allowed) => setImmediate(answer, allowed));
    };
    const options = {
      lookup: pinnedLookup,
      maxHeaderSize,
      autoSelectFamilyAttemptTimeout: attemptMs,
      headers: { ...headers, "accept-encoding": "gzip, deflate, br" },
    };
    // Only a proxy keeps a request waiting for its socket.
    onWait("proxy");
    const request = (isSecure ? getHttps : getHttp)(url, options, (message) => resolve(responseOf(message, url.href)));
    // The editor's agent emits this event.
    request.on("proxy", ({ proxy }: { readonly proxy: string }) => (isProxied = proxy !== "DIRECT"));
    request.on("socket", (socket) => {
      // If the proxy refuses a tunnel, the agent replays that answer on an unencrypted socket.
      if (hasLookup || (isSecure && !("encrypted" in socket))) return;
      onWait(isProxied && !isSecure ? "server or proxy" : "server");
    });
    request.on("error", reject);
    // Node's own `signal` option raises an uncaught error on a socket that is just being released.
    const abort = (): void => {
      request.destroy();
      // A request without a socket emits nothing when it is destroyed.
      reject(new Error("The request was aborted."));
    };
    signal.addEventListener("abort", abort);
    request.on("close", () => {
      signal.removeEventListener("abort", abort);
      // A switch of protocols closes the request with neither a response nor an error.
      reject(new Error("The connection closed without a response."));
    });
  });
}
