// The built-in guides, which the build parses for the host. These tests need a current build.
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { isRemarksFile } from "#reading/session/remarks-file";
import { decodeDelta, encodeDelta } from "#base/text-delta";
import { parseSession } from "#reading/session/parse-session";
import { preparsedEntry, preparsedLookup } from "#reading/session/preparsed";
import * as typesetting from "#reading/typesetting";
import { knownLabs } from "#programs/host/library/simulations/known-labs";
import { Machine } from "#test/support/stand-in/window";
import { shippedSeason } from "../fixtures/shipped-catalogue";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
vi.mock("#reading/typesetting", { spy: true });

/** Opens a window. Returns its catalogue, and the names of the files that it parsed. */
async function open(disk: Pick<Machine["disk"], "guides" | "hasBuild">) {
  const machine = new Machine();
  Object.assign(machine.disk, disk, { parsedGuides: undefined });
  const { mock } = vi.mocked(typesetting.readSeason).mockClear();
  const catalogue = await (await machine.open()).library.catalogue();
  machine.close();
  // Remarks are parsed only when a page asks for them.
  const parsed = mock.calls.flatMap(([, , files, , preparsed]) =>
    files.filter((file) => !isRemarksFile(file) && !preparsed?.(file)),
  );
  return { catalogue, parsed: parsed.map(({ fileName }) => fileName) };
}

test("a window parses no built-in guide, and has what parsing would give", async () => {
  const { catalogue, parsed } = await open({ guides: "all", hasBuild: true });
  expect(parsed).toEqual([]);
  expect(catalogue).not.toEqual([]);
  for (const { name, season, sessions } of catalogue) {
    expect(season).toEqual(shippedSeason(name).season);
    expect(sessions.map(({ problems }) => problems)).toEqual(shippedSeason(name).sessions.map((each) => each.problems));
  }
});

test("without the build's file, as in watch mode, a window parses the guides", async () => {
  expect((await open({ guides: "Raft", hasBuild: false })).parsed).toEqual(["1-raft.md"]);
});

test("a guide that has been edited since the build, or a truncated file, gives nothing", () => {
  const file = { fileName: "1-a.md", source: "---\nid: a\n---\nA “quoted” sentence that is long enough to copy.\n" };
  const parsed = parseSession(file.source, file.fileName, knownLabs);
  const text = JSON.stringify(Object.fromEntries([preparsedEntry(file, parsed)]));
  expect(preparsedLookup(text)(file)).toEqual(parsed);
  expect(preparsedLookup(text)({ ...file, source: file.source.replace("long", "lung") })).toBeUndefined();
  expect(preparsedLookup(text.slice(0, -9))(file)).toBeUndefined();
});

test("a season takes a preparsed session instead of parsing its file", () => {
  const file = { fileName: "1-a.md", source: "# On disk" };
  const preparsed = () => parseSession("# Preparsed", file.fileName, knownLabs);
  expect(typesetting.readSeason(undefined, "s", [file], knownLabs, preparsed).season.sessions[0]?.body).toBe(
    "# Preparsed",
  );
});

test("a delta restores any text", async () => {
  const text = fc
    .array(fc.constantFrom("a", "😀".repeat(7), "the same twenty-odd characters"))
    .map((all) => all.join(""));
  await fc.assert(
    fc.property(text, text, (target, base) => {
      expect(decodeDelta(encodeDelta(target, base), base)).toBe(target);
    }),
    { seed: 1 },
  );
});
