// Runs the suite for Node's extension host, or with `--web` that for the web's, and writes its results to out/results/.
// `--grep PATTERN` runs only the matching tests, in Node's host.
// READER_EDITOR=download|server chooses the editor.
import { appendFileSync, chmodSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { runTests } from "@vscode/test-electron";
import { hasDisplay } from "../../scripts/launcher/display";
import { outPath, projectRoot, temporaryFolder } from "./paths";
import { countResults, lineOf, parseResults } from "#test/tools/stages/results";
import { GREP_VARIABLE, RESULTS_VARIABLE } from "./results";
import { QUIET, UNATTENDED_FLAGS } from "./settings";

const DOWNLOADS = "https://update.code.visualstudio.com/api/releases/stable";
const PROBE_MS = 3000;

const options = { grep: { type: "string" }, web: { type: "boolean" } } as const;
const { grep, web } = parseArgs({ options }).values;

type EditorSource = "download" | "server";

/** Uses the official VS Code if it can be downloaded and displayed, and otherwise the one from npm. */
async function chooseEditor(): Promise<EditorSource> {
  const forced = process.env["READER_EDITOR"];
  if (forced === "download" || forced === "server") return forced;
  if (forced !== undefined) throw new Error(`READER_EDITOR is ${forced}; it may be download or server.`);
  if (process.platform !== "linux") return "download";
  if (!hasDisplay()) return "server";
  try {
    const answer = await fetch(DOWNLOADS, { signal: AbortSignal.timeout(PROBE_MS) });
    return answer.ok ? "download" : "server";
  } catch {
    return "server";
  }
}

/** Returns whether the whole suite passed. */
async function runSuite(suite: "host" | "web", editor: EditorSource): Promise<boolean> {
  console.log(`\n${suite} suite, in ${editor === "download" ? "a downloaded VS Code" : "the VS Code from npm"}`);
  const file = outPath("results", `${suite}.jsonl`);
  writeFileSync(file, "");
  const scratch = temporaryFolder();
  const workspace = join(scratch, "workspace");
  mkdirSync(workspace);
  const settings = {
    ...QUIET,
    // The desktop's default. A workbench in a browser would save by itself.
    "files.autoSave": "off",
    // Personal notes must not reach the real home directory.
    "idsrg.notes.home": join(scratch, "home"),
  };
  mkdirSync(join(scratch, "user/User"), { recursive: true });
  writeFileSync(join(scratch, "user/User/settings.json"), JSON.stringify(settings));
  const executable = outPath("editor", "code.mjs");
  if (editor === "server") chmodSync(executable, 0o755); // the bundler does not make it executable
  let failure: unknown;
  try {
    await runTests({
      ...(editor === "server"
        ? { vscodeExecutablePath: executable }
        : { version: process.env["READER_EDITOR_VERSION"] ?? "stable" }),
      extensionDevelopmentPath: projectRoot,
      extensionTestsPath: join(projectRoot, "out", suite, "index.js"),
      launchArgs: [
        workspace,
        "--disable-extensions",
        `--user-data-dir=${join(scratch, "user")}`,
        `--extensions-dir=${join(scratch, "extensions")}`,
        `--logsPath=${outPath("results", "logs")}`,
        ...UNATTENDED_FLAGS,
        ...(suite === "web" ? ["--extensionDevelopmentKind=web"] : []),
      ],
      extensionTestsEnv: { [RESULTS_VARIABLE]: file, [GREP_VARIABLE]: grep ?? "" },
    });
  } catch (error) {
    failure = error;
  } finally {
    // Windows cannot delete open files, and the editor's helper processes may outlive it.
    await rm(scratch, { recursive: true, force: true, maxRetries: 5 }).catch(console.warn);
  }
  const { passed, failures, ended } = countResults(parseResults(readFileSync(file, "utf8")));
  // A run that fails without naming a failing test is itself a failure.
  if (failure !== undefined && failures.length === 0) {
    const message = failure instanceof Error ? failure.message : String(failure);
    appendFileSync(file, lineOf({ is: "failed", title: `the ${suite} suite`, message }));
  }
  console.log(
    `${suite} suite: ${passed} passed, ${failures.length} failed${ended ? "" : ", and it did not come to its end"}`,
  );
  return ended && failure === undefined && failures.length === 0;
}

// The web host is reached through the server's page, which is available only on Linux.
const hasPassed = await (web ? runSuite("web", "server") : runSuite("host", await chooseEditor()));
process.exitCode = hasPassed ? 0 : 1;
