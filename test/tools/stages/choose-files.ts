// Chooses the files that `npm test` runs: the cheap ones of every layer, and the dearer ones nearest to each edit.
import { posix } from "node:path";
import { changedLabs, ENGINE } from "./changed-labs.ts";
import type { ImportGraph } from "./import-graph.ts";
import { needsPictures, type TestFile } from "./test-files.ts";

/** A file that costs at most this many CPU seconds always runs, unless it is one of the guards below. */
export const CHEAP_SECONDS = 0.3;
/** CI runs the files that cost at most this much on every system, and the rest on Linux. */
export const CI_SECONDS = 20;
/** The CPU seconds that the edits in one folder may add. */
export const FOLDER_SECONDS = 35;
/** With edits in more simulations than this, their common tests are left to the full run. */
const LABS_MAX = 8;
/** Runs for all the main protocols after that many edits, or after one to the engine. */
export const SHORT_SEARCHES = "test/simulations/searches/short.test.ts";

/** The first two read the whole project. The handlers' tests seem dear only if they are first to load the protocols. */
const ALWAYS = /^test\/(?:fence|unit\/documents|unit\/\w+\/safeguard|labs\/protocols\/[^/]+\/handlers)\.test\.ts$/;

/** Tests that all run when the code that they guard is edited, whatever they cost. None may need the posters. */
interface Guard {
  readonly code: RegExp;
  readonly tests: readonly RegExp[];
}

const PRIVACY: Guard = {
  code: /^src\/(?:base|reading|migrations|importer|site|host|cli)\//,
  tests: [
    /\/publishing\/|priva|refusals|secrets|ways-out|commentary|group-gate|attach-copies/,
    /\/site\/(?:calls|clean-drawing|image-metadata|note-pictures|ordinary-situations|published-remarks|remarks|repository|shared-questions)\./,
  ],
};

const STORED_WORK: Guard = {
  code: /^src\/(?:base|wire|migrations|host|reading\/(?:notes|path|lossless)|webview\/(?:notes|planner|platform|session))\b/,
  tests: [
    /\/host\/(?:conflict-copies|file-(?:repairs|troubles)|home-folder|(?:hand-over|indexed|library|shown)-notes)\.test\./,
    /\/host\/(?:links|note-(?:audiences|file-finder|moves|saves|sources|writer)|shared-questions)\.test\./,
    /\/host\/(?:my-papers|paper-(?:files|indexes|progress)|progress-(?:across-ports|by-pdf|sync)|same-paper)\.test\./,
    /\/webview\/(?:notes\/|reader\/note-|planner\/controls)|note-loss/,
  ],
};

const guardsOf = (path: string): readonly Guard[] =>
  [PRIVACY, STORED_WORK].filter(({ tests }) => tests.some((pattern) => pattern.test(path)));

/** Where a file's tests are kept, whether or not they import it. The first match counts. */
const HOMES: readonly (readonly [RegExp, string])[] = [
  [/^sessions\/.*/, "test/sessions/"],
  [/^package(\.nls)?\.json$/, "test/programs/host/"],
  [/^media\/examples\/simulations\/.*/, "test/simulations/common/templates"],
  [/^scripts\/.*/, "test/project/stages/"],
  [/^src\/(labs\/protocols\/[^/]+|labs\/charts)\/.*/, "test/$1/"],
  [/^src\/((?:reading|webview|host)\/[^/]+|[^/]+)\/.*/, "test/unit/$1/"],
];
/** A test that is kept there ranks just after those that import the file directly. */
const HOME_DISTANCE = 1.5;

export interface Choice {
  readonly cheap: readonly TestFile[];
  /** The dearer files that the edits add. */
  readonly related: readonly TestFile[];
  readonly leftOut: readonly TestFile[];
  /** The files left out that an edit may affect too. */
  readonly overBudget: readonly TestFile[];
  /** The edited simulations. */
  readonly labs: readonly string[];
}

function homeOf(path: string): string {
  const home = HOMES.find(([pattern]) => pattern.test(path));
  return home ? path.replace(...home) : path;
}

/** With `cheapSeconds`, a file counts as cheap by its cost alone, even if it is one of the guards. */
export function chooseFiles(
  files: readonly TestFile[],
  edits: readonly string[],
  graph: Pick<ImportGraph, "distancesFrom">,
  cheapSeconds?: number,
): Choice {
  const isCheap = ({ path, seconds }: TestFile): boolean =>
    cheapSeconds === undefined ? seconds <= CHEAP_SECONDS && guardsOf(path).length === 0 : seconds <= cheapSeconds;
  const cheap = files.filter((file) => ALWAYS.test(file.path) || (isCheap(file) && !needsPictures(file.path)));
  const dear = files.filter((file) => !cheap.includes(file));
  const changed = changedLabs(edits);
  const labs = changed.filter((id) => id !== ENGINE);
  const isWide = changed.includes(ENGINE) || labs.length > LABS_MAX;
  const isOwn = ({ path }: TestFile): boolean =>
    edits.includes(path) ||
    guardsOf(path).some(({ code }) => edits.some((edit) => code.test(edit))) ||
    (isWide && path === SHORT_SEARCHES) ||
    labs.some((id) => path.startsWith(`test/simulations/protocols/${id}/`));
  const chosen = new Set(dear.filter(isOwn));
  const affected = new Set<TestFile>();
  const candidates = edits.length === 0 ? [] : dear.map((file) => ({ file, imports: graph.distancesFrom(file.path) }));
  for (const folder of new Set(edits.map((path) => posix.dirname(path)))) {
    const inFolder = edits.filter((path) => posix.dirname(path) === folder);
    const ranked = candidates
      .map(({ file, imports }) => {
        const isAtHome = inFolder.some((path) => file.path.startsWith(homeOf(path)));
        const distances = inFolder.map((path) => imports.get(path) ?? Infinity);
        return { file, isAtHome, distance: Math.min(isAtHome ? HOME_DISTANCE : Infinity, ...distances) };
      })
      .filter(({ distance }) => distance < Infinity)
      .toSorted((one, other) => one.distance - other.distance || one.file.seconds - other.file.seconds);
    let budget = FOLDER_SECONDS;
    for (const { file, isAtHome } of ranked) {
      affected.add(file);
      if (guardsOf(file.path).length > 0 && chosen.has(file)) continue;
      // Drawing the pictures would cost a whole budget.
      if (file.seconds > budget || (needsPictures(file.path) && !isAtHome)) continue;
      budget -= file.seconds;
      chosen.add(file);
    }
  }
  const leftOut = dear.filter((file) => !chosen.has(file));
  return {
    cheap,
    related: [...chosen],
    leftOut,
    overBudget: [...affected].filter((file) => !chosen.has(file)),
    labs: labs.length > LABS_MAX ? [] : labs,
  };
}

const NAMED_MAX = 5;

export function describeChoice({ cheap, related, leftOut, overBudget }: Choice): string {
  const folders = leftOut.map(({ path }) => path.split("/", 2).join("/"));
  const counts = [...new Set(folders)].map((name) => `${folders.filter((each) => each === name).length} in ${name}`);
  const nearest = overBudget.slice(0, NAMED_MAX).map(({ path }) => `  ${path}`);
  return [
    `Ran ${cheap.length} cheap files, and ${related.length} more for your edits.`,
    `Left out ${leftOut.length} dearer files (${counts.join(", ")}).`,
    ...(nearest.length > 0 ? [`Your edits may affect ${overBudget.length} of them, such as:`, ...nearest] : []),
    "`npm run test:full` adds those files, the whole-project linters, the package, the pages and the editor.",
  ].join("\n");
}
