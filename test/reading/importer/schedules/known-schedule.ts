// A sample schedule with its expected dates, readings and links.

export interface KnownSchedule {
  readonly name: string;
  readonly text: string;
  /** In the order of the days. */
  readonly sessions: readonly (readonly [day: string | undefined, reading: string | undefined, link?: string])[];
}

export const site = "https://papers.example";
