// Decides which addresses one download may connect to, so that a page cannot direct it at the user's own network.
import type { LookupAddress } from "node:dns";
import { BlockList, isIP } from "node:net";

export type Resolver = (hostname: string) => Promise<readonly LookupAddress[]>;

/** 198.18.0.0/15 is missing on purpose: some VPN clients give every public name an address in it. */
const privateIpv4 = [
  ["0.0.0.0", 8],
  ["10.0.0.0", 8],
  ["100.64.0.0", 10],
  ["127.0.0.0", 8],
  ["169.254.0.0", 16],
  ["172.16.0.0", 12],
  ["192.0.0.0", 24],
  ["192.168.0.0", 16],
  ["224.0.0.0", 3],
] as const;
/** Besides the local ranges, these are the tunnels that can carry any IPv4 address. */
const privateIpv6 = [
  ["::", 96],
  ["64:ff9b:1::", 48],
  ["2001::", 32],
  ["2002::", 16],
  ["fc00::", 6],
] as const;

// The IPv4 rules also match IPv4-mapped IPv6 addresses.
const privateAddresses = new BlockList();
for (const [network, prefix] of privateIpv4) {
  privateAddresses.addSubnet(network, prefix, "ipv4");
  privateAddresses.addSubnet(`64:ff9b::${network}`, 96 + prefix, "ipv6");
}
for (const [network, prefix] of privateIpv6) privateAddresses.addSubnet(network, prefix, "ipv6");

const isPrivate = ({ address, family }: LookupAddress): boolean =>
  privateAddresses.check(address.replace(/%.*/, ""), family === 6 ? "ipv6" : "ipv4");

export class AddressGuard {
  readonly #requested: string | undefined;
  readonly #resolve: Resolver;
  /** Each name is resolved once, so that it cannot be rebound between the check and a later connection. */
  readonly #resolved = new Map<string, Promise<readonly LookupAddress[]>>();

  /** `requested` is the address that the user asked for, whose server may be a private one. */
  constructor(requested: string, resolve: Resolver) {
    this.#requested = URL.canParse(requested) ? new URL(requested).host : undefined;
    this.#resolve = resolve;
  }

  /** Returns the only addresses at which `url` may be reached, or undefined if it may not be. Rejects as DNS does. */
  async addressesOf(url: URL): Promise<readonly LookupAddress[] | undefined> {
    const name = url.hostname.replace(/^\[(.*)\]$/, "$1");
    const family = isIP(name);
    const resolved =
      this.#resolved.get(name) ?? (family ? Promise.resolve([{ address: name, family }]) : this.#resolve(name));
    this.#resolved.set(name, resolved);
    const addresses = await resolved;
    const publicAddresses = addresses.filter((address) => !isPrivate(address));
    if (publicAddresses.length > 0) return publicAddresses;
    return url.host === this.#requested ? addresses : undefined;
  }
}
