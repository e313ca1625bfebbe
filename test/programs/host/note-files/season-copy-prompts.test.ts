// What the reader is told, and what is moved, when they ask for a conflict copy of a session to be merged.
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import type { SessionLibrary } from "#programs/host/library/library";
import { reportSeasonCopies } from "#programs/host/notes/season-copies";
import { FileCache } from "#programs/host/platform/file-cache";
import { lazy } from "#programs/host/platform/lazy";
import { mergeSeasonCopy } from "#reading/season/season-copies";
import { EventEmitter, Uri } from "#test/support/stand-in/basics";
import { fake } from "#test/support/stand-in/fake";
import { MemoryDisk } from "#test/support/stand-in/memory-disk";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeEach(() => {
  vi.useFakeTimers().setTimerTickMode("nextTimerAsync");
  // The rest of that bundle is slow to load.
  vi.spyOn(lazy, "typesetting").mockResolvedValue(fake({ mergeSeasonCopy }));
});
afterEach(() => void vi.useRealTimers().restoreAllMocks());

const season = "/club/sessions/spring";
const copyOf = (name: string, original = name) => ({
  uri: String(Uri.file(`${season}/${name} 2.md`)),
  original: String(Uri.file(`${season}/${original}.md`)),
});

interface Meanwhile {
  /** The label of the choice during which the season's copies change. */
  readonly label: string;
  readonly copies: readonly ReturnType<typeof copyOf>[];
}

/** Returns the season's files, and the last message, after the reader has taken each of `choices` that is offered. */
async function answer(name: string, texts: readonly string[], choices: readonly string[], meanwhile?: Meanwhile) {
  const disk = new MemoryDisk();
  let copies: Meanwhile["copies"] = [copyOf(name)];
  Object.assign(world, { disk, folder: undefined, messages: [], opened: [], runCommand: () => {} });
  world.answer = (labels, prompt) => {
    if (meanwhile && labels.includes(meanwhile.label)) copies = meanwhile.copies;
    return choosing(choices)(labels, prompt);
  };
  disk.put(`${season}/${name}.md`, texts[0]!);
  disk.put(`${season}/${name} 2.md`, texts[1]!);
  const read = new EventEmitter<unknown>();
  const library = {
    onDidRead: read.event,
    refresh: async () => {},
    catalogue: async () => [{}, { copies }],
    noteFolders: { home: Uri.file("/reader") },
  } as unknown as SessionLibrary;
  const cache = new FileCache({ warn: () => {} });
  onTestFinished(() => cache.dispose());
  reportSeasonCopies(library, cache);
  read.fire(await library.catalogue());
  await vi.advanceTimersByTimeAsync(5000);
  return { files: disk.textsUnder(season), message: world.messages.at(-1), messageCount: world.messages.length };
}

it.each([
  [["Merge"], []],
  [["Merge", "Open File"], [`${season}/1-boats.md`]],
])("the lines that a merge brings back are shown for checking, and %j opens %j", async (choices, opened) => {
  const copy = "A\nOne\n\nTwo\n  \nB\n";
  expect([await answer("1-boats", ["A\nB\n", copy], choices), world.opened]).toEqual([
    {
      files: { "1-boats.md": copy },
      message: expect.stringMatching(/the 2 lines from the copy had not been deleted on purpose: “One Two”$/),
      messageCount: 2,
    },
    opened,
  ]);
});

it.each(["1-boats", "remarks/boats"])(
  "a copy of %s that adds text beside a private tag is not merged",
  async (name) => {
    const original = "> [First](lab:none)\n\n> Words\n\nA doubt. #private\n";
    const copy = original.replace("A doubt", "> [Second](lab:none)\n\n> More words\n\n$&");
    expect((await answer(name, [original, copy], ["Merge"])).files).toEqual({
      [`${name}.md`]: original,
      [`${name} 2.md`]: copy,
    });
  },
);

it.each([
  ["is no longer one", "Merge", "A\nB\n", [copyOf("2-ships", "1-boats")]],
  ["has become another file's", "Merge", "A\nB\n", [copyOf("1-boats", "2-ships")]],
  ["is no longer one after a merge by hand", "Finish Merging", "B\n", []],
])("a copy that %s is left alone, and the reader is told", async (_, label, copy, copies) => {
  const { files, message } = await answer("1-boats", ["A\n", copy], ["Merg"], { label, copies });
  expect([files, message]).toEqual([
    { "1-boats.md": "A\n", "1-boats 2.md": copy },
    "“1-boats 2.md” is no longer a copy, so nothing was merged.",
  ]);
});
