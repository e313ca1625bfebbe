// Which simulations the host sends to the sandbox, and what it remembers of one that hung.
import { beforeAll, expect, it, vi } from "vitest";
import { withDraftMark } from "#simulator/lab-kit/draft-mark";
import { Uri, window, workspace } from "#test/support/stand-in/vscode";
import { home } from "#test/support/stand-in/window";
import { openBoats, openClub } from "../fixtures/club";

vi.mock("vscode", () => import("#test/support/stand-in/vscode"));
beforeAll(() => import("#simulator/lab-kit/compiler/compiling").then(() => {}));

const source = "export default {};\n";
const draftFile = `${home}/commentaries/drafted.lab.ts`;
const files = {
  "/club/labs/own.lab.ts": source,
  "/club/labs/copied.lab.ts": withDraftMark(source),
  "/club/labs/importing.lab.ts": 'import "./theirs/part";',
  "/club/labs/theirs/part.ts": source,
  "/club/labs/theirs/guide.md": "",
  "/club/sessions/ferry/guide.md": "",
  "/club/sessions/ferry/guided.lab.ts": source,
  [draftFile]: source,
};

it.each([true, false])(
  "lets only the user's own code run directly, in a workspace that is trusted: %s",
  async (isTrusted) => {
    const { call } = await openBoats((await openClub({ files, isTrusted })).services);
    const outcomeOf = (lab: string): Promise<string> =>
      call("codeOf", { lab }).then(
        (code) => (code.isTrusted ? "direct" : "sandboxed"),
        () => "refused",
      );
    expect(await Promise.all(["own", "copied", "importing", "guided", "drafted"].map(outcomeOf))).toEqual([
      isTrusted ? "direct" : "refused",
      ...Array<string>(4).fill("sandboxed"),
    ]);
  },
);

it("opens a guide's simulation in its own tab without trust", async () => {
  const { services, screen } = await openClub({ files, isTrusted: false });
  await services.library.catalogue();
  await services.labs.open({ lab: "guided" });
  expect(screen.tabs.at(-1)?.webview.html).toContain("lab.js");
});

it("compiles a draft for the sandbox, or locates its mistake", async () => {
  const { call } = await openBoats((await openClub()).services);
  expect(await call("compileDraft", { lab: "new", text: source })).toEqual({
    code: { lab: "new", version: 0, code: expect.stringContaining("exports") },
  });
  expect(await call("compileDraft", { lab: "new", text: "\nconst a = [;" })).toEqual({
    problem: { reason: "Unexpected token.", place: { path: "new.lab.ts", line: 2 } },
  });
});

it("starts no real programs for a page that has compiled a draft", async () => {
  const { call } = await openBoats((await openClub()).services);
  await call("compileDraft", { lab: "new", text: source });
  expect(await call("whyNothingReal", {})).toEqual({ why: expect.stringContaining("starts no programs") });
});

it("does not read a file that a guide folder imports through a link", async () => {
  const linking = { "/club/sessions/ferry/guided.lab.ts": 'import "./keys.json";', "/reader/keys.json": "1" };
  const { services, machine } = await openClub({ files: { ...files, ...linking } });
  machine.disk.symlink("/club/sessions/ferry/keys.json", "/reader/keys.json");
  const { call } = await openBoats(services);
  await expect(call("codeOf", { lab: "guided" })).rejects.toThrow("is a link");
});

it("sandboxes a labs folder that is a link to another folder", async () => {
  const { services, disk } = await openClub({ files: { "/reader/Downloads/theirs.lab.ts": source } });
  disk.symlink("/club/labs", "/reader/Downloads");
  await services.userLabs.read();
  expect((await services.userLabs.codeOf("theirs")).isTrusted).toBe(false);
});

it("makes no link of a simulation's words in a notification", async () => {
  const text = `export default protocol({ scenarios: { "[Retry](command:a)": {} } });`;
  const { services } = await openClub({ files: { ...files, [draftFile]: text } });
  await services.library.catalogue();
  const show = vi.spyOn(window, "showInformationMessage");
  await services.labs.open({ lab: "drafted", scenario: "missing" });
  expect(show.mock.calls[0]?.[0]).toContain("[Retry] (command:a)");
});

it.each([
  [undefined, false],
  ["Run It Again", true],
])("runs a simulation that hung again only when asked: %s", async (answer, runsAgain) => {
  const { services, settle } = await openClub({ files, user: () => answer });
  const { call } = await openBoats(services);
  const { version } = await call("codeOf", { lab: "drafted" });
  await call("ran", { lab: "drafted", version, problem: { reason: "It did not finish.", hasHung: true } });
  await expect(call("codeOf", { lab: "drafted" })).rejects.toThrow("had to be stopped when it last ran");
  await settle();
  expect((await Promise.allSettled([call("codeOf", { lab: "drafted" })]))[0]?.status).toBe(
    runsAgain ? "fulfilled" : "rejected",
  );
});

it.each([
  ["a comment", "/club/labs/own.lab.ts", "own", `// #private\n${source}`],
  ["an imported file", "/club/labs/theirs/part.ts", "importing", `// #private\n${source}`],
  ["a version with a syntax error", "/club/labs/own.lab.ts", "own", "// #private\nexport default {"],
])("tells the page that a simulation is private once %s has the tag", async (_, path, lab, text) => {
  const { services, settle } = await openClub({ files });
  const { call } = await openBoats(services);
  expect((await call("codeOf", { lab })).isPrivate).toBe(false);
  await workspace.fs.writeFile(Uri.file(path), new TextEncoder().encode(text));
  await settle();
  expect((await call("codeOf", { lab })).isPrivate).toBe(true);
});
