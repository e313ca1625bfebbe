// What crosses the sandbox's boundary: JSON text, and nothing else. The *host* is our program; the *guest* is QuickJS.
import type * as Contract from "../contract/contract";
import type { HideCaches } from "../public/caches";
import type { NameSite } from "../public/outer-state";
import type { FunctionSites, ReportAbsent } from "../public/script-guards";

/** The id of the guest's function that runs the compiled simulation. */
export const scriptId = -1;

/** What the host lends to a simulation as it starts. */
export interface HostServices {
  readonly protocol: (
    definition: Contract.Definition<Contract.Types>,
    sites: FunctionSites,
  ) => Contract.Simulation & { index: number };
  readonly reportAbsent: ReportAbsent;
  /** Called when the simulation first uses a cache of its own. */
  readonly reportCache: (hide: HideCaches) => void;
  /** Receives a variable outside the nodes that has changed. */
  readonly reportChange: (site: NameSite) => void;
  /** A cue is tried on every possible action, so it runs in the host. */
  readonly cue: typeof Contract.cue;
  /** These throw once a call from the engine has had too many loop iterations or function calls. */
  readonly countRounds: (line: number, count: number) => void;
  readonly countCalls: (line: number, count: number) => void;
  readonly formats: {
    readonly number: (options: object | undefined, value: number) => string;
    readonly list: (options: object | undefined, items: readonly string[]) => string;
    readonly plural: (options: object | undefined, count: number) => string;
    readonly compare: (options: object | undefined, a: string, b: string) => number;
  };
  readonly log: (...values: unknown[]) => void;
}

/** A value other than a string, a boolean, null or an ordinary number is a list that begins with one of these. */
export const Tag = {
  undefined: 0,
  /** NaN, an infinity or -0, as text. */
  number: 1,
  array: 2,
  record: 3,
  /** The id of something that the host has lent. */
  lent: 4,
  function: 5,
  /** From the host: a class's instance, whose getters and methods stay with the host. */
  instance: 6,
  /** From the host: `run.rules`. */
  switches: 7,
  /** From the guest: a `Uint8Array`. */
  bytes: 8,
  /** From the guest: the name of anything else, such as a `Map`. */
  other: 9,
} as const;

/** The names that the guest may use on an instance. */
export interface Shape {
  readonly id: number;
  readonly getters: readonly string[];
  readonly methods: readonly string[];
}

export const isOrdinaryNumber = (value: number): boolean => Number.isFinite(value) && !Object.is(value, -0);
export const numberText = (value: number): string => (value === 0 ? "-0" : String(value));
