// The process in which the terminal program and the MCP server run a user's simulation.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { trialCommand } from "#programs/site/check/lab-trial";

const program = join(import.meta.dirname, "../../../dist/cli.js");
const root = mkdtempSync(join(tmpdir(), "isolation-"));
mkdirSync(join(root, "labs"));
afterAll(() => rmSync(root, { recursive: true }));

/** Writes a counter. The compiler allows the name `process` only in a file that declares it somewhere. */
function counter(name: string, { top = "", title = '"Count"', limit = "2", invariant = "", more = "" }): string {
  const path = join(root, "labs", `${name}.lab.ts`);
  writeFileSync(
    path,
    `import { protocol } from "./lab-kit"; const same = (process) => process; ${top}
export default protocol({
  title: ${title}, nodes: ["A", "B"], init: () => ({ n: 0 }), requests: ({ n }) => (n < ${limit} ? [{ type: "count" }] : []),
  onRequest: ({ n }) => ({ n: n + 1 }), onMessage: {}, invariants: { counts: { title: "Counts", holds: ([a]) => a.n >= 0, ${invariant} } },
  settings: { most: ["Most", 1, 2, 2] }, ${more}
});`,
  );
  return path;
}

const call = (...args: readonly string[]) =>
  spawnSync(process.execPath, [program, ...args], { encoding: "utf8", env: { ...process.env, GREETING: "hello" } });

const probe = counter("probe", {
  title: 'typeof process === "undefined" ? "Sandboxed" : `Direct, ${process.env.GREETING}`',
});

it("runs a file that is named in the terminal directly, but without the caller's environment", () => {
  expect(call("list", probe).stdout).toContain("Direct, undefined");
});

it.each([
  ["no folder", "", "Sandboxed"],
  ["a folder with a similar name", join(root, "lab"), "Sandboxed"],
  ["its workspace", root, "Direct, undefined"],
])("the MCP server, trusting %s, describes a file in labs as %j: %s", async (_, trusted, title) => {
  mkdirSync(join(root, "lab"), { recursive: true });
  const client = new Client({ name: "test", version: "1" });
  const env = { GREETING: "hello", IDSRG_TRUSTED_FOLDERS: trusted, IDSRG_SHARED_PAPERS: join(root, "papers") };
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [program, "mcp"], env }));
  onTestFinished(() => client.close());
  const { content } = await client.callTool({ name: "describe_simulation", arguments: { simulation: probe } });
  expect(JSON.stringify(content)).toContain(title);
});

describe.skipIf(process.platform === "win32")("an endless search", () => {
  const endless = counter("endless", { top: "console.log(process.pid);", limit: "Infinity" });

  async function start() {
    const command = spawn(process.execPath, [program, "check", endless, "--set", "most=1", "--states", "999999999"]);
    const searchId = Number(String(await once(command.stdout, "data")).trim());
    // Standard error closes only when both processes have ended.
    return { command, searchId, printed: text(command.stderr) };
  }

  it("ends with its command", async () => {
    const { command, printed } = await start();
    command.kill("SIGTERM");
    expect(await printed).toBe("");
  });

  it("is reported if the system kills it", async () => {
    const { command, searchId, printed } = await start();
    process.kill(searchId, "SIGKILL");
    expect([(await once(command, "close"))[0], await printed]).toEqual([
      2,
      expect.stringContaining("killed by SIGKILL"),
    ]);
  });
});

it("refuses to check a simulation whose picture throws, and names the picture and its line", () => {
  const path = counter("picture", { more: "picture: (states) => states.A.n.log[0]," });
  expect(call("check", path)).toMatchObject({
    status: 2,
    stdout: "",
    stderr: expect.stringMatching(/ts:5: picture: /),
  });
});

it("tells the publisher why a simulation cannot be checked, and still draws its poster", () => {
  const { stdout } = call(trialCommand, counter("idle", { limit: "0" }));
  expect(JSON.parse(stdout)).toMatchObject({
    poster: { light: expect.stringContaining("<svg") },
    fault: expect.stringMatching(/^It cannot be checked\. No node's state changes/),
  });
});

const goal = `reachable: { two: { title: "Two", holds: ([a], run) => a.n === 2 && run.settings.most === 2 } },`;

it("gives no verdict on a goal that a lower bound may exclude, and says that the invariants hold", () => {
  const { status, stdout } = call("check", counter("goal", { more: `${goal} bounds: ["most"],` }), "--set", "most=1");
  expect([status, stdout]).toEqual([0, expect.stringMatching(/Not checked: +Two\nevery invariant holds[^\n]*\n$/)]);
});

it("fails a goal that is unreachable under other settings, in a search that is no narrower", () => {
  const { status, stdout } = call("check", counter("goal", { more: goal }), "--set", "most=1");
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^(?![^]*Not checked)[^]*too careful: .*“Two”\n$/)]);
});

it("passes a simulation that is about its liveness goal, without saying that an invariant holds", () => {
  const more = `eventually: { two: { title: "Two", holds: ([a]) => a.n === 2 } },`;
  const { status, stdout } = call("check", counter("live", { more, invariant: "exercised: () => false" }));
  expect([status, stdout]).toEqual([0, expect.stringContaining("no invariant was checked")]);
});
