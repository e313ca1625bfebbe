// The Markdown editor shades private text, and Make Selection Private marks it.
import { expect, it, onTestFinished, vi } from "vitest";
import { shadePrivateText } from "../../../src/host/commands/private-text";
import { window, world } from "../../stand-in/vscode";
import { home, uriOf } from "../../stand-in/window";
import { openClub, sessionFile } from "./club";

const { Position, Range } = vi.hoisted(() => {
  class EditorPosition {
    constructor(
      readonly line: number,
      readonly character: number,
    ) {}
  }
  class EditorRange {
    constructor(
      readonly start: EditorPosition,
      readonly end: EditorPosition,
    ) {}
  }
  return { Position: EditorPosition, Range: EditorRange };
});
vi.mock("vscode", async () => ({ ...(await import("../../stand-in/vscode")), Position, Range }));

type Place = InstanceType<typeof Position>;

/** Shows a file with Windows line endings, of which line 6 is selected. */
function showEditor(path: string, lines: readonly string[]) {
  let text = lines.join("\r\n");
  const offsetAt = ({ line, character }: Place): number => text.split(/(?<=\n)/, line).join("").length + character;
  const editor = {
    shaded: [] as readonly string[],
    document: { uri: uriOf(path), getText: () => text },
    selections: [new Range(new Position(6, 0), new Position(7, 0))],
    setDecorations: (_type: unknown, all: readonly { range: InstanceType<typeof Range> }[]) => {
      editor.shaded = all.map(({ range }) =>
        text.slice(offsetAt(range.start), offsetAt(range.end)).replaceAll(/\s+/g, " "),
      );
    },
    edit: async (build: (builder: object) => void) => {
      const insertions: [number, string][] = [];
      build({ insert: (place: Place, mark: string) => insertions.push([offsetAt(place), mark]) });
      for (const [offset, mark] of insertions.toReversed()) text = text.slice(0, offset) + mark + text.slice(offset);
      return true;
    },
  };
  Object.assign(window, { activeTextEditor: editor, visibleTextEditors: [editor] });
  onTestFinished(() => void Object.assign(window, { activeTextEditor: undefined, visibleTextEditors: [] }));
  return editor;
}

const marked = ["<!-- private --> Mine. <!-- /private -->", "%%aside%%"];

it.each([
  [sessionFile, "id: s1", marked],
  [`${home}/pdfs/a.md`, "idsrg: pdfs/a", marked],
  ["/club/README.md", "title: Nothing filters this", []],
])("in %s, shades only what is withheld", async (path, field, shaded) => {
  const { services, settle } = await openClub();
  const editor = showEditor(path, ["---", field, "---", "", "Open.", "", "Mine.", "", "Also %%aside%% open."]);
  await services.run("idsrg.makePrivate", undefined);
  const shading = shadePrivateText(services);
  await settle();
  shading.dispose();
  expect([editor.shaded, world.context["idsrg.canBePrivate"]]).toEqual([shaded, shaded.length > 0]);
});
