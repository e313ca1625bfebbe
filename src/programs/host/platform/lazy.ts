// Loads bundles on first use (`lazyModules` in the build). Bundles share no module state. A web extension host cannot
// `require` a second file, so it uses lazy.web.ts instead.
import type { startProgram } from "../node/real-programs/start-program";
import type * as Publishing from "#programs/site/publishing";
import type * as MembersOnly from "#programs/site/members-only-folder";
import type * as Disk from "#programs/writer/node/node-disk";
import type * as Network from "../node/network/guarded-fetch";
import type * as Watching from "../node/watching/watch-subfolders";

export const lazy = {
  /**
   * Loads `dist/NAME.js`, a bundle of the host itself. The caller supplies the import, because those bundles import
   * this module, and listing them here would form a cycle.
   */
  feature: <Module>(_name: string, load: () => Promise<Module>): Promise<Module> => load(),
  typesetting: () => import("#reading/typesetting"),
  finding: () => import("#reading/finding"),
  compiling: () => import("#simulator/lab-kit/compiler/compiling"),
  /** Undefined in a web extension host, which can start nothing. */
  programs: (() => import("../node/real-programs/start-program")) as
    | (() => Promise<{ readonly startProgram: typeof startProgram }>)
    | undefined,
  /** Undefined in a web extension host, which has no file system or sockets. */
  publishing: (() => import("#programs/site/publishing")) as (() => Promise<typeof Publishing>) | undefined,
  /** Undefined in a web extension host, which has no file system. */
  membersOnly: (() => import("#programs/site/members-only-folder")) as (() => Promise<typeof MembersOnly>) | undefined,
  /** Undefined in a web extension host, which has no file system. */
  disk: (() => import("#programs/writer/node/node-disk")) as (() => Promise<typeof Disk>) | undefined,
  /** Undefined in a web extension host, which has no file system. */
  watching: (() => import("../node/watching/watch-subfolders")) as (() => Promise<typeof Watching>) | undefined,
  /** Undefined in a web extension host, which has no sockets. */
  network: (() => import("../node/network/guarded-fetch")) as (() => Promise<typeof Network>) | undefined,
} as const;
