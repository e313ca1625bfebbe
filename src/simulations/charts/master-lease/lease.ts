// A master's lease, timed on two clocks. Times are true seconds since the master asked for it and was then cut off.

export type LeaseSettings = { readonly speed: number };

/** The other replicas ignore rivals for `granted` seconds, of which the master counts on only `trusted`. */
export const lease = { granted: 10, trusted: 9 } as const;

/** The range of speeds for the master's clock, in per cent. */
export const speedRange = { min: 50, max: 110 } as const;

export const masterClockAt = (time: number, speed: number): number => (time * speed) / 100;

export const masterStopsAt = (speed: number): number => (lease.trusted * 100) / speed;

export const staleSeconds = (speed: number): number => Math.max(0, masterStopsAt(speed) - lease.granted);
