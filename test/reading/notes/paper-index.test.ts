// The index of a notes folder may come from a cloned repository, and its ids become file names.
import { expect, it } from "vitest";
import { paperDetailsIn, parsePapers } from "#reading/notes/paper-index";

it("lists a paper's details only under an id that cannot be a path", () => {
  const ids = ["a", "paxos-made-simple-2", "../up", "a/b", "a\\b", ".hidden", ""];
  const details = Object.fromEntries(ids.map((id) => [id, { title: "Logs" }]));
  const index = parsePapers(JSON.stringify({ version: 1, details }));
  expect([...paperDetailsIn(index!).keys()]).toEqual(["a", "paxos-made-simple-2"]);
});
