// package.json is consistent: everything that it references exists, and everything that exists is contributed.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { builtInLabs } from "#programs/host/library/simulations/known-labs";

const root = join(import.meta.dirname, "../../../..");
const read = (name: string): string => readFileSync(join(root, name), "utf8");

interface Command {
  readonly command: string;
  readonly title: string;
  readonly category: string;
}
interface MenuItem {
  readonly command?: string;
  readonly when?: string;
  readonly group?: string;
}
interface Manifest {
  readonly icon: string;
  readonly activationEvents: readonly string[];
  readonly contributes: {
    readonly commands: readonly Command[];
    readonly menus: Readonly<Record<string, readonly MenuItem[]>>;
    readonly keybindings?: readonly { readonly key: string; readonly when?: string }[];
  };
}

const source = read("package.json");
const manifest = JSON.parse(source) as Manifest;
const { commands, menus, keybindings = [] } = manifest.contributes;
const words = JSON.parse(read("package.nls.json")) as Readonly<Record<string, string>>;
const offered = new Set(commands.map(({ command }) => command));
const conditionOf = (menu: string, name: string): string | undefined =>
  menus[menu]?.find(({ command }) => command === `idsrg.${name}`)?.when;

describe("the manifest", () => {
  it("uses exactly the strings in package.nls.json, and localises every command", () => {
    const used = new Set([...source.matchAll(/"%([\w.-]+)%"/g)].map((match) => match[1] ?? ""));
    expect([...used].toSorted()).toEqual(Object.keys(words).toSorted());
    // The type `CommandName` is derived from these keys.
    for (const { command, title, category } of commands)
      expect([title, category]).toEqual([
        `%${command.replace(/^idsrg\./, "command.")}%`,
        expect.stringMatching(/^%category\b/),
      ]);
  });

  it("gives a paper the same context menu in every tab", () => {
    for (const name of ["newHighlight", "newNote", "newQuestion", "newTodo"])
      expect(conditionOf("webview/context", name)).toContain("(reader|paper)");
  });

  it("offers earlier versions to a reader whose notes are all gone", () => {
    expect(conditionOf("commandPalette", "compareVersions")).toBeUndefined();
  });

  it("gives every command a unique title", () => {
    const titles = commands.map(({ title }) => words[title.replaceAll("%", "")] ?? title);
    expect(titles.filter((title, at) => titles.indexOf(title) !== at)).toEqual([]);
  });

  it("references only declared commands in menus and links", () => {
    const links = Object.values(words).flatMap((text) =>
      [...text.matchAll(/\(command:([\w.]+)\)/g)].map((match) => match[1] ?? ""),
    );
    const named = [
      ...Object.values(menus)
        .flat()
        .flatMap(({ command }) => command ?? []),
      ...links,
    ];
    expect(named.filter((command) => !offered.has(command))).toEqual([]);
  });

  it("has commands only for simulations that exist", () => {
    const own = commands
      .map(({ command }) => /^idsrg\.runSimulation\.(.+)$/.exec(command)?.[1])
      .filter((id) => id !== undefined);
    expect(builtInLabs.map(({ id }) => id)).toEqual(expect.arrayContaining(own));
  });

  it("always offers to open a PDF, and offers a group's commands whenever the folder has a season", () => {
    expect(conditionOf("commandPalette", "readPdf")).toBeUndefined();
    for (const name of ["discuss", "publishSeason"])
      expect(conditionOf("commandPalette", name)).toMatch(/^idsrg\.hasSeason/);
  });

  it("offers an assistant's commands in any PDF's tab, whether or not a session lists the paper", () => {
    for (const name of ["annotatePaper", "draftGuide", "copyMcpConfiguration"])
      expect(conditionOf("commandPalette", name)).toContain("|| activeWebviewPanelId == 'idsrg.paper'");
  });

  it("adds nothing to other extensions' trees or to unrelated files", () => {
    for (const { when } of menus["view/item/context"]!) expect(when).toMatch(/^view (== |=~ \/\^)idsrg/);
    const schedule = new RegExp(/\/(.*)\/i$/.exec(conditionOf("explorer/context", "importPage")!)![1]!, "i");
    const names = ["kube-scheduler.yaml", "reschedule.md", "Schedule.md", "2027_schedule_v2.csv", "papers.bib"];
    expect(names.filter((name) => schedule.test(name))).toEqual(names.slice(2));
    expect(conditionOf("explorer/context", "checkHistory")).not.toContain("log");
  });

  it("shows one icon in a session's title bar, and the rest in its overflow menu", () => {
    const icons = menus["editor/title"]!.filter(
      ({ when, group }) => when?.includes("'idsrg.reader'") && group?.startsWith("navigation"),
    );
    expect(icons.map(({ command }) => command)).toEqual(["idsrg.newNote"]);
  });

  it("leaves Save All its key on Windows", () => {
    expect(keybindings.map(({ key }) => key)).not.toContain("ctrl+k s");
  });

  it("binds no key outside its own panels", () => {
    // `activeWebviewPanelId` stays set while the terminal or a side bar has the focus.
    const guarded = /^(\([^()]+\)|[^|]+) && !terminalFocus && !panelFocus && !sideBarFocus && !auxiliaryBarFocus$/;
    for (const { when } of keybindings) {
      expect(when).toMatch(/activeWebviewPanelId == 'idsrg\./);
      expect(when).toMatch(guarded);
    }
  });

  it("has a 256-pixel icon", () => {
    // Check the PNG signature, then the width and height in its header.
    const png = readFileSync(join(root, manifest.icon));
    expect(png.subarray(1, 4).toString()).toBe("PNG");
    expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([256, 256]);
  });
});
