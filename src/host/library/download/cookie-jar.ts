// The cookies of one download. Some publishers set a cookie, redirect, and serve the file only if it comes back.
export class CookieJar {
  readonly #cookies = new Map<string, { readonly domain: string; readonly pair: string }>();

  /** Ignores a cookie for a domain to which `host` does not belong. Paths and expiry are not checked. */
  store(host: string, setCookieHeaders: readonly string[]): void {
    for (const header of setCookieHeaders) {
      const [pair = ""] = header.split(";");
      const domain = /;\s*domain=\.?([^;\s]+\.[^;\s]+)/i.exec(header)?.[1]?.toLowerCase() ?? host;
      if (isInDomain(host, domain)) this.#cookies.set(`${domain} ${pair.split("=")[0]}`, { domain, pair: pair.trim() });
    }
  }

  headersFor(host: string): Readonly<Record<string, string>> {
    const pairs = [...this.#cookies.values()].filter(({ domain }) => isInDomain(host, domain)).map(({ pair }) => pair);
    return pairs.length === 0 ? {} : { cookie: pairs.join("; ") };
  }
}

const isInDomain = (host: string, domain: string): boolean => host === domain || host.endsWith(`.${domain}`);
