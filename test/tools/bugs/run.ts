// Plants the fixed set of bugs, and reports whether each one's recorded test catches it.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { projectRoot } from "#test/editor/paths";
import { type Bug, planRounds, readBugs, type Suite } from "./bug";
import { outcomeOf } from "./outcome";
import { logFile, ProjectCopy } from "./project-copy";

type Verdict = "caught" | "missed" | "no longer applies" | "not judged";

interface Options {
  /** Gives each bug a round of its own. */
  readonly isAlone: boolean;
  /** Assumes that the tests pass without the bugs, as after a passing full run. */
  readonly skipsBaseline: boolean;
}

const SUITES: readonly Suite[] = ["unit", "pages", "host"];

const firstLine = (message: string): string => stripVTControlCharacters(message).split("\n")[0]!.slice(0, 160);

/** Page tests run the host from its source, and pure tests run everything from it. */
const isBundled = ({ suite, sources }: Bug): boolean =>
  suite === "host" || (suite === "pages" && sources.some((path) => !path.startsWith("src/programs/host/")));

class Trial {
  readonly verdicts = new Map<Bug, Verdict>();
  readonly #copy: ProjectCopy;
  readonly #suite: Suite;
  /** The names of the bugs in the copy's bundles. Undefined until this trial has built them. */
  #builtWith: string | undefined;

  constructor(copy: ProjectCopy, suite: Suite) {
    this.#copy = copy;
    this.#suite = suite;
  }

  async run(bugs: readonly Bug[], { isAlone, skipsBaseline }: Options): Promise<void> {
    const pending = (): readonly Bug[] => bugs.filter((bug) => !this.verdicts.has(bug));
    for (const bug of bugs) {
      if (!this.#copy.plant(bug)) this.#report(bug, "no longer applies");
      this.#copy.removeBugs();
    }
    if (!skipsBaseline && pending().length > 0) await this.#checkBaseline(pending());
    for (const round of isAlone ? pending().map((bug) => [bug]) : planRounds(pending())) await this.#play(round);
  }

  async #checkBaseline(bugs: readonly Bug[]): Promise<void> {
    if (!(await this.#build([]))) throw new Error(`The project does not build. See ${logFile}.`);
    const entries = await this.#copy.test(this.#suite, bugs);
    for (const bug of bugs) {
      const outcome = outcomeOf(bug, entries);
      if (outcome.kind === "not run") this.#report(bug, "not judged", "its test did not run");
      if (outcome.kind === "failed")
        this.#report(bug, "not judged", `its test fails without it: ${firstLine(outcome.message)}`);
    }
  }

  async #play(round: readonly Bug[]): Promise<void> {
    for (const bug of round) this.#copy.plant(bug);
    const entries = (await this.#build(round)) ? await this.#copy.test(this.#suite, round) : undefined;
    this.#copy.removeBugs();
    for (const bug of round) {
      const outcome = entries && outcomeOf(bug, entries);
      if (outcome?.kind === "failed") this.#report(bug, "caught", firstLine(outcome.message));
      else if (outcome?.kind === "passed") this.#report(bug, "missed");
      else this.#report(bug, "not judged", outcome ? "its test did not run" : "the build failed");
    }
  }

  async #build(planted: readonly Bug[]): Promise<boolean> {
    const names = planted.flatMap((bug) => (isBundled(bug) ? bug.name : [])).join();
    if (this.#suite === "unit" || names === this.#builtWith) return true;
    const isBuilt = await this.#copy.build(this.#suite);
    this.#builtWith = isBuilt ? names : undefined;
    return isBuilt;
  }

  #report(bug: Bug, verdict: Verdict, detail?: string): void {
    this.verdicts.set(bug, verdict);
    console.log(`${verdict.padEnd(18)}${bug.name}${detail === undefined ? "" : `: ${detail}`}`);
  }
}

/** `names` are those of bugs or of suites, and select every bug if empty. Returns whether all were caught. */
export async function reportBugs(names: readonly string[], options: Options): Promise<boolean> {
  const all = readBugs();
  const isNamed = (bug: Bug, name: string): boolean => bug.name === name || bug.suite === name;
  const unknown = names.find((name) => !all.some((bug) => isNamed(bug, name)));
  if (unknown !== undefined) throw new Error(`There is no test/tools/bugs/${unknown}.patch.`);
  if (!existsSync(join(projectRoot, "dist"))) throw new Error("Run `npm run build` first.");
  const chosen = all.filter((bug) => names.length === 0 || names.some((name) => isNamed(bug, name)));
  const interruption = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interruption.abort());
  const copy = new ProjectCopy(interruption.signal);
  const verdicts: Verdict[] = [];
  try {
    for (const suite of SUITES) {
      const trial = new Trial(copy, suite);
      await trial.run(
        chosen.filter((bug) => bug.suite === suite),
        options,
      );
      verdicts.push(...trial.verdicts.values());
    }
  } catch (error) {
    if (!interruption.signal.aborted) throw error;
    console.log("Interrupted.");
    return false;
  } finally {
    copy.remove();
  }
  const counts = [...new Set(verdicts)].map((kind) => `${verdicts.filter((each) => each === kind).length} ${kind}`);
  console.log(`\n${counts.join(", ")}. The tests' output is in ${logFile}.`);
  return verdicts.every((verdict) => verdict === "caught");
}
