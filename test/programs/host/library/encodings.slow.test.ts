// A file that is not UTF-8 is never read by a silent guess.
import { expect, it, vi } from "vitest";
import { events, world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { clubFiles, openBoats, openClub, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

it.each([
  ["a session", sessionFile, `${clubFiles[sessionFile]}\nRené, déjà vu.\n`],
  ["a notes file", `${home}/spring (club)/1-boats.md`, "## Note ^n-1\n\nRené, déjà vu.\n"],
])("%s gets one message that names its encoding, unless that is UTF-8", async (_, path, text) => {
  const { disk, machine, settle } = await openClub();
  const messagesFor = async (encoding: "utf8" | "latin1") => {
    disk.put(path, Buffer.from(text, encoding), "unnoticed");
    await (await openBoats(await machine.open("/club"))).call("ready", {});
    events.focus.fire({ focused: true });
    await settle();
    return world.messages;
  };
  expect(await messagesFor("utf8")).toEqual([]);
  expect(await messagesFor("latin1")).toEqual([expect.stringMatching(/1-boats\.md: .* was read as windows-125\d/i)]);
});
