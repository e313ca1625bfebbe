// A served editor keeps its state in the browser, by port. What the reader has achieved must not depend on that state.
import { expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import type { Wins } from "#programs/wire/wins";
import { home, openPdf } from "#test/support/stand-in/window";
import { offer, offerDetails, openBoats, openClub } from "../fixtures/club";
import { MemoryStore } from "../fixtures/memory-store";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const place = { block: 7, offset: 3 };
const view = { page: 3, left: 0, top: 100, scale: "page-width" } as const;
const noWins = { goals: {}, inventions: {} };
const wins: Wins = {
  goals: {
    raft: [
      ["lost", 2, "two cuts"],
      ["split", 5],
    ],
  },
  inventions: { raft: { design: ["disk"], beaten: [], finishedAt: 1 } },
};
const session = "file:///club/sessions/spring/1-boats.md";

async function achievements(services: Services) {
  const { progress } = services;
  const found = [progress.placeIn(session), progress.paperView(session, "boats"), progress.unfoldedIn(session)];
  return [...found, await (await openBoats(services)).call("poolWins", noWins)];
}

async function onAnotherPort({ machine, settle }: Awaited<ReturnType<typeof openClub>>): Promise<Services> {
  await settle();
  machine.globalState = new MemoryStore();
  return machine.open("/club");
}

it("places and wins are there on another port", async () => {
  const club = await openClub();
  const { call } = await openBoats(club.services);
  await call("place", place);
  await call("paperView", { reading: "boats", view });
  await call("unfolded", { anchors: ["section-a"] });
  await call("poolWins", wins);
  expect(await achievements(await onAnotherPort(club))).toMatchObject([place, view, ["section-a"], wins]);
});

it("the places and wins that 0.13 kept in the editor's state move to the progress file", async () => {
  const club = await openClub();
  const { machine } = club;
  machine.boot("/club");
  machine.globalState = new MemoryStore({ "idsrg.wins": wins });
  const tables = {
    places: [[session, place]],
    papers: [[session, "boats", view]],
    unfolded: [[session, ["section-a"]]],
  };
  machine.workspaceState = new MemoryStore({ "idsrg.progress": tables });
  const { services } = await machine.addWindow();
  expect(await achievements(await onAnotherPort(club))).toEqual([place, view, ["section-a"], wins]);
  expect(services.memory.get("idsrg.progress")).toMatchObject(tables);
});

it.each([true, false])(
  "the editor's state replaces no later place in the file, readable at first: %s",
  async (isReadable) => {
    const { machine, services, disk, settle } = await openClub();
    services.progress.reached(session, place);
    await settle();
    machine.boot("/club");
    machine.workspaceState = new MemoryStore({ "idsrg.progress": { places: [[session, { block: 1, offset: 0 }]] } });
    disk.beforeRequest = (request) => {
      if (!isReadable && request.endsWith("/reading-progress.json")) throw new Error("EIO");
    };
    await machine.addWindow();
    await settle();
    disk.beforeRequest = () => {};
    expect((await machine.addWindow()).services.progress.placeIn(session)).toEqual(place);
  },
);

it("the place in a built-in guide does not name the extension's folder, which each release changes", async () => {
  const { services, disk, settle } = await openClub();
  services.progress.reached((await services.library.session("classics/raft"))!.uri, place);
  await settle();
  expect(disk.textsUnder(home)["reading-progress.json"]).toContain('"idsrg.position sessions/classics/1-raft.md"');
});

it("the place in a PDF that has only been viewed is kept, but not in the personal folder", async () => {
  const { services, disk, settle } = await openClub();
  const { call, reading } = await openPdf(services, offer, offerDetails);
  await call("paperView", { reading, view });
  await settle();
  expect([(await call("paperInfo", { reading })).paper?.view, disk.textsUnder(home)]).toEqual([view, {}]);
});

it("scrolling while the file cannot be written queues only the last place", async () => {
  const { machine, services, disk, settle } = await openClub();
  disk.readOnly.push(home);
  for (const block of [1, 2, 3]) {
    services.progress.reached(session, { block, offset: 0 });
    await settle();
  }
  expect(machine.globalState.get("idsrg.unsavedProgress local")).toMatchObject([
    { patch: { entries: { places: { block: 3 } } } },
  ]);
});
