// Follows the imports of the test files. Vitest's `--changed` cannot do this for us: it does not see into the bundles
// of built-source.ts, and it does not tell a module's own tests from the hundreds that merely load it.
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { getOrInsert } from "../../../src/base/maps.ts";

const VALUE_IMPORT = /(?:^(?:import|export) (?!type )[^;"=]*|\bimport\()"(\.[^"]*)"/gm;
const ENDINGS = [".ts", ".tsx", "/index.ts"];

/** Nearly every test loads this list, which does not make it a test of every simulation. */
const ALL_SIMULATIONS = "src/simulations/index.ts";

/** The host reaches dist/ only through the stand-in's disk, which hides it unless a test sets `hasBuild`. */
const USES_REAL_DISK = /^(?:src\/programs\/cli|test(?!\/(?:stand-in\/memory-disk|stages\/)))/;
const NAMES_THE_BUILD = /["`/]dist["/]|hasBuild(?::| =) true/;

interface Module {
  readonly imports: readonly string[];
  readonly readsBuild: boolean;
}

/** All paths are relative to `root`, with forward slashes. */
export class ImportGraph {
  readonly #root: string;
  readonly #modules = new Map<string, Module>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Returns every module that a file loads, with the length of the shortest chain of imports that leads to it. */
  distancesFrom(path: string): ReadonlyMap<string, number> {
    const distances = new Map([[path, 0]]);
    for (const [importer, distance] of distances)
      for (const imported of this.#read(importer).imports)
        if (!distances.has(imported)) distances.set(imported, distance + 1);
    return distances;
  }

  /** Whether a test may read dist/. */
  needsBuild(path: string): boolean {
    return [...this.distancesFrom(path).keys()].some((module) => this.#read(module).readsBuild);
  }

  #read(path: string): Module {
    return getOrInsert(this.#modules, path, () => {
      const text = path === ALL_SIMULATIONS ? "" : readFileSync(join(this.#root, path), "utf8");
      const imports = [...text.matchAll(VALUE_IMPORT)].flatMap(([, specifier = ""]) => {
        const stem = posix.join(path, "..", specifier).replace(/\.tsx?$/, "");
        return (
          ENDINGS.map((ending) => stem + ending).find(
            (file) => this.#modules.has(file) || existsSync(join(this.#root, file)),
          ) ?? []
        );
      });
      return { imports, readsBuild: USES_REAL_DISK.test(path) && NAMES_THE_BUILD.test(text) };
    });
  }
}
