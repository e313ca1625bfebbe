// The paper's measurements need a real cluster or garbage collection, so only its dependency counts are compared.
import { dependenciesOf } from "#simulations/protocols/cops/protocol";
import type { Figure } from "./figure";

type Context = Parameters<typeof dependenciesOf>[0];

/** Returns the context after a put. The versions only need to be distinct. */
const put = (key: string, version: number, context: Context): Context => [
  ...context,
  { key, version, deps: dependenciesOf(context).deps },
];

/** In Figure 6, v depends on t and u, y on x, x on w, and z on v and y. */
const z = () =>
  dependenciesOf([
    ...put("v", 3, [...put("t", 1, []), ...put("u", 2, [])]),
    ...put("y", 6, put("x", 5, put("w", 4, []))),
  ]);

const common = { source: "Lloyd et al., §4.3, Figure 6", within: { amount: 0 }, differs: "Ours is the same." };

/** Published numbers, each paired with the code that computes the simulation's own value. */
export const cops: readonly Figure[] = [
  { what: "Dependencies of z4", published: 6, ours: () => z().deps.length, ...common },
  {
    what: "Nearest dependencies of z4, each of which needs a dep_check",
    published: 2,
    ours: () => z().nearest.length,
    ...common,
  },
];
