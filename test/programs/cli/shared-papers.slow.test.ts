// Shares a paper in the terminal, drafts a guide through a running MCP server, and withdraws the paper.
import { spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
  truncateSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { PDFDocument, PDFString } from "pdf-lib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ferryGuide, ferryPdf, ferryTitle } from "#test/support/papers/ferry";
import { makePdf } from "#test/support/papers/make-pdf";
import { relayPdf } from "#test/support/papers/relay";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";
import { moveLosingNothing } from "../site/publishable";

const root = join(import.meta.dirname, "../../..");
const cli = join(root, "dist/cli.js");
const cwd = realpathSync(mkdtempSync(join(tmpdir(), "shared-papers-")));
const env = { IDSRG_SHARED_PAPERS: join(cwd, "shared") };
const client = new Client({ name: "test", version: "1" });
const privateNote = "my private doubt about walruses";

function write(name: string, content: string | Uint8Array): string {
  mkdirSync(dirname(join(cwd, name)), { recursive: true });
  writeFileSync(join(cwd, name), content);
  return join(cwd, name);
}

const idsrg = (...args: string[]) =>
  spawnSync(process.execPath, [cli, ...args], { cwd, env: { ...process.env, ...env }, encoding: "utf8" });

async function ask(name: string, given: Record<string, unknown>): Promise<string> {
  const { content, isError } = await client.callTool({ name, arguments: given });
  return (isError ? "Refused: " : "") + (content[0]?.type === "text" ? content[0].text : "");
}

const withFile = ferryGuide.replace("    plan:", "    file: ../../ferry.pdf\n    plan:");
const file = write("sessions/mine/1-ferry.md", withFile.replace("(Figure 1)", "(Figure 2)").replace("#chosen", "#no"));
const question = { words: "how does Ferry seal a segment" };

beforeAll(async () => {
  const pdf = await PDFDocument.load(ferryPdf());
  const note = { Type: "Annot", Subtype: "FreeText", Rect: [60, 60, 300, 90], Contents: PDFString.of(privateNote) };
  pdf.getPage(0).node.addAnnot(pdf.context.register(pdf.context.obj(note)));
  write("ferry.pdf", await pdf.save());
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [cli, "mcp"], env, cwd }));
});
afterAll(async () => {
  await client.close();
  rmSync(cwd, { recursive: true });
});

async function expectUnreadable(): Promise<void> {
  for (const paper of ["ferry", "ferry.pdf", join(cwd, "ferry.pdf")]) {
    expect(await ask("read_paper", { paper, section: "1" })).toMatch(/^Refused: .* is not shared/);
    for (const tool of ["start_guide", "start_remarks", "list_ideas"])
      expect(await ask(tool, { paper })).toMatch(/^Refused: .* is not shared/);
  }
  expect(await ask("read_paper", {})).toMatch(/^No papers are shared/);
  expect(await ask("find", question)).not.toContain("paper ferry");
  expect(await ask("check_guide", { file })).toMatch(/^Refused: (?![^]*Figure 2)[^]*Not checked/);
  await expect(client.getPrompt({ name: "draft_guide", arguments: { paper: "ferry" } })).rejects.toThrow(/not shared/);
}

function shareFerry(): void {
  if (!existsSync(join(cwd, "shared/ferry.json")))
    expect(idsrg("share", "ferry.pdf")).toMatchObject({ status: 0, stderr: "" });
}

it("no tool reads a paper that is not shared, even one that a guide names", expectUnreadable);

it("a shared paper can be searched, and read by section and page", async () => {
  write("shared/damaged.json", "{");
  shareFerry();
  expect(await ask("read_paper", { paper: "ferry" })).toMatch(
    /abstract, read page 133[^]*§2.1 Sealing \(p. 133[^]*Figure 1: Latency/,
  );
  for (const section of ["2.1", "§2.1 Sealing", "Sealing"])
    expect(await ask("read_paper", { paper: "ferry", section })).toMatch(
      /^\[p. 133\]\n2.1 Sealing\n(?![^]*Evaluation)/,
    );
  expect(await ask("read_paper", { paper: "ferry", page: 134 })).toContain("4 Conclusion");
  expect(await ask("read_paper", { paper: "ferry", section: "7" })).toMatch(/^Refused: .*§1 Introduction/);
  expect(await ask("find", question)).toMatch(/^paper ferry, §2.1 Sealing, page 133/);
});

it("a figure is returned as an image, and a paper that was shared without figures says so", async () => {
  shareFerry();
  expect(await ask("read_paper", { paper: "ferry", figure: 1 })).toMatch(/^Refused: .*share it again in the editor/);
  expect(await ask("start_guide", { paper: "ferry" })).toContain("You cannot see its figures");
  const figures = ["Figure 1", "Table 1"].map((name) => ({ name, png: btoa(`image of ${name}`) }));
  const record: unknown = JSON.parse(readFileSync(join(cwd, "shared/ferry.json"), "utf8"));
  const copy = write("shared/drawn.json", JSON.stringify({ ...Object(record), figures }));
  for (const [figure, at] of [
    [1, 0],
    ["Fig. 1", 0],
    ["Table 1", 1],
  ] as const) {
    const { content } = await client.callTool({ name: "read_paper", arguments: { paper: "drawn", figure } });
    expect(content[1]).toEqual({ type: "image", mimeType: "image/png", data: figures[at]?.png });
  }
  expect(await ask("read_paper", { paper: "drawn" })).toContain("pass figure: Figure 1, Table 1.");
  expect(await ask("read_paper", { paper: "drawn", figure: "Figure 2" })).toMatch(/^Refused: .*Figure 1, Table 1/);
  expect(await ask("start_guide", { paper: "drawn" })).toContain("Look at its figures");
  rmSync(copy);
});

it("neither the PDF's annotations nor a notes file can be read", async () => {
  shareFerry();
  expect(readFileSync(join(cwd, "shared/ferry.json"), "utf8")).not.toContain("walruses");
  const notes = write("notes/mine/1-ferry.md", `${ferryGuide}\n“${privateNote}”\n`);
  expect(await ask("check_guide", { file: notes })).toMatch(/^Refused: There is no session/);
});

it("the prompt's outline is a valid session, and the tool returns the same prompt in full", async () => {
  shareFerry();
  const text = await ask("start_guide", { paper: "ferry" });
  const { messages } = await client.getPrompt({ name: "draft_guide", arguments: { paper: "ferry" } });
  expect(messages).toEqual([{ role: "user", content: { type: "text", text } }]);
  expect(text).toContain(join(cwd, "sessions", "NAME"));
  const outline = /```yaml\n([^]*)```/.exec(text)![1]!.replaceAll("NAME", "ferry");
  const draft = write("sessions/ferry/guide.md", `---\n${outline}---\n`);
  expect(await ask("check_guide", { file: draft })).toMatch(/The plan leaves out §1 [^]*\n0 errors/);
  const parts = [.../the parts (.*) of "write-a-session"/.exec(text)![1]!.matchAll(/"([^"]+)"/g)];
  for (const [, part] of parts) expect(await ask("read", { session: "write-a-session", part })).toMatch(/^###/);
  expect(await ask("read", { session: "example-guide" })).toMatch(/^==> guide.md[^]*Continue with part: "2"/);
  expect(await ask("read", { session: "example-simulation" })).toMatch(/^==> percolator.lab.ts/);
});

it("the request for remarks leads to a valid folder, and names a built-in guide's steps and switches", async () => {
  shareFerry();
  const text = await ask("start_remarks", { paper: "ferry" });
  const { messages } = await client.getPrompt({ name: "annotate_paper", arguments: { paper: "ferry" } });
  expect(messages).toEqual([{ role: "user", content: { type: "text", text } }]);
  const outline = /```yaml\n([^]*)```/.exec(text)![1]!.replaceAll("NAME", "ferry");
  const remark = (cue: string): string => `## §1\n\n> [Why?](${cue})\n\n> We believe\n\nBecause.\n`;
  write("sessions/ferry/remarks/ferry.md", remark("figure:1"));
  const draft = write("sessions/ferry/guide.md", `---\n${outline}---\n`);
  expect(await ask("check_guide", { file: draft })).toContain('write "reading:ID#Figure-1"');
  rmSync(dirname(draft), { recursive: true });
  expect((await ask("read", { session: "example-remarks" })).match(/^> \[Why|^> \[Can/gm)).toHaveLength(3);

  const record = JSON.parse(readFileSync(join(cwd, "shared/ferry.json"), "utf8")) as object;
  const copy = write("shared/gfs.json", JSON.stringify({ ...record, title: "The Google File System" }));
  const known = await ask("start_remarks", { paper: "gfs" });
  rmSync(copy);
  expect(known).toMatch(/rule:gfs\/serialOrder[^]*"§3.1 Leases and Mutation Order"[^]*NAME.md\n```$/);
  const gfs = shippedSeasons.flatMap(({ season }) => season.sessions).find(({ id }) => id === "gfs")!;
  const [, session, part] = /Do not repeat.*?"(.*?)".*?"(.*?)"/.exec(known)!;
  expect(await ask("read", { session })).toContain(gfs.points[0]!.text);
  expect(await ask("read", { session, part })).toContain(gfs.readings[0]!.plan![0]!.text!.slice(0, 20));
  expect(text).not.toContain("Do not repeat");
});

it("the example guide agrees with its own runs", () => {
  expect(idsrg("new", "percolator").status).toBe(0);
  expect(idsrg("guide", "sessions/percolator/guide.md").stdout).toMatch(/^0 errors, 0 warnings/);
  expect(idsrg("new", "percolator")).toMatchObject({ status: 2, stderr: expect.stringContaining("already exists") });
});

it("an option that a server does not have is reported", async () => {
  const example = readFileSync(join(root, "media/examples/guides/percolator/percolator.lab.ts"), "utf8");
  const describe = (text: string) => ask("describe_simulation", { simulation: write("labs/sealed.lab.ts", text) });
  expect(await describe(example)).not.toContain("warning");
  const mistaken = example.replace('server("Oracle", {', 'server("Oracle", { status: "sealed",');
  expect(await describe(mistaken)).toContain("warning: draw.server ignores the option “status”.");
});

it("a rule's phrase must occur once in the paper, and so must a scene's figure", async () => {
  shareFerry();
  const lab = (paper: string, phrase: string): string =>
    `export default protocol({ paper: "Ames, “${paper}”", rules: { seal: { inPaper: { phrase: "${phrase}" } } } });`;
  const text = `${ferryGuide}\n> [Three words or more](reading:ferry#Figure-1 "alt: A chart")\n\n[Seal it.](rule:seals/seal)\n`;
  const report = (paper: string, phrase: string, guide = text): Promise<string> => {
    write("phrases/sessions/ferry/seals.lab.ts", lab(paper, phrase));
    return ask("check_guide", { file: write("phrases/sessions/ferry/guide.md", guide) });
  };
  expect(await report(ferryTitle, "never accepts another entry")).toMatch(/^0 errors, 0 warnings/);
  expect(await report(ferryTitle, "always accepts")).toContain("“always accepts” is not in the paper");
  expect(await report(ferryTitle, "harbour master keeps")).toMatch(/occurs \d+ times/);
  expect(await report("Some Other Paper", "never accepts", text.replace("#Figure-1", "#Figure-4"))).toMatch(
    /Figure 4 was not found[^]*no reading has the title “Some Other Paper”/,
  );
});

it.each([
  ["§2.1", /^0 errors, 0 warnings/],
  ["§13.7", /error: The rule “seal” cites §13.7. §13.7 was not found/],
  ["§3", /warning: The rule “seal” cites §3. Its phrase was not found in §3. It first appears in §2.1/],
])("a rule's section is looked up: %s", async (section, report) => {
  shareFerry();
  const rule = `{ section: "${section}", inPaper: { phrase: "never accepts another entry" } }`;
  write(
    "cited/sessions/ferry/seals.lab.ts",
    `export default protocol({ paper: "Ames, “${ferryTitle}”", rules: { seal: ${rule} } });`,
  );
  const draft = write("cited/sessions/ferry/guide.md", `${ferryGuide}\n[Seal it.](rule:seals/seal)\n`);
  expect(await ask("check_guide", { file: draft })).toMatch(report);
});

it("a drawing's wrong numbers and illegible labels are reported", () => {
  shareFerry();
  const labels = `<text x="20" y="40">904,161 writes</text><text x="60" y="44">Ferry</text><text x="420" y="90">Harbours</text>`;
  write(
    "drawn/sessions/ferry/bars.svg",
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 450 380">${labels}</svg>`,
  );
  const draft = write("drawn/sessions/ferry/guide.md", `${ferryGuide}\n> [Bars](bars.svg "alt: Bars")\n`);
  const { stdout } = idsrg("guide", draft);
  for (const fault of ["“904,161” was not found", "“Ferry” overlaps “904,161 writes”", "“Harbours” leaves the picture"])
    expect(stdout).toContain(`warning: In “bars.svg”, ${fault}`);
});

it.each(["write-a-session", "write-your-own-simulation"])("every part of %s fits in one answer", async (session) => {
  const parts = (await ask("read", { session })).match(/^[a-z-]+(?=: )/gm) ?? [];
  expect(parts.length).toBeGreaterThan(8);
  expect(parts).not.toContain("the-idea");
  for (const part of parts) expect(await ask("read", { session, part })).not.toMatch(/^Refused|The rest is omitted/);
});

it("the parts of the kit's reference add up to the whole file", async () => {
  const parts = (await ask("read", { session: "lab-kit" })).match(/^\d+/gm) ?? [];
  const texts = await Promise.all(parts.map((part) => ask("read", { session: "lab-kit", part })));
  const declarations = readFileSync(join(root, "dist/lab-kit.d.ts"), "utf8");
  expect(texts.join("")).toBe(declarations);
});

it("the terminal and the server report the same problems", async () => {
  shareFerry();
  const { status, stdout } = idsrg("guide", file);
  expect(status).toBe(1);
  expect(stdout).toMatch(/:32:39: error: Figure 2 was not found[^]*"no"[^]*2 errors/);
  expect(await ask("check_guide", { file })).toBe(stdout.replaceAll(file, "1-ferry.md").trim());
});

it("a switch must name a rule that the user's own simulation has", async () => {
  shareFerry();
  write("labs/commit.lab.ts", readFileSync(join(root, "media/examples/simulations/two-phase-commit.lab.ts")));
  const withRule = (rule: string) => ({
    file: write("sessions/rules/1-ferry.md", `${ferryGuide}\n[Everybody must agree](rule:commit/${rule}).\n`),
  });
  expect(await ask("check_guide", withRule("unanimous"))).toMatch(/^0 errors/);
  expect(await ask("check_guide", withRule("quorum"))).toMatch(/no rule "quorum"; it has unanimous/);
});

it("a withdrawn paper is unreadable at once, without restarting the server", async () => {
  shareFerry();
  expect(idsrg("share", "--stop", "ferry").status).toBe(0);
  await expectUnreadable();
});

it.each([
  ["scan.pdf", makePdf([[]]), /may be a scan/],
  ["page.pdf", "<html>", /is not a PDF/],
])("sharing %s fails with the reason", (name, content, reason) => {
  expect(idsrg("share", write(name, content))).toMatchObject({ status: 2, stderr: expect.stringMatching(reason) });
});

it.each([
  [250e6, /too large to open/],
  [50e6, /This file is not a PDF/],
])("a file of %i bytes that is not a PDF is refused without being parsed", (size, reason) => {
  const name = write("video.pdf", "");
  truncateSync(resolve(cwd, name), size);
  expect(idsrg("ideas", name)).toMatchObject({ status: 2, stderr: expect.stringMatching(reason) });
});

it("the website labels the draft", () => {
  write("sessions/public/1-ferry.md", ferryGuide);
  expect(idsrg("site", "sessions/public", "--out", "site").status).toBe(0);
  expect(readFileSync(join(cwd, "site/sessions/public/ferry.html"), "utf8")).toContain(
    "<strong>Drafted by an assistant",
  );
});

it("the terminal and assistants list a paper's ideas, with the group's own", async () => {
  write("relay.pdf", relayPdf());
  const own = "  - { id: seal, title: Seals, summary: The last entry., text: It ends a log., names: [seal] }";
  write("sessions/ideas.yaml", `ideas:\n${own}\n  - { id: draft }\n`);
  const { status, stdout, stderr } = idsrg("ideas", "relay.pdf", "--json");
  expect([status, stderr]).toEqual([0, expect.stringContaining('ideas.yaml:3: Idea 2 has no "title"')]);
  expect(JSON.parse(stdout).ideas).toContainEqual(
    expect.objectContaining({
      id: "raft",
      pages: [1, 2],
      card: expect.objectContaining({ page: 1, printedPage: "133", section: "§1" }),
      clip: expect.stringMatching(/^raft\//),
    }),
  );
  const listed = idsrg("ideas", "relay.pdf").stdout;
  expect(listed).toContain("seal: Seals\n  The last entry.\n  2 mentions, on pages 1, 2. See §1, page 1.");
  idsrg("share", "relay.pdf");
  expect(await ask("list_ideas", { paper: "relay" })).toBe(listed.trim());
  expect(idsrg("ideas")).toMatchObject({ status: 2, stderr: expect.stringContaining("Name a paper's PDF") });
});

it("proofreads a guide against the group's own simulation, and returns its sheets", async () => {
  const example = readFileSync(join(root, "media/examples/simulations/two-phase-commit.lab.ts"), "utf8");
  write("own/labs/vote.lab.ts", `${example}\nconsole.log("loaded");\n`);
  const text = `> [Everybody commits](lab:vote/all-agree "shows: nobody commits")\n\n> [Win](turn:vote/missing)\n`;
  const draft = write(
    "own/sessions/mine/1-vote.md",
    `---\nid: vote\nnumber: 1\ntitle: Vote\nwhen: soon\nreadings: []\n---\n\n${text}`,
  );
  const problems = /:9:1: error: The run does not show “nobody commits”[^]*:11:1: error: .* no challenge "missing"/;
  const { content } = await client.callTool({ name: "proofread_guide", arguments: { file: draft } });
  expect(content).toMatchObject([{ text: expect.stringMatching(problems) }, { type: "image", mimeType: "image/png" }]);
  expect(idsrg("guide", draft, "--proofs", "proofs")).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(problems),
  });
  expect(readFileSync(join(cwd, "proofs/proofs-01.png")).toString("latin1", 1, 4)).toBe("PNG");
  expect(readFileSync(join(cwd, "proofs/proofs.html"), "utf8")).toMatch(/<h3>Everybody commits<\/h3><svg/);
});

it.each([
  ["a tag", "## Salary #private", "This is tagged as private."],
  ["a comment", "<!-- Salary -->", "This has a comment"],
  ["a call", "Passcode: salary42", "This looks like a call"],
  ["a public season's minutes", "## Minutes", "This looks like minutes"],
])("the guide tools stop at %s with its file and line, until the text has moved", async (name, line, reason) => {
  const draft = write(
    `${name}/sessions/mine/1-vote.md`,
    `---\nid: vote\nnumber: 1\ntitle: Vote\nwhen: soon\nreadings: []\n---\n\n## Ours\n\n${line}\n`,
  );
  write(`${name}/sessions/mine/season.md`, "---\nid: mine\ntitle: Mine\n---\n");
  for (const tool of ["check_guide", "proofread_guide"]) {
    const answer = await ask(tool, { file: draft });
    expect(answer).toContain(`Refused: 1-vote.md:11: ${reason}`);
    expect(answer).not.toMatch(/salary/i);
  }
  await moveLosingNothing(dirname(draft));
  expect(await ask("proofread_guide", { file: draft })).toMatch(/^0 problems/);
});

it.each([
  ["a scene", "> [Everybody commits](lab:vote/all-agree)", true],
  ["a broken link", "[Everybody commits](lab:vote/missing)", true],
  ["nothing", "We vote.", false],
])("the guide tools withhold a private simulation that is used by %s", async (name, text, isRefused) => {
  const example = readFileSync(join(root, "media/examples/simulations/two-phase-commit.lab.ts"), "utf8");
  write(`${name}/labs/vote.lab.ts`, `// #private\n${example}`);
  const draft = write(
    `${name}/sessions/mine/1-vote.md`,
    `---\nid: vote\nnumber: 1\ntitle: Vote\nwhen: soon\nreadings: []\n---\n\n${text}\n`,
  );
  for (const tool of ["check_guide", "proofread_guide"])
    expect((await ask(tool, { file: draft })).startsWith("Refused: vote.lab.ts is tagged as private")).toBe(isRefused);
});

it("refuses to proofread a guide that is wholly private, instead of passing it unread", async () => {
  const draft = write(
    "secret/sessions/mine/2-draft.md",
    "---\nid: draft\nnumber: 2\ntitle: Draft\ntags: [private]\nwhen: soon\nreadings: []\n---\n\nOurs.\n",
  );
  const { content } = await client.callTool({ name: "proofread_guide", arguments: { file: draft } });
  expect(content).toEqual([{ type: "text", text: expect.stringContaining("is tagged as private") }]);
});
