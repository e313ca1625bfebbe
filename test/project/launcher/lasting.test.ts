// What `npm start` keeps from one start to the next.
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Server } from "node:net";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { isBuildCurrent } from "../../../scripts/launcher/last-build";
import { LOOPBACK, probePort, startOnFreePort } from "../../../scripts/launcher/ports";
import { dataFolderOf, prepareGroupFolder } from "../../../scripts/launcher/reader-folders";
import { findRunningEditor, serveEditor } from "../../../scripts/launcher/serve-editor";
import { temporaryFolder } from "#test/editor/paths";

let root: string;
beforeEach(() => void (root = temporaryFolder()));
afterEach(() => rmSync(root, { recursive: true, force: true }));

function put(path: string, text = ""): string {
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

describe("the folder that the editor opens", () => {
  it("is in the home folder, and greets the reader until they delete the marker", () => {
    put("clone/out/workspace/.idsrg-welcome");
    const folder = prepareGroupFolder(root, join(root, "clone"));
    expect(folder).toBe(join(root, "IDSRG Group"));
    rmSync(join(folder, ".idsrg-welcome"));
    expect(existsSync(join(prepareGroupFolder(root, join(root, "clone")), ".idsrg-welcome"))).toBe(false);
  });

  it("stays the one of earlier releases if a season was saved there", () => {
    put("clone/out/workspace/sessions/spring/season.md");
    expect(prepareGroupFolder(root, join(root, "clone"))).toBe(join(root, "clone/out/workspace"));
  });
});

it("the data folder follows XDG_DATA_HOME only if that is an absolute path", () => {
  const folders = [undefined, "data", join(root, "data")].map((base) => dataFolderOf(root, { XDG_DATA_HOME: base }));
  const usual = join(root, ".local/share/idsrg-reader");
  expect(folders).toEqual([usual, usual, join(root, "data/idsrg-reader")]);
});

it("a port that is in use gives way to a later one, until it is free again", async () => {
  const other = createServer().listen(0, LOOPBACK);
  await once(other, "listening");
  const { port } = other.address() as AddressInfo;
  expect((await startOnFreePort(port, async () => {}))[1]).toBeGreaterThan(port);
  await once(other.close(), "close");
  expect((await startOnFreePort(port, async () => {}))[1]).toBe(port);
});

it("two servers that both find a port free start on different ones", async () => {
  const usual = (await probePort(0))!;
  const bothHaveProbed = Promise.withResolvers<void>();
  const tried: number[] = [];
  const start = async (port: number) => {
    if (tried.push(port) === 1) second = startOnFreePort(usual, start);
    else bothHaveProbed.resolve();
    await bothHaveProbed.promise;
    const server = createServer().listen(port, LOOPBACK);
    await once(server, "listening");
    return server;
  };
  let second: ReturnType<typeof startOnFreePort<Server>> | undefined;
  const started = [await startOnFreePort(usual, start), await second!];
  for (const [server] of started) server.close();
  expect([tried.slice(0, 2), new Set(started.map(([, port]) => port)).size]).toEqual([[usual, usual], 2]);
});

it("the build is used again until a source changes or disappears, or an output is missing", () => {
  const source = put("src/a.ts");
  const output = put("out/a.js");
  const age = (path: string, seconds: number): void => utimesSync(path, seconds, seconds);
  const build = (): void => [source, dirname(source), output].forEach((path, order) => age(path, order + 1));
  build();
  put("test/a.test.ts");
  expect(isBuildCurrent(root, [output])).toBe(true);
  expect(isBuildCurrent(root, [output, join(root, "a.vsix")])).toBe(false);
  age(source, 10);
  expect(isBuildCurrent(root, [output])).toBe(false);
  build();
  rmSync(source);
  expect(isBuildCurrent(root, [output])).toBe(false);
});

/** Stands in for VS Code's server. It answers every request with its arguments and its home folder. */
const serverScript = `
const words = process.argv.slice(2);
const after = (flag) => words[words.indexOf(flag) + 1];
if (words.includes("--install-extension")) console.log("It was successfully installed.");
else require("node:http")
  .createServer((_, response) => response.end(JSON.stringify({ words, home: process.env.HOME })))
  .listen(after("--port"), after("--host"), () => console.log("Extension host agent listening on"));
`;

it.runIf(process.platform === "linux")("a served editor keeps its address, its data and the real home", async () => {
  put("editor-1/.installed", "code-server@1 layout 3");
  put("editor-1/node_modules/code-server/lib/vscode/out/server-main.js", serverScript);
  const dataFolder = join(root, "data");
  const serve = async () => {
    const release = { version: "1", codeServer: "1", node: "24" };
    const folders = { folder: root, dataFolder, cacheFolder: root };
    const server = await serveEditor({ kind: "server", release, vsix: "a.vsix", ...folders });
    onTestFinished(server.stop);
    return server;
  };

  const first = await serve();
  const { words, home } = (await (await fetch(first.url)).json()) as { words: string[]; home: string };
  const tokenFile = words[words.indexOf("--connection-token-file") + 1]!;
  const token = readFileSync(tokenFile, "utf8");
  expect(first.url).toBe(`http://${first.authority}/?tkn=${token}`);
  expect(token.length).toBeGreaterThan(30);
  expect(words.join(" "), "other accounts can list a process's arguments").not.toContain(token);
  expect([dataFolder, tokenFile].map((path) => statSync(path).mode & 0o077)).toEqual([0, 0]);
  expect(home).toBe(process.env["HOME"]);
  expect(await findRunningEditor(dataFolder)).toBe(first.url);

  const settings = put("data/data/User/settings.json", "// mine");
  await first.stop();
  expect(await findRunningEditor(dataFolder)).toBeUndefined();
  expect((await serve()).url).toBe(first.url);
  expect(readFileSync(settings, "utf8")).toBe("// mine");

  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  expect((await serve()).url).not.toBe(first.url);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("Port 4370 is in use"));
});
