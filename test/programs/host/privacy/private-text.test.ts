// The Markdown editor shades the lines that stop a file, and Make Selection Private takes text out of it.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { watchPrivateText } from "#programs/host/commands/private-text";
import { publicSession } from "#reading/publishing/privacy";
import { window, world } from "#test/support/stand-in/vscode";
import { home, uriOf } from "#test/support/stand-in/window";
import { openClub, sessionFile } from "../fixtures/club";

const { Position, Range } = vi.hoisted(() => ({
  Range: class {
    constructor(
      readonly start: unknown,
      readonly end: unknown,
    ) {}
  },
  Position: class {
    constructor(
      readonly line: number,
      readonly character: number,
    ) {}
  },
}));
vi.mock("vscode", async () => ({ ...(await import("#test/support/stand-in/vscode")), Position, Range }));

type Place = InstanceType<typeof Position>;

const rangeOf = (start: Place, end: Place) => ({
  start,
  end,
  isEmpty: String(Object.values(start)) === String(Object.values(end)),
});

/** Shows a file with unsaved text, in which each selection stands between « and ». */
function showEditor(path: string, marked: string) {
  let text = marked.replaceAll(/[«»]/g, "");
  const placeAfter = (before: string): Place => {
    const lines = before.replaceAll(/[«»]/g, "").split("\n");
    return new Position(lines.length - 1, lines.at(-1)!.length);
  };
  const offsetAt = ({ line, character }: Place): number => text.split(/(?<=\n)/, line).join("").length + character;
  const document = {
    uri: uriOf(path),
    isDirty: true,
    getText: () => text,
    offsetAt,
    positionAt: (offset: number) => placeAfter(text.slice(0, offset)),
    save: async () => (world.disk.put(path, text), true),
    lineAt: (at: number | Place) => {
      const lineNumber = typeof at === "number" ? at : at.line;
      const line = text.split(/\r?\n/)[lineNumber]!;
      return {
        lineNumber,
        text: line,
        range: rangeOf(new Position(lineNumber, 0), new Position(lineNumber, line.length)),
      };
    },
  };
  const editor = {
    document,
    selection: { start: new Position(0, 0) },
    shaded: [] as readonly string[],
    selections: [...marked.matchAll(/«[^»]*»/g)].map(({ index, 0: { length } }) =>
      rangeOf(placeAfter(marked.slice(0, index)), placeAfter(marked.slice(0, index + length))),
    ),
    setDecorations: (_type: unknown, all: readonly { range: ReturnType<typeof rangeOf> }[]) => {
      editor.shaded = all.map(({ range }) => text.slice(offsetAt(range.start), offsetAt(range.end)));
    },
    edit: async (build: (builder: object) => void) => {
      const edits: [start: number, end: number, added: string][] = [];
      build({
        insert: (place: Place, added: string) => edits.push([offsetAt(place), offsetAt(place), added]),
        delete: ({ start, end }: Record<"start" | "end", Place>) => edits.push([offsetAt(start), offsetAt(end), ""]),
      });
      for (const [start, end, added] of edits.toReversed()) text = text.slice(0, start) + added + text.slice(end);
      return true;
    },
  };
  Object.assign(window, { activeTextEditor: editor, visibleTextEditors: [editor] });
  onTestFinished(() => void Object.assign(window, { activeTextEditor: undefined, visibleTextEditors: [] }));
  return editor;
}

const head = "---\nid: s1\nnumber: 1\ntitle: Boats\nmeeting: 2099-03-04\n---\n\n";
const movedFile = "/club/sessions/spring/members-only/1-boats.md";

async function openEditing() {
  const club = await openClub();
  const read = (path: string): string | undefined => club.disk.allTextsUnder("")[path.slice(1)];
  const makePrivate = async (path: string, marked: string): Promise<void> => {
    showEditor(path, marked);
    await club.services.run("idsrg.makePrivate", undefined);
    await club.settle();
  };
  const session = async () => (await club.services.library.session("spring/s1"))!.session;
  return { ...club, read, makePrivate, session };
}

it.each([
  [sessionFile, "id: s1", ["Mine. #private", "Also %%aside%% open."], true],
  [sessionFile, "private: true", [], true],
  [`${home}/pdfs/a.md`, "idsrg: pdfs/a", [], true],
  ["/club/README.md", "title: Nothing publishes this", [], false],
])("in %s with “%s”, shades only the lines that stop it", async (path, field, shaded, canBePrivate) => {
  const { services, settle } = await openClub();
  const editor = showEditor(path, `---\n${field}\n---\n\nOpen.\n\nMine. #private\n\nAlso %%aside%% open.`);
  const watching = watchPrivateText(services);
  await settle();
  watching.dispose();
  expect([editor.shaded, world.context["idsrg.canBePrivate"]]).toEqual([shaded, canBePrivate]);
});

describe("in a session, Make Selection Private", () => {
  const cases = [
    ["part of a line", "Open «SECRET» words.\n", "Open words.\n"],
    ["the start of a line", "«SECRET.» Open.\n", "Open.\n"],
    ["a nested item's first words", "- One\n  - «SECRET.» Open.\n", "- One\n  - Open.\n"],
    ["whole lines", "Open.\n\n«SECRET one.\nSECRET two.\n»\nAlso open.\n", "Open.\n\nAlso open.\n"],
    ["parts of two lines", "Open «SECRET\nSECRET» words.\n", "Open words.\n"],
    ["the cursor's line", "- One\n- SEC«»RET\n- Two\n", "- One\n- Two\n"],
    ["two cursors' line", "- One\n- S«»EC«»RET\n- Two\n", "- One\n- Two\n"],
    ["an item's text", "- One\n- «SECRET»\n- Two\n", "- One\n- Two\n"],
    ["several selections", "A «SECRET» b «SECRET» c.\n\n«SECRET.»\n\nOpen.\n", "A b c.\n\nOpen.\n"],
    ["two paragraphs", "Open.\n\n«SECRET.»\n\n«SECRET too.»\n\nAlso open.\n", "Open.\n\nAlso open.\n"],
    ["the end of the file", "Open.\n«SECRET.»", "Open."],
  ] as const;

  it.each(cases.flatMap(([name, ...texts]) => ["\n", "\r\n"].map((ending) => [name, ending, ...texts] as const)))(
    "moves exactly %s, with the line ending %j",
    async (_, ending, marked, rest) => {
      const { makePrivate, read, session, screen, filesWith } = await openEditing();
      await makePrivate(sessionFile, (head + marked).replaceAll("\n", ending));
      expect(screen.errors).toEqual([]);
      expect(read(sessionFile)).toBe((head + rest).replaceAll("\n", ending));
      expect(filesWith("SECRET")).toEqual(["sessions/spring/members-only/1-boats.md"]);
      expect(read("/club/sessions/spring/members-only/.gitignore")).toMatch(/^\*$/m);
      const own = await session();
      expect(own.body.trim()).toBe(marked.replaceAll(/[«»]/g, "").trim());
      expect([own.doubts, JSON.stringify(publicSession(own))]).toEqual([
        undefined,
        expect.not.stringContaining("SECRET"),
      ]);
    },
  );

  it("keeps what it has moved before, and each version of the ignored file in the personal folder", async () => {
    const { makePrivate, read, session, services, disk } = await openEditing();
    await makePrivate(sessionFile, `${head}One «FIRST» two SECOND three. \n\nTagged. #private\n`);
    const first = read(movedFile);
    disk.advanceClock(3_600_000);
    await makePrivate(sessionFile, read(sessionFile)!.replace("SECOND", "«$&»").replace("Tagged. #private", "«$&»"));
    expect((await session()).body).toContain("One FIRST two SECOND three. \n\nTagged. #private");
    const { versions } = services;
    const folder = versions.folderOf(uriOf(movedFile));
    expect(Object.keys(disk.allTextsUnder(`${home}/.idsrg/versions`))).not.toEqual([]);
    const texts = await Promise.all((await versions.list(folder)).map((each) => versions.read(folder, each)));
    expect(new Set(texts)).toEqual(new Set([first, read(movedFile)]));
  });

  it("leaves the text in its file if the ignored one cannot be written", async () => {
    const { makePrivate, read, screen, disk } = await openEditing();
    disk.readOnly.push(movedFile.replace("1-boats.md", ".1-boats.md"), movedFile);
    await makePrivate(sessionFile, `${head}Open «SECRET» words.\n`);
    expect([screen.errors.length, read(sessionFile)]).toEqual([1, `${head}Open SECRET words.\n`]);
  });
});

it.each([
  ["«First\nline.\n\nSecond.»", "First\nline. #private\n\nSecond. #private"],
  ["**Note** «on p. 1» ^n-a\n\nText.", "**Note** on p. 1 #private ^n-a\n\nText."],
  ["One.\n\nT«»wo.  \n\nThree.", "One.\n\nTwo. #private  \n\nThree."],
])("in a notes file, tags the selection in %j, and saves it", async (marked, tagged) => {
  const { makePrivate, read } = await openEditing();
  const [path, properties] = [`${home}/pdfs/a.md`, "---\nidsrg: pdfs/a\n---\n\n"];
  await makePrivate(path, properties + marked);
  expect(read(path)).toBe(properties + tagged);
});

it("refuses a file that is neither a session nor notes", async () => {
  const { makePrivate, screen, filesWith } = await openEditing();
  await makePrivate("/club/README.md", "«Mine.»");
  expect([screen.errors, filesWith("Mine")]).toEqual([[expect.stringContaining("Select some text")], []]);
});
