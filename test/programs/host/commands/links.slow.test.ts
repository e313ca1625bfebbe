// Following and copying links, and opening and sharing runs as text. Malformed input gives one message.
import { expect, it, vi } from "vitest";
import { world } from "#test/support/stand-in/vscode";
import { sessionText } from "#test/reading/session/session-text";
import { noteSaying, openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const base = "vscode://idsrg.reading-group";

async function start() {
  const club = await openClub({ files: { "/club/sessions/spring/9-test.md": sessionText() } });
  /** Returns the messages that the link leads to. */
  const follow = async (link: string): Promise<readonly string[]> => {
    await club.services.run("idsrg.openLink", link);
    return world.messages.splice(0);
  };
  return { ...club, follow };
}

it("a link opens its run, or the session of its point or note", async () => {
  const { services, screen, follow } = await start();
  expect(await follow(` ${base}/run?lab=paxos&scenario=b3-bites&step=4&off=B3 `)).toEqual([]);
  expect(screen.tabs).toMatchObject([{ viewType: "idsrg.lab" }]);
  const { change, panel } = await openBoats(services);
  await change({ kind: "add", note: noteSaying("Mine") });
  panel.dispose();
  for (const [rest, id] of [
    ["session?id=s9&season=spring", "s9"],
    ["note?id=n-1", "s1"],
    ["point?id=s9.first.1", "s9"],
  ]) {
    expect([await follow(`${base}/${rest}`), services.sessions.current?.session.id]).toEqual([[], id]);
    services.sessions.close(services.sessions.current!);
  }
});

it("an invalid or foreign link shows one sentence, and opens nothing", async () => {
  const { screen, follow } = await start();
  const runs = ["run", "run?lab=phlogiston", "run?lab=paxos&more=AAAA"];
  const places = ["session?id=s99", "session?id=../../x", "point?id=__proto__", "note", "note?id=n-other&session=s1"];
  const foreign = ["https://example.org/run?lab=paxos", "file:///club/boats.pdf", "::", "command:idsrg.refresh"];
  for (const link of [...["", "quit?now=1", ...runs, ...places].map((rest) => `${base}/${rest}`), ...foreign])
    expect(await follow(link), link).toEqual([expect.stringMatching(/^[A-Z“].*[.!?]$/)]);
  expect([screen.tabs, screen.commands, world.opened]).toEqual([[], [], []]);
});

it("a session's link can be copied from its row", async () => {
  const { run, library } = (await start()).services;
  await run("idsrg.copyLink", { kind: "session", entry: await library.session("spring/s1") });
  expect(world.clipboard).toBe(`${base}/session?id=s1&season=spring`);
});

it("a `lab` block opens its run, or says why it is invalid", async () => {
  const { services, screen } = await start();
  await services.run("idsrg.openRunInText", "lab: paxos\nseed: soon\n");
  await services.run("idsrg.openRunInText", "lab: paxos\nsteps: [2]\n");
  expect(screen).toMatchObject({
    errors: ["This block cannot be opened. “seed” must be a whole number."],
    tabs: [{ viewType: "idsrg.lab" }],
  });
});

it("a run is copied as a link or a code block, unless it is too long", async () => {
  const { sharing } = (await start()).services;
  const steps = [3, { action: { type: "crash", node: "A" } as const }, 2];
  const run = { lab: "paxos", scenario: "b3-bites", steps, step: 4 };
  expect(await sharing.share({ how: "link", run, title: "A run" })).toMatch(/^Link copied \(\d+ characters\)\.$/);
  expect(world.clipboard).toContain("/run?lab=paxos&scenario=b3-bites&step=4&more=");
  await sharing.share({ how: "fence", run, title: "A run: mine" });
  expect(world.clipboard).toMatch(/^```lab\nlab: paxos\nscenario: b3-bites\n/);
  const delays = Array.from({ length: 3000 }, (_, index) => ({
    action: { type: "delay" as const, packet: (index * 7919) % 1000, by: 1 / (index + 3) },
  }));
  for (const how of ["link", "fence"] as const)
    expect(await sharing.share({ how, run: { lab: "paxos", steps: delays }, title: "" })).toContain("too long for a");
});
