// What the album's charts share: the people's hues, and what the order of their timestamps means.

export const albumHues = { Ann: "blue", Ben: "orange", Cleo: "purple" } as const;

export function describeOrder(ann: number, ben: number): string {
  if (ben === ann) return "A tie: the order is anybody’s guess.";
  return `The photo lands in a ${ben < ann ? "public" : "private"} album.`;
}
