// The file of a reader's own commentary, its way to the group, and the obstacles on the route through an MCP server.
import { expect, it, vi } from "vitest";
import { addSimulation } from "#programs/host/commands/authoring/add-to-session";
import { labCommands } from "#programs/host/commands/lab-commands";
import { allSessions } from "#programs/host/library/catalogue";
import { whereToOpen } from "#programs/host/library/where-to-open";
import { guardWrites } from "#programs/host/platform/group-gate";
import { world } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { boats, clubFiles, openBoats, openClub, sessionFile } from "../fixtures/club";
import type { User } from "../fixtures/scripted-user";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const reading = "boats";
const remark = (words: string) => ({ heading: "§1", markdown: `> [Why ${words}?](lab:none)\n\n> The ${words}\n\nSo.` });
const addition = { reading, model: "Oracle", remarks: [remark("tide"), remark("pier")], isFinished: false };
const agreeing: User = ({ choices }) => choices.find((choice) => ["Share", "Delete"].includes(choice));

async function withCommentary(options: Parameters<typeof openClub>[0] = {}) {
  const club = await openClub(options);
  const { call } = await openBoats(club.services);
  await call("addToCommentary", addition);
  const titles = async () =>
    (await call("commentary", { reading })).commentary?.remarks.remarks.map(({ scene }) => scene.headline);
  return { ...club, call, titles };
}

it("a commentary is personal, needs no trust, and follows its paper to a renamed file and no other paper", async () => {
  const { services, disk, filesWith } = await withCommentary({ isTrusted: false });
  const path = `${home}/commentaries/scheduling-boats-in-a-small-harbour.md`;
  expect([filesWith("Why tide"), filesWith("Why tide", home)]).toEqual([[], [path.slice(home.length + 1)]]);
  disk.put(`${home}/commentaries/mine.md`, Object.values(disk.textsUnder(`${home}/commentaries`)).join(""));
  disk.put(path, "Something else.");
  const found = async (title: string) => {
    disk.put(sessionFile, clubFiles[sessionFile].replace(boats, JSON.stringify(title)));
    await services.library.refresh();
    const entry = (await services.library.session("spring/s1"))!;
    services.sessions.currentPanel?.panel.dispose();
    return (await (await openBoats(services)).call("commentary", { reading: entry.session.readings[0]!.id }))
      .commentary;
  };
  expect(await found(`${boats}: A Survey`)).toMatchObject({ model: "Oracle", isFinished: false });
  expect(await found("Scheduling Trains in a Small Station")).toBeUndefined();
});

it("a deleted remark can be put back, even after more have arrived", async () => {
  const { call, titles } = await withCommentary();
  await call("deleteRemark", { reading, remark: "the-tide" });
  expect(await titles()).toEqual(["Why pier?"]);
  await call("addToCommentary", { ...addition, remarks: [remark("buoy")] });
  await call("restoreRemark", { reading });
  expect(await titles()).toEqual(["Why tide?", "Why pier?", "Why buoy?"]);
});

it("nothing is shared or deleted unless the reader confirms", async () => {
  const { call, titles, filesWith } = await withCommentary();
  await call("shareCommentary", { reading });
  await call("deleteCommentary", { reading });
  expect([filesWith("Why tide"), (await titles())?.length]).toEqual([[], 2]);
});

it("a shared commentary is the session's, is corrected in the group's file, and is never written over", async () => {
  const { call, filesWith } = await withCommentary({ user: agreeing });
  await call("shareCommentary", { reading });
  expect(filesWith("Why tide")).toEqual([expect.stringMatching(/^sessions\/(.+)\/remarks\/\1\.md$/)]);
  expect((await call("remarks", { reading })).remarks.map(({ isDrafted }) => isDrafted)).toEqual([true, true]);
  await call("deleteRemark", { reading, remark: "the-tide" });
  await expect(call("shareCommentary", { reading })).rejects.toThrow("already has remarks");
  expect([filesWith("Why tide"), filesWith("Why pier").length]).toEqual([[], 1]);
});

const code = `import { protocol } from "./lab-kit";
export default protocol({
  title: "Tides",
  paper: "Another title",
  rules: { wait: { title: "Boats wait", statement: "A boat waits.", inPaper: { phrase: "must wait" } } },
});
`;
const run = {
  heading: "§1",
  markdown: "> [Who waits?](lab:sim/start)\n\n> The [pier](rule:sim/wait)\n\nA boat.",
  follows: "the-pier",
};
const simulation = { reading, code, about: "Checked for two boats.", remarks: [run] };

it("a simulation needs no trust, gives its paper switches, and is deleted with its commentary", async () => {
  const { call, services, filesWith } = await withCommentary({ isTrusted: false, user: agreeing });
  const { lab } = await call("addSimulation", simulation);
  await call("addSimulation", simulation);
  const { remarks } = (await call("commentary", { reading })).commentary!.remarks;
  expect(remarks.map(({ scene, simulation: report }) => [scene.headline, report?.lab])).toEqual([
    ["Why tide?", undefined],
    ["Why pier?", undefined],
    ["Who waits?", lab],
  ]);
  expect([filesWith("Tides"), filesWith("only in the sandbox", home)]).toEqual([[], [`commentaries/${lab}.lab.ts`]]);
  expect((await call("codeOf", { lab })).isTrusted).toBe(false);
  expect((await call("paperInfo", { reading })).paper?.stated?.rules).toMatchObject([{ lab, id: "wait" }]);
  await call("deleteCommentary", { reading });
  expect([filesWith("", `${home}/commentaries`), services.library.known.find(lab)]).toEqual([[], undefined]);
});

it("a simulation whose remarks cannot be saved leaves nothing behind", async () => {
  const { call, disk } = await withCommentary();
  const before = disk.textsUnder(`${home}/commentaries`);
  const guard = guardWrites(async ({ path }) => {
    if (path.endsWith(".md")) throw new Error("The disk is full.");
  });
  await expect(call("addSimulation", simulation)).rejects.toThrow("The disk is full.");
  guard.dispose();
  expect(disk.textsUnder(`${home}/commentaries`)).toEqual(before);
});

it("a simulation is shared with its commentary, and ▷ opens its paper at its first remark", async () => {
  const { call, services, filesWith } = await withCommentary({ user: agreeing });
  const { lab } = await call("addSimulation", simulation);
  await call("shareCommentary", { reading });
  expect(filesWith("Tides")).toEqual([`sessions/scheduling-boats-in-a-small-harbour/${lab}.lab.ts`]);
  expect((await call("remarks", { reading })).remarks[2]?.simulation?.summary).toBe("Checked for two boats.");
  expect((await call("paperInfo", { reading })).paper?.stated?.rules).toMatchObject([{ lab, id: "wait" }]);
  const workbench = await services.sessions.workbench();
  const entry = allSessions(workbench.catalogue).find(({ labs }) => labs[0]?.id === lab)!;
  expect([entry.problems, entry.remarksFiles]).toEqual([[], []]);
  const place = whereToOpen({ kind: "simulation", lab: entry.labs[0]!, source: { kind: "row", entry } }, workbench);
  expect(place).toMatchObject({ kind: "beside", passage: { anchor: expect.stringMatching(/--the-pier-2$/) } });
});

it.each(["withheld", "deleted"])("a simulation whose only remark is %s is not shared", async (fate) => {
  const { call, filesWith } = await withCommentary({ user: agreeing });
  const markdown = run.markdown + (fate === "withheld" ? " #private" : "");
  const { lab } = await call("addSimulation", { ...simulation, remarks: [{ ...run, markdown }] });
  if (fate === "deleted") await call("deleteRemark", { reading, remark: "the-pier-2" });
  await call("shareCommentary", { reading });
  expect(["Why tide", "Tides", "two boats", lab].map((words) => filesWith(words).length)).toEqual([1, 0, 0, 0]);
});

it("a remark says that its simulation was checked only while the code is as it was", async () => {
  const { call, services, disk } = await withCommentary();
  const { lab } = await call("addSimulation", simulation);
  const drafted = disk.textsUnder(`${home}/commentaries`)[`${lab}.lab.ts`]!;
  const summaryOf = async (text: string) => {
    disk.put(`${home}/commentaries/${lab}.lab.ts`, text);
    await services.library.refresh();
    return (await call("commentary", { reading })).commentary?.remarks.remarks[2]?.simulation?.summary;
  };
  expect(await summaryOf(drafted.replaceAll("\n", "\r\n"))).toBe(simulation.about);
  expect(await summaryOf(`${drafted}const = "`)).toContain("has been edited");
  expect(await summaryOf(drafted.replace("Tides", "Waves"))).toContain("has been edited");
  expect(await summaryOf(drafted)).toBe(simulation.about);
});

it("a personal simulation is in the palette, but is neither offered nor attached to a group's session", async () => {
  const offered: boolean[] = [];
  const user: User = ({ choices }) => void offered.push(choices.some((choice) => choice.includes("Tides")));
  const { call, services } = await withCommentary({ user });
  await call("addSimulation", { ...simulation, code: code.replace("  paper:", '  session: "s1",\n  paper:') });
  await labCommands(services).runSimulation(undefined);
  await addSimulation(services, { session: "spring/s1" });
  expect([offered, (await services.library.session("spring/s1"))?.labs]).toEqual([[true, false], []]);
});

it("nothing is shared if a simulation's code has a private line", async () => {
  const { call, filesWith } = await withCommentary({ user: agreeing });
  await call("addSimulation", { ...simulation, code: `${code}// Ann's idea #private` });
  await expect(call("shareCommentary", { reading })).rejects.toThrow(/Nothing was shared. Line 7 of/);
  expect([filesWith("Tides"), filesWith("Why tide")]).toEqual([[], []]);
});

it("a commentary on a paper with a short title is shared only once", async () => {
  const files = { [sessionFile]: clubFiles[sessionFile].replace(boats, "Ferry") };
  const { call } = await withCommentary({ files, user: agreeing });
  await call("shareCommentary", { reading });
  await expect(call("shareCommentary", { reading })).rejects.toThrow("already has remarks");
});

it("a guide folder that arrives while the reader is confirming is not written over", async () => {
  const guide = "/club/sessions/scheduling-boats-in-a-small-harbour/guide.md";
  const { call, filesWith } = await withCommentary({
    user: (prompt) => (world.disk.put(guide, "Theirs"), agreeing(prompt)),
  });
  await expect(call("shareCommentary", { reading })).rejects.toThrow("nothing was shared");
  expect([filesWith("Theirs").length, filesWith("Why tide")]).toEqual([1, []]);
});

it("a private paper's commentary is not shared", async () => {
  const files = { [sessionFile]: clubFiles[sessionFile].replace("authors: []", "authors: [], tags: [private]") };
  const { call, filesWith } = await withCommentary({ files, user: agreeing });
  await expect(call("shareCommentary", { reading })).rejects.toThrow("private");
  expect(filesWith("Why tide")).toEqual([]);
});

it.each([
  [{ "chat.mcp.access": "none" }, "chat.mcp.access"],
  [{ "chat.agent.enabled": false }, "chat.agent.enabled"],
  [{ "chat.disableAIFeatures": true }, "chat.disableAIFeatures"],
  [{}, "cannot register an MCP server"],
  [{}, "no language model"],
])("with %j, the route through MCP names “%s” before it asks for consent", async (settings, missing) => {
  const prompts: string[] = [];
  const { services, filesWith } = await openClub({
    settings,
    user: (prompt) => void prompts.push(JSON.stringify(prompt)),
  });
  await services.run("idsrg.annotatePaper", { session: "spring/s1", reading });
  expect([prompts, filesWith("", "/reader/.idsrg")]).toEqual([[expect.stringContaining(missing)], []]);
});
