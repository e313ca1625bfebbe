// What `npm start` tries on each kind of machine, and in which order.
import { describe, expect, it } from "vitest";
import { type Choice, choicesFor, startFirst } from "../../../scripts/launcher/choices";
import type { System } from "../../../scripts/launcher/desktop-editors";

function nameOf(choice: Choice): string {
  if (choice.kind === "server") return choice.release.version;
  return choice.kind;
}

const bare: System = { platform: "linux", env: {}, exists: () => false };
const withCode = (env: NodeJS.ProcessEnv): Partial<System> => ({
  env: { PATH: "/usr/bin", ...env },
  exists: (path) => path === "/usr/bin/code",
});
const newest = "1.151.0";

describe("the choices", () => {
  it.each<[string, Partial<System>, string[]]>([
    ["Linux alone", {}, [newest]],
    ["an editor and a display", withCode({ WAYLAND_DISPLAY: "wayland-0" }), ["desktop", newest]],
    ["an editor but no display", withCode({}), [newest]],
    ["an editor's remote terminal", withCode({ VSCODE_IPC_HOOK_CLI: "/run/code.sock" }), ["desktop", newest]],
    ["WSL and no display", withCode({ WSL_DISTRO_NAME: "Debian" }), ["desktop", newest]],
    ["macOS and an editor", { platform: "darwin", ...withCode({}) }, ["desktop"]],
    ["macOS alone", { platform: "darwin" }, []],
    ["Windows alone", { platform: "win32" }, []],
    ["READER_EDITOR=server", withCode({ DISPLAY: ":0", READER_EDITOR: "server" }), [newest]],
    ["READER_EDITOR=website", withCode({ DISPLAY: ":0", READER_EDITOR: "website" }), []],
    ["an older version requested", { env: { READER_EDITOR_VERSION: "1.103.2" } }, ["1.103.2"]],
  ])("with %s end in the website", (_, machine, before) => {
    expect(choicesFor({ ...bare, ...machine }).map(nameOf)).toEqual([...before, "website"]);
  });

  it.each([
    ["cursor", "/usr/bin/cursor"],
    ["/opt/fork/bin/fork", "/opt/fork/bin/fork"],
  ])("start with READER_EDITOR=%s, or say that it is missing", (READER_EDITOR, command) => {
    const machine = { ...bare, ...withCode({ READER_EDITOR }) };
    expect(choicesFor({ ...machine, exists: () => true })[0]).toEqual({ kind: "desktop", command });
    expect(() => choicesFor(machine)).toThrow(`“${READER_EDITOR}”, which was not found`);
  });

  it("name the versions on offer when an unknown one is requested", () => {
    expect(() => choicesFor({ ...bare, env: { READER_EDITOR_VERSION: "1.5" } })).toThrow("1.103.2 or stable");
  });
});

describe("starting", () => {
  async function attempt(works: readonly string[]): Promise<readonly string[]> {
    const said: string[] = [];
    const started = await startFirst(
      choicesFor({ ...bare, ...withCode({ DISPLAY: ":0" }) }),
      async ({ kind }) => (works.includes(kind) ? kind : Promise.reject(new Error(`no ${kind}`))),
      (_, error) => said.push(String(error)),
    );
    return [...said, started];
  }

  it("stops at the first choice that works, and reports each that failed", async () => {
    expect(await attempt(["desktop", "website"])).toEqual(["desktop"]);
    expect(await attempt(["website"])).toEqual(["Error: no desktop", "Error: no server", "website"]);
  });

  it("fails only if the website does", async () => {
    await expect(attempt([])).rejects.toThrow("no website");
  });
});
