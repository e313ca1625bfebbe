// A member's computer, with a group's folder open, for the tests of what commands and pages may write.
import { onTestFinished, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import type { AddedNote, NoteChange } from "#reading/notes/note-change";
import { textsAfterMove } from "#reading/season/moved-text";
import { workspace } from "#test/support/stand-in/vscode";
import { Machine, openSession, pause, pdfSaying } from "#test/support/stand-in/window";
import { putPromptsTo, type User } from "./scripted-user";

export const boats = "Scheduling Boats in a Small Harbour";
export const seasonFile = "/club/sessions/spring/season.md";
export const sessionFile = "/club/sessions/spring/1-boats.md";
export const offer = "/reader/Downloads/offer.pdf";
export const offerDetails = { title: "Offer of Employment at the Lighthouse", authors: ["The Keeper"] };

export const clubFiles = {
  [seasonFile]: "---\nid: spring\ntitle: Spring\n---\n",
  [sessionFile]: `---
id: s1
number: 1
title: Boats
meeting: 2099-03-04
readings: [{ id: boats, role: primary, kind: paper, title: ${boats}, authors: [], file: ../../boats.pdf }]
---

Words.
`,
  "/club/boats.pdf": pdfSaying(boats),
  [offer]: pdfSaying("offer"),
};

/** Returns the files of a session whose owner sees `whole`, after all but `shown` has been moved. */
export const movedFiles = (whole: string, shown: string): Record<string, string> =>
  Object.fromEntries(
    [...textsAfterMove("1-boats.md", { text: whole, moved: "" }, shown)].map(([name, text]) => [
      `/club/sessions/spring/${name}`,
      text,
    ]),
  );

export const noteSaying = (body: string, id = "n-1"): AddedNote => ({
  id,
  kind: "note",
  done: false,
  body,
  target: { session: "" },
});

interface Options {
  readonly files?: Readonly<Record<string, string>>;
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly user?: User;
  readonly isTrusted?: boolean;
}

/** Starts fake timers, which run whenever nothing else can. */
export async function openClub({ files, settings, user = () => undefined, isTrusted = true }: Options = {}) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }).setTimerTickMode("nextTimerAsync");
  vi.stubEnv("HOME", "/reader").stubEnv("USERPROFILE", "/reader");
  workspace.isTrusted = isTrusted;
  const machine = new Machine({ ...clubFiles, ...files }, settings);
  machine.disk.hasBuild = true;
  const services = await machine.open("/club");
  const screen = putPromptsTo(user);
  // Versions are compressed on another thread, which fake timers do not wait for.
  const recording = vi.spyOn(services.versions, "record");
  const settle = async (): Promise<void> => {
    for (let seen = -1; seen < machine.disk.requests.length;) {
      seen = machine.disk.requests.length;
      await Promise.allSettled(recording.mock.results.map(({ value }) => value));
      await pause(10_000);
    }
  };
  let isOpen = true;
  const close = async (): Promise<void> => {
    if (!isOpen) return;
    isOpen = false;
    for (const tab of screen.tabs) tab.dispose();
    await settle();
    machine.close();
    vi.useRealTimers().unstubAllEnvs();
  };
  onTestFinished(close);
  const filesWith = (words: string, folder = "/club"): string[] =>
    Object.entries(machine.disk.textsUnder(folder)).flatMap(([path, text]) => (text.includes(words) ? [path] : []));
  return { machine, disk: machine.disk, services, screen, settle, close, filesWith };
}

export async function openBoats(services: Services) {
  const entry = (await services.library.session("spring/s1"))!;
  const page = await openSession(services, entry);
  return { ...page, entry, change: (change: NoteChange) => page.call("changeNote", { change, records: [] }) };
}
