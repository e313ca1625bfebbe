// What the requests of one download share: their cookies, and the limit on where they may go.
import { lazy } from "../../platform/lazy";
import { CookieJar } from "./cookie-jar";

export interface Visit {
  readonly cookies: CookieJar;
  /**
   * Follows no redirect, and resolves to undefined for a private address. Absent in a web extension host, where the
   * browser decides what may be read.
   */
  readonly guardedFetch?: (
    url: string,
    options: { readonly signal: AbortSignal; readonly headers: Readonly<Record<string, string>> },
  ) => Promise<FetchResponse | undefined>;
}

/** `url` is the address that the user saw and asked for. Only its server may be a private one. */
export async function startVisit(url: string): Promise<Visit> {
  const network = await lazy.network?.();
  return { cookies: new CookieJar(), ...(network && { guardedFetch: network.guardedFetch(url) }) };
}
