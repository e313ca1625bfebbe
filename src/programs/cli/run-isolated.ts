// Runs a command on a user's simulation in an isolated process (`isolated-command.ts`). That process has none of the
// caller's environment, may not access files or start programs, and is killed if the user's code hangs.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { hasPrivateTag } from "#reading/publishing/privacy";
import { decodeText } from "#reading/decode-text";
import { isOwnCode, refuseOutsideLink } from "#programs/site/read/own-code";
import { sandboxBundlePath } from "./sandbox-bundle";
import { mayRunDirectly } from "./trusted-folders";
import { lastWordsDescriptor, type UserFile, withUserPath } from "./user-lab";

/** The first argument of an isolated process, which reads the compiled file from standard input. */
export const isolatedModeArgument = "apart";

/** The command with which the MCP server calls a tool in such a process. It is followed by the call as JSON. */
export const toolCommand = "mcp-tool";

/** The command that plays a guide's scenes in such a process. Its request is the `input`. */
export const proofsCommand = "guide-proofs";

/** The command that checks a drafted guide's simulation in such a process. Its request is the `input`. */
export const draftCommand = "guide-draft";

/**
 * The subprocess adds this to its command's exit code. A crash, or a kill on Windows, exits with 1, which would
 * otherwise read as "violated".
 */
export const exitCodeOffset = 200;

interface Outcome {
  /** The command's exit code, or 2 if the process was killed. */
  readonly code: number;
  /** The captured output. Empty for a stream that was passed through. */
  readonly out: string;
  readonly error: string;
}

interface IsolationOptions {
  /** Whether to capture standard output and standard error instead of passing them through. */
  readonly out?: boolean;
  readonly error?: boolean;
  readonly savedRun?: SavedRun | undefined;
  /** Data that is too long for an argument. */
  readonly input?: unknown;
  /** Kills the process. */
  readonly signal?: AbortSignal;
}

export async function runIsolated(
  args: readonly string[],
  path: string,
  options: IsolationOptions = {},
): Promise<Outcome> {
  const compiled = await compileFile(path, args[0] === toolCommand);
  const child = spawn(process.execPath, [...permissionFlags(), __filename, isolatedModeArgument, path, ...args], {
    stdio: ["pipe", options.out ? "pipe" : "inherit", options.error ? "pipe" : "inherit", "pipe"],
    // The editor's executable runs as Node only with the first variable. The second decides how links are written.
    env: { ELECTRON_RUN_AS_NODE: "1", IDSRG_URI_SCHEME: process.env["IDSRG_URI_SCHEME"] },
    ...(options.signal && { signal: options.signal }),
  });
  const exited = new Promise<number | null>((onClose, onError) => {
    child.once("error", onError);
    child.once("close", onClose);
  });
  // The process may exit before it has read all its input.
  child.stdin
    ?.on("error", () => {})
    .end(JSON.stringify({ ...compiled, savedRun: options.savedRun, input: options.input }));
  const [status, out, printed, lastWords] = await Promise.all([
    exited,
    textOfStream(child.stdout),
    textOfStream(child.stderr),
    textOfStream(child.stdio[lastWordsDescriptor] as Readable),
  ]);
  const killing = child.signalCode
    ? `${path}: Its process was killed by ${child.signalCode}, perhaps for lack of time or memory.\n`
    : "";
  const ending = lastWords || killing;
  if (!options.error) process.stderr.write(ending);
  const error = options.error ? printed + ending : "";
  return {
    code: status !== null && status >= exitCodeOffset && status < 256 ? status - exitCodeOffset : 2,
    out,
    error,
  };
}

const textOfStream = (stream: Readable | null): Promise<string> | string => (stream ? text(stream) : "");

class PrivateSourceError extends Error {
  constructor(file: string) {
    super(`${file} is tagged as private, so its simulation cannot be shown. Remove the tag first.`);
  }
}

/** Rejects if a simulation's file, or one that it imports, is tagged as private. Other errors are left to its runs. */
export async function refusePrivateSimulation(path: string): Promise<void> {
  await compileFile(path, true).catch((error: unknown) => {
    if (error instanceof PrivateSourceError) throw error;
  });
}

/** Compiles a simulation to a script. The compiler is loaded lazily, because most commands do not need it. */
async function compileFile(path: string, isForModel: boolean): Promise<Pick<UserFile, "code" | "isTrusted">> {
  const { compileSimulation } = await import("#simulator/lab-kit/compiler/compiling");
  const compilation = compileSimulation(basename(path));
  try {
    const folder = dirname(path);
    let step = compilation.next();
    while (!step.done) {
      refuseOutsideLink(folder, step.value);
      const source = tryReadText(join(folder, step.value));
      if (isForModel && hasPrivateTag(source ?? "")) throw new PrivateSourceError(step.value);
      step = compilation.next(source);
    }
    const isShipped = resolve(folder) === resolve(__dirname, "../media/examples/simulations") && !step.value.isDraft;
    return { code: step.value.code, isTrusted: isShipped || (isOwnCode(folder, step.value) && mayRunDirectly(folder)) };
  } catch (error) {
    throw withUserPath(path, error);
  }
}

function tryReadText(path: string): string | undefined {
  try {
    return decodeText(readFileSync(path));
  } catch {
    return undefined;
  }
}

/** Returns the flags that restrict the process. */
function permissionFlags(): readonly string[] {
  return [
    "--permission",
    "--disable-warning=ExperimentalWarning",
    "--disable-warning=SecurityWarning",
    "--disallow-code-generation-from-strings",
    "--allow-worker",
    `--allow-fs-read=${__filename}`,
    `--allow-fs-read=${join(__dirname, "libraries")}`,
    // The built-in simulations, which the terminal shares with the pages.
    `--allow-fs-read=${join(__dirname, "webview/labs")}`,
    `--allow-fs-read=${sandboxBundlePath()}`,
  ];
}
