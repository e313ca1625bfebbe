// What the requests of one download share: their cookies, and the limit on where they may go.
import type { CookieJar, GuardedFetch } from "../../node/network/guarded-fetch";
import { lazy } from "../../platform/lazy";

export type GuardedResponse = FetchResponse | "needs consent" | "forbidden";

export interface Visit {
  /** Some publishers set a cookie, redirect, and serve the file only if it comes back. A browser keeps its own. */
  readonly cookies?: CookieJar | undefined;
  /** The private hosts to which the user has agreed. */
  readonly allowedHosts: Set<string>;
  /** Undefined in a web extension host, where the browser decides what may be read. */
  readonly guardedFetch: ((...request: Parameters<GuardedFetch>) => Promise<GuardedResponse>) | undefined;
}

/** `url` is the address that the user saw, if any. Only its server may be a private one without consent. */
export async function startVisit(url: string | null): Promise<Visit> {
  const network = await lazy.network?.();
  return {
    cookies: network && new network.CookieJar(),
    allowedHosts: new Set(),
    guardedFetch: network?.guardedFetch(url),
  };
}
