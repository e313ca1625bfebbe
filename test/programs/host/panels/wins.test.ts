// How the extension pools the wins of its pages.
import { expect, it } from "vitest";
import { winsHandlers } from "#programs/host/panels/simulation/wins-handlers";
import type { Wins } from "#programs/wire/wins";
import { MemoryStore } from "../fixtures/memory-store";

async function pooled(...pages: readonly Partial<Wins>[]): Promise<Wins | undefined> {
  const { poolWins } = winsHandlers(new MemoryStore());
  let total: Wins | undefined;
  for (const page of pages) total = await poolWins({ goals: {}, inventions: {}, ...page });
  return total;
}

it("keeps the design that was finished last, whichever page reports last", async () => {
  const earlier = { inventions: { raft: { design: ["disk"], beaten: [], finishedAt: 1 } } };
  const later = { inventions: { raft: { design: ["oneVote"], beaten: [], finishedAt: 2 } } };
  expect(await pooled(earlier, later, earlier)).toMatchObject(later);
});

it("keeps the shortest win and, of two as short, the one that says what it took", async () => {
  const total = await pooled(
    { goals: { raft: [["lost", 2]] } },
    { goals: { raft: [["lost", 2, "two cuts"]] } },
    { goals: { raft: [["lost", 3, "three crashes"]] } },
  );
  expect(total?.goals).toEqual({ raft: [["lost", 2, "two cuts"]] });
});
