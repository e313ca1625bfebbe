// Which file takes a meeting's minutes, and what of them comes back to the shared screen.
import { expect, it, vi } from "vitest";
import { fileRecap } from "#programs/host/library/file-recap";
import { askedFromFloor, floorQuestions } from "#reading/meeting/floor-questions";
import { minutedQuestions, type MinutesChange, noMinutes } from "#reading/minutes/minutes";
import { clubFiles, openBoats, openClub, seasonFile, sessionFile } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));

const folder = "/club/sessions/spring";
const minutesFile = "members-only/minutes/1-boats.md";
const prose = clubFiles[sessionFile];
const section = (lines: string): string => `## Minutes\n\n<!-- point: meeting.idea -->\n### Idea\n\n${lines}\n`;
const typed: MinutesChange = {
  question: { id: "meeting.idea", text: "Idea" },
  text: "- New",
  answered: false,
  base: noMinutes,
};

async function start(settings: string, files: Readonly<Record<string, string>> = {}) {
  const season = clubFiles[seasonFile].replace("title: Spring", `$&\n${settings}`);
  const club = await openClub({ files: { ...files, [seasonFile]: season } });
  const { call } = await openBoats(club.services);
  const { library } = club.services;
  const { uri } = (await library.catalogue()).find(({ name }) => name === "spring")!.sessions[0]!;
  return {
    sync: async (...changes: MinutesChange[]) => (await call("syncMinutes", { changes })).minutes,
    paste: (...topics: Parameters<typeof fileRecap>[2]["topics"]) => fileRecap(library, uri, { topics }, []),
    texts: () => club.disk.textsUnder(folder),
    holding: (words: string) =>
      Object.entries(club.disk.textsUnder(folder)).flatMap(([name, text]) => (text.includes(words) ? name : [])),
  };
}

it.each([
  ["", minutesFile],
  ["audience: public", minutesFile],
  ["publish: [minutes]", "1-boats.md"],
  ["audience: internal", "1-boats.md"],
])("with %j, typed minutes and a pasted recap go to %s", async (settings, file) => {
  const { sync, paste, texts, holding } = await start(settings);
  expect((await sync(typed))?.["meeting.idea"]?.text).toBe("- New");
  await paste({ text: "General discussion", lines: ["Pasted"] });
  expect([holding("- New"), holding("- Pasted")]).toEqual([[file], [file]]);
  expect(texts()["members-only/.gitignore"]).toBe(file === minutesFile ? "*\n" : undefined);
});

it("goes on writing to the minutes' own file after the season has begun to publish them", async () => {
  const { sync, holding } = await start("audience: internal", { [`${folder}/${minutesFile}`]: section("- Old") });
  await sync(typed);
  expect(holding("- New")).toEqual([minutesFile]);
});

it("shows the minutes that are still in a public session's file, and moves them only with the first change", async () => {
  const { sync, texts, holding } = await start("", { [sessionFile]: `${prose}\n${section("- Old")}` });
  const before = texts();
  const base = (await sync())?.["meeting.idea"];
  expect([base?.text, texts()]).toEqual(["- Old", before]);
  expect((await sync({ ...typed, text: "- Old\n- New", base: base! }))?.["meeting.idea"]?.text).toBe("- Old\n- New");
  expect([holding("- Old"), texts()["1-boats.md"]?.trim()]).toEqual([[minutesFile], prose.trim()]);
});

it.each([
  ["", sessionFile, `${prose}\n<!-- BEGIN PRIVATE -->\n\n${section("- Zq")}`],
  ["", `${folder}/${minutesFile}`, section("- Zq\n- More #private")],
  ["audience: internal", sessionFile, `${prose}\n# Ours #private\n\n${section("- Zq")}`],
])(
  "with %j and a mark in %s, saves what is typed, and neither shows nor moves the rest",
  async (settings, path, text) => {
    const { sync, holding } = await start(settings, { [path]: text });
    expect(JSON.stringify([await sync(), await sync(typed)])).not.toContain("Zq");
    expect([holding("- Zq"), holding("- New").length]).toEqual([[path.slice(folder.length + 1)], 1]);
  },
);

it.each([
  ["", minutesFile, "Mei"],
  ["audience: internal", "1-boats.md", "Mei"],
  ["publish: [minutes]", "1-boats.md", undefined],
])("with %j, a question from the floor is only in the minutes, whether typed or pasted", async (settings, file, by) => {
  const { sync, paste, texts, holding } = await start(settings);
  await sync(askedFromFloor({ text: "Is Ann *leaving*?", by: "Mei" }));
  const topics = [
    { text: "Is Ann *leaving*?", by: "Mei", lines: ["No"] },
    { text: "And Ben?", by: "Mei", lines: [] },
  ];
  for (const _ of [1, 2]) await paste(...topics);
  expect([holding("leaving"), holding("Ben"), texts()[file]?.match(/- No/g)]).toEqual([[file], [file], ["- No"]]);
  expect(floorQuestions(minutedQuestions(texts()[file]!))).toMatchObject(topics.map(({ text }) => ({ text, by })));
});

it("refuses a whole recap that has a private line", async () => {
  const { paste, texts } = await start("");
  const before = texts();
  await expect(paste({ text: "General discussion", lines: ["Fine", "An %%aside%%"] })).rejects.toThrow("looks private");
  expect(texts()).toEqual(before);
});
