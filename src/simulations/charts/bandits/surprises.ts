// Five changes to the world that the contenders were not designed for. A language model invented them after
// `contenders.ts` was fixed, knowing the world's parameters but nothing about the contenders. They are all that it
// proposed, in its order and with its numbers.
import { hostRegions } from "../../protocols/anti-entropy/state";
import type { Conditions, Site } from "./conditions";
import { regionIndex } from "./settings";
import { CHANGE_MS } from "./trial";

interface Surprise {
  readonly title: string;
  readonly story: string;
  readonly phases: readonly Conditions[];
  /** The time at which a still picture shows it, in milliseconds. */
  readonly peak: number;
}

const regionsNamed = (...names: readonly string[]): readonly number[] => names.map(regionIndex);
const after = (seconds: number): number => CHANGE_MS + 1000 * seconds;

const europe = regionsNamed("Ireland", "London", "Paris", "Frankfurt");
const redSea = { between: { regions: europe }, and: { regions: regionsNamed("Mumbai", "Singapore") } };
const flapping = { between: { regions: regionsNamed("Virginia", "Ohio") }, delay: 200, refusals: 0.7 };
const shoppers = regionsNamed("Tokyo", "Seoul", "Tokyo", "Singapore", "Tokyo");
const overloaded = regionsNamed("Tokyo", "Seoul");
const firewalled: Site = { regions: europe, replica: 1 };
const upgrade = (regions: readonly number[]) => [{ between: { regions, replica: 2 }, isMute: true } as const];

export const surprises = {
  cable: {
    title: "Cable cut",
    story: "A Red Sea cable breaks, and calls between Europe and Asia hang until carriers reroute them.",
    peak: after(60),
    phases: [
      { from: after(0), faults: [{ ...redSea, hangs: 1 }] },
      { from: after(20), faults: [{ ...redSea, delay: 350, hangs: 0.15 }] },
      { from: after(70), faults: [{ ...redSea, delay: 180 }] },
    ],
  },
  rollout: {
    title: "Bad rollout",
    story: "Upgraded replicas answer promptly but exchange nothing, until the release is rolled back.",
    peak: after(40),
    phases: [
      { from: after(0), faults: upgrade(regionsNamed("Ohio", "Ireland", "Singapore")) },
      { from: after(20), faults: upgrade(regionsNamed(...hostRegions)) },
      { from: after(50) },
    ],
  },
  router: {
    title: "Flapping router",
    story: "Every half minute, a router cuts most calls to Virginia and Ohio for 15 seconds.",
    peak: after(100),
    phases: Array.from({ length: 8 }, (_, nth) => ({ from: after(15 * nth), faults: nth % 2 === 0 ? [flapping] : [] })),
  },
  sale: {
    title: "Flash sale",
    story: "Customers flood into East Asia, and the overloaded replicas there throttle their gossip.",
    peak: after(80),
    phases: [
      { from: after(0), writers: shoppers, writeInterval: 1000 },
      {
        from: after(20),
        writers: shoppers,
        writeInterval: 500,
        pause: { regions: overloaded, ms: 600 },
        faults: [{ between: { regions: overloaded, replica: 0 }, delay: 150, refusals: 0.2 }],
      },
      { from: after(90), writers: shoppers, writeInterval: 2000, pause: { regions: overloaded, ms: 250 } },
    ],
  },
  firewall: {
    title: "Full firewall",
    story: "In each European region, the firewall before one replica fills up and silently drops more and more calls.",
    peak: after(120),
    phases: [
      { from: after(0), faults: [{ between: firewalled, hangs: 0.1 }] },
      { from: after(30), faults: [{ between: firewalled, hangs: 0.35, delay: 20 }] },
      { from: after(60), faults: [{ between: firewalled, hangs: 0.6, delay: 40 }] },
    ],
  },
} as const satisfies Readonly<Record<string, Surprise>>;

export type SurpriseId = keyof typeof surprises;
