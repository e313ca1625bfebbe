// Which of the reader's own questions are on the agenda, and what of them may leave the notes folder.
import { expect, it, vi } from "vitest";
import type { Services } from "#programs/host/commands/services";
import { fileRecap } from "#programs/host/library/file-recap";
import { recapMessage } from "#reading/chat/message-format";
import { parsePastedMessages } from "#reading/chat/pasted-messages";
import type { Agenda } from "#reading/meeting/agenda";
import { recapOf } from "#reading/meeting/public-recap";
import { sharedQuestions } from "#reading/meeting/shared-questions";
import { questionsHostContract } from "#programs/wire/meeting";
import { highlight, home, openSession, sharingAs } from "#test/support/stand-in/window";
import type { User } from "../fixtures/scripted-user";
import { clubFiles, openBoats, openClub, seasonFile, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const files = {
  "/office/sessions/autumn/season.md": clubFiles[seasonFile].replace("spring", "autumn"),
  "/office/sessions/autumn/1-boats.md": clubFiles[sessionFile],
};

async function start(user: User = () => undefined) {
  const club = await openClub({ files, user, settings: sharingAs("ada") });
  const note = { ...highlight("n-1", "boats", "a boat", "Why a boat?"), kind: "question" as const };
  await (await openBoats(club.services)).change({ kind: "add", note });
  expect(await agendaOf(club.services, "spring/s1")).toEqual(["ada: Why a boat?"]);
  return club;
}

async function agendaOf(services: Services, session: string): Promise<readonly string[]> {
  const { notes } = await (await openSession(services, (await services.library.session(session))!)).call("ready", {});
  expect(notes).toHaveLength(1);
  return sharedQuestions(notes, []).map(({ by, text }) => `${by}: ${text}`);
}

it("a question that was shared with one group is not on the agenda of another that reads the same paper", async () => {
  const { machine } = await start();
  expect(await agendaOf(await machine.open("/office"), "autumn/s1")).toEqual([]);
});

it("the personal copy of a shared question is not on the agenda if it says more", async () => {
  const { machine, disk } = await start();
  const shared = disk.textsUnder("/club/notes")["spring/1-boats.ada.md"]!;
  const copy = shared.replace(/^idsrg: .*\n/m, "").replace("Why a boat?", "Why a boat? Bo cannot row.");
  disk.put(`${home}/spring (club)/1-boats.md`, copy);
  expect(await agendaOf(await machine.open("/club"), "spring/s1")).toEqual([]);
});

it("a question that an earlier release imported is not listed again", async () => {
  const { services, settle } = await start();
  const { call } = await openBoats(services);
  await call("addPoints", { questions: [{ text: "Why a boat?", by: "", passage: "a boat" }], now: Date.now() });
  await settle();
  const { entry, call: callAgain } = await openBoats(services);
  expect(entry.session.points).toHaveLength(1);
  expect(sharedQuestions((await callAgain("ready", {})).notes, entry.session.points)).toEqual([]);
});

it.each([
  ["is still open", true],
  ["has since been taken back", false],
])("a pasted recap files the minutes once, but not a question that %s", async (_, isKnown) => {
  const { services, disk, settle } = await start();
  const { call, entry } = await openBoats(services);
  const { notes } = await call("ready", {});
  const shared = sharedQuestions(notes, []);
  const unreached = { id: `${shared[0]!.id}2`, text: "Why a boat with oars?", by: "ada" };
  const stops = [...shared, unreached].map((question) => ({ ...question, question }));
  const minutesOf = (id: string) => ({
    text: id === unreached.id ? "" : "- It floats.\n- Open: a raft",
    answered: false,
  });
  const agenda = { id: "s1", title: "Boats", group: "", day: "" } as Agenda;
  const message = recapMessage(agenda, recapOf(stops, [], minutesOf), () => undefined);
  const sent = parsePastedMessages(message).flatMap((each) =>
    each.kind === "recap" ? { ...each.recap, session: entry.uri } : [],
  );
  const [recap] = questionsHostContract.add.params.parse({ questions: [], recaps: sent, publish: false }).recaps;
  await fileRecap(services.library, entry.uri, recap!, isKnown ? shared : []);
  await fileRecap(services.library, entry.uri, recap!, []);
  await settle();
  const written = JSON.stringify(disk.textsUnder("/club/sessions"));
  expect(written.match(/It floats/g)).toHaveLength(1);
  expect(written.includes(shared[0]!.id)).toBe(isKnown);
  expect(written).not.toMatch(/Why a boat|\bada\b/);
});

it.each([
  ["exportPage", "page.md", "Spring"],
  ["exportSession", "session.html", "HTML"],
  ["exportSession", "session.md", "Markdown"],
  ["exportCalendar", "calendar.ics", "Spring"],
])(
  "%s writes neither a minuted question nor its author to %s, nor a private one's minutes",
  async (command, name, format) => {
    const { services, disk, screen, settle } = await start(({ kind, choices }) =>
      kind === "save" ? `/reader/out/${name}` : choices.find((each) => each === format || each.startsWith("Without")),
    );
    disk.put(sessionFile, clubFiles[sessionFile].replace("2099", "2001"));
    disk.put(seasonFile, clubFiles[seasonFile].replace("title: Spring", "$&\naudience: internal"));
    await services.library.refresh();
    const { call, change: changeNote } = await openBoats(services);
    const [question] = sharedQuestions((await call("ready", {})).notes, []);
    const change = { question: question!, text: "- It floats.", answered: true, base: { text: "", answered: false } };
    const { minutes } = await call("syncMinutes", { changes: [change] });
    expect(minutes?.[question!.id]?.text).toBe("- It floats.");
    await settle();
    await services.run(`idsrg.${command}`, undefined);
    expect(screen.errors).toEqual([]);
    const exported = disk.textsUnder("/reader/out")[name];
    expect(exported).toContain(command === "exportCalendar" ? "Boats" : "It floats.");
    expect(exported + JSON.stringify(disk.textsUnder("/club/sessions"))).not.toMatch(/Why a boat|\bada\b/);
    const base = { kind: "question", body: "Why a boat?" } as const;
    await changeNote({ kind: "edit", id: "n-1", fields: { body: "Why a boat? #private" }, base });
    await settle();
    disk.put(`/reader/out/${name}`, "");
    await services.run(`idsrg.${command}`, undefined);
    expect(disk.textsUnder("/reader/out")[name]).not.toContain("It floats.");
    expect(screen.errors.join().includes("no longer shares")).toBe(command !== "exportCalendar");
  },
);
