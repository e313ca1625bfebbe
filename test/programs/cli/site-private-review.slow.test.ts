// At a terminal, `idsrg site` publishes new text only after a yes.
import { existsSync } from "node:fs";
import { PassThrough } from "node:stream";
import { afterEach, expect, it, vi } from "vitest";
import { siteCommand } from "#programs/cli/site";
import * as publishing from "#programs/site/publishing";
import { website } from "../site/website";

afterEach(() => void vi.restoreAllMocks());

/** Runs the command with `typed` as its whole input. */
async function publish(site: ReturnType<typeof website>, typed: string, isTTY: boolean) {
  let shown = "";
  const output = Object.assign(new PassThrough(), { isTTY }).on("data", (chunk) => (shown += String(chunk)));
  vi.spyOn(process, "stdin", "get").mockReturnValue(Object.assign(new PassThrough().end(typed), { isTTY }) as never);
  vi.spyOn(process, "stdout", "get").mockReturnValue(output as never);
  vi.spyOn(console, "log").mockImplementation((line: string) => void output.write(`${line}\n`));
  vi.spyOn(publishing, "prepareSite").mockResolvedValue(await site.prepare());
  const code = await siteCommand({ out: site.out }, [site.folder]);
  vi.restoreAllMocks();
  return { code, isWritten: existsSync(site.out), shown };
}

it.each([
  ["y\n", true],
  ["Yes\n", true],
  ["\n", false],
  ["not yet\n", false],
  ["", false],
])("shows the new text, and after %j writes the site: %s", async (typed, isWritten) => {
  expect(await publish(website("Ann is leaving."), typed, true)).toEqual({
    code: isWritten ? 0 : 1,
    isWritten,
    shown: expect.stringMatching(/Ann is leaving[^]*\[y\/N\]/),
  });
});

it("asks neither a script, nor about a site without new text", async () => {
  const site = website("Words.");
  const unasked = { code: 0, isWritten: true, shown: expect.not.stringContaining("[y/N]") };
  expect(await publish(site, "", false)).toEqual(unasked);
  expect(await publish(site, "", true)).toEqual(unasked);
});
