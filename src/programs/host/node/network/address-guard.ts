// Decides which addresses one download may connect to, so that a page cannot direct it at the user's own network.
import type { LookupAddress } from "node:dns";
import { BlockList, isIP } from "node:net";

export type Resolver = (hostname: string) => Promise<readonly LookupAddress[]>;

/** The only addresses at which a server may be reached, or the reason why there are none. */
export type AddressDecision = readonly LookupAddress[] | "needs consent" | "forbidden";

/** An IPv4 subnet also covers its IPv4-mapped and NAT64 forms. */
function subnets(...ranges: readonly string[]): BlockList {
  const list = new BlockList();
  for (const [network = "", prefix] of ranges.map((range) => range.split("/"))) {
    const isIpv4 = isIP(network) === 4;
    list.addSubnet(network, Number(prefix), isIpv4 ? "ipv4" : "ipv6");
    if (isIpv4) list.addSubnet(`64:ff9b::${network}`, 96 + Number(prefix), "ipv6");
  }
  return list;
}

type Scope = "loopback" | "reserved" | "private" | "public";

/** The first match counts. 198.18.0.0/15 is missing on purpose: some VPN clients map every public name into it. */
const scopes: readonly (readonly [Scope, BlockList])[] = [
  ["loopback", subnets("127.0.0.0/8", "::1/128")],
  // Unspecified, link-local and multicast addresses.
  ["reserved", subnets("0.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4", "fe00::/7")],
  // The cloud metadata services that are not link-local.
  ["reserved", subnets("100.100.100.200/32", "192.0.0.0/24", "fd00:ec2::/32", "fd20:ce::254/128")],
  // Tunnels, which can carry any IPv4 address.
  ["reserved", subnets("::/96", "64:ff9b:1::/48", "2001::/32", "2002::/16")],
  ["private", subnets("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "240.0.0.0/4", "fc00::/7")],
];

const scopeOf = ({ address, family }: LookupAddress): Scope =>
  scopes.find(([, list]) => list.check(address.replace(/%.*/, ""), family === 6 ? "ipv6" : "ipv4"))?.[0] ?? "public";

export class AddressGuard {
  readonly #requested: string | undefined;
  readonly #resolve: Resolver;
  /** Each name is resolved once, so that it cannot be rebound between the check and a later connection. */
  readonly #resolved = new Map<string, Promise<readonly LookupAddress[]>>();
  /** For each host so far, whether it is known to be this computer. */
  readonly #isLoopback = new Map<string | undefined, boolean>();

  /** `requested` is the address that the user asked for, whose server may be a private one. Null if they saw none. */
  constructor(requested: string | null, resolve: Resolver) {
    this.#requested = requested !== null && URL.canParse(requested) ? new URL(requested).host : undefined;
    this.#resolve = resolve;
    if (requested !== null) this.#isLoopback.set(this.#requested, false);
  }

  /**
   * The user's consent opens a private network, and another loopback server if the download has never left this
   * computer. Rejects as DNS does.
   */
  async check(url: URL, hasConsent: boolean): Promise<AddressDecision> {
    if (!this.#isLoopback.has(url.host)) this.#isLoopback.set(url.host, false);
    const addresses = await this.#lookUp(url.hostname.replace(/^\[(.*)\]$/, "$1"));
    const within = (scope: Scope): readonly LookupAddress[] => addresses.filter((each) => scopeOf(each) === scope);
    this.#isLoopback.set(url.host, within("loopback").length === addresses.length);
    if (within("public").length > 0) return within("public");
    // A development server often announces itself as 0.0.0.0.
    const own = addresses.filter((each) => scopeOf(each) !== "reserved" || each.address === "0.0.0.0");
    if (url.host === this.#requested && own.length > 0) return own;
    const offered = within([...this.#isLoopback.values()].every(Boolean) ? "loopback" : "private");
    if (offered.length === 0) return "forbidden";
    return hasConsent ? offered : "needs consent";
  }

  #lookUp(name: string): Promise<readonly LookupAddress[]> {
    const family = isIP(name);
    if (family) return Promise.resolve([{ address: name, family }]);
    const resolved = this.#resolved.get(name) ?? this.#resolve(name);
    this.#resolved.set(name, resolved);
    return resolved;
  }
}
