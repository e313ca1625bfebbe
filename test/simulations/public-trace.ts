// Presents a recorded run through the public API that a simulation's own code sees.
import type { Recording } from "#simulator/kernel/recording";
import type { Trace, Types } from "#simulator/lab-kit/contract/contract";
import { PublicTrace } from "#simulator/lab-kit/public/traces";

export const publicTrace = <T extends Types>(
  run: Pick<Recording<unknown, unknown, unknown>, "events" | "worlds">,
): Trace<T> => new PublicTrace(run as ConstructorParameters<typeof PublicTrace>[0]) as unknown as Trace<T>;
