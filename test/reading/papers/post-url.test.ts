// Telling a blog post from a paper by its address.
import { expect, it } from "vitest";
import { parseCitation } from "#reading/importer/citations/citation";
import { kindOfPaper } from "#reading/planner/plan";

it.each([
  ["https://example.org/blog/2024/05/queues.html", "article"],
  ["https://blog.example.org/queues/", "article"],
  ["https://medium.com/@a/queues-123", "article"],
  ["https://a.substack.com/p/queues", "article"],
  ["https://example.org/2024/05/02/queues.html?from=feed.pdf", "article"],
  ["https://blog.example.org/files/queues.pdf?download=1", "paper"],
  ["https://example.org/magazines/2013/02/queues", "paper"],
  ["https://example.org/posters/queues", "paper"],
  ["https://notmedium.com/queues", "paper"],
  ["https://blog.example.org/", "paper"],
])("%s is imported and planned with the kind “%s”", (link, kind) => {
  expect([parseCitation(`[Queues](${link})`).kind, kindOfPaper({ title: "Queues", link })]).toEqual([kind, kind]);
});
