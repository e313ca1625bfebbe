import type { ServerContext } from "@modelcontextprotocol/server";
import { expect, it, onTestFinished, vi } from "vitest";
import { keepWholeParagraphs } from "#programs/cli/mcp/run-tool";
import { runInSlices, toolContext } from "#programs/cli/mcp/tool-context";

it("the searches of one call share a rising progress counter and a deadline", async () => {
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const reported: number[] = [];
  const notify = ({ params }: { params: { progress: number } }) => reported.push(params.progress);
  const mcpReq = { _meta: { progressToken: 1 }, notify, signal: new AbortController().signal };
  const context = toolContext({ mcpReq } as unknown as ServerContext);
  function* fortySeconds() {
    for (const states of [500, 900]) {
      now += 20_000;
      yield states;
    }
  }
  await runInSlices(fortySeconds(), context, String);
  await expect(runInSlices(fortySeconds(), context, String)).rejects.toThrow("within a minute");
  expect(reported).toEqual([1, 2, 3]);
});

it("a long answer is cut between paragraphs", () => {
  const paragraph = `${"step\n".repeat(600)}end`;
  const two = `${paragraph}\n\n${paragraph}`;
  expect(keepWholeParagraphs(two, "More.")).toBe(two);
  expect(keepWholeParagraphs(`${two}\n\n${paragraph}`, "More.")).toBe(`${two}\n\nMore.`);
});
