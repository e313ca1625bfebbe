// The host of the reader's run in a session's pane, on a website. The session's URL follows the run.
import { isExercise } from "#simulations/exercises";
import type { paneRunCoreContract } from "#programs/wire/lab";
import { Queue } from "#programs/wire/queue";
import type { readerCoreContract, readerPageContract } from "#programs/wire/reader";
import type { RpcCall, RpcHandlers } from "#programs/wire/rpc";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import type { SessionData } from "#programs/wire/site";
import { simulationPath } from "#programs/wire/site-links";
import { openPaper } from "./browser";
import type { PartHistory } from "./part-history";
import { copyEmbedding, encodeRunFragment, lastRun, parseRunFragment } from "./run-urls";
import { shareHandlers } from "./simulation-host";

interface RunHost {
  readonly handlers: Pick<
    RpcHandlers<typeof readerCoreContract>,
    "openLab" | keyof typeof paneRunCoreContract | "simulationShown" | "embedRun"
  >;
  /** Shows the run that a URL's fragment names. If it names none, follows the text and returns false. */
  readonly followUrl: (fragment: string) => Promise<boolean>;
}

export function createRunHost(
  data: SessionData,
  history: PartHistory,
  page: RpcCall<typeof readerPageContract>,
): RunHost {
  let saved: SavedLab | undefined;
  let ownPage = "";
  /** Encoding a run is asynchronous, and must not overtake the report that the run has closed. */
  const reports = new Queue();
  const showInUrl = async (run: LabTarget | undefined): Promise<void> => {
    if (!run) {
      saved = undefined;
      return history.closeRun();
    }
    const fragment = await encodeRunFragment(run);
    ownPage = new URL(`${data.root}${simulationPath(run.lab)}#${fragment}`, location.href).href;
    if (saved) lastRun.set({ fragment, saved });
    history.showRun(fragment);
  };
  return {
    handlers: {
      openLab: (target) => {
        if (isExercise(target.lab) && !Object.hasOwn(data.code, target.lab))
          throw new Error("This needs an editor. Install IDSRG Reader in VS Code to write code and do the exercises.");
        return page("playBeside", target);
      },
      share: shareHandlers.share,
      exportAs: shareHandlers.exportAs,
      keepRun: (latest) => void (saved = latest),
      labHasPaper: ({ lab }) => ({ has: Object.hasOwn(data.labPapers, lab) }),
      openLabPaper: ({ lab, place }) => openPaper(data.labPapers[lab], place),
      simulationShown: ({ run }) => reports.run(() => showInUrl(run)),
      embedRun: ({ title }) => copyEmbedding(ownPage, title),
    },
    followUrl: async (fragment) => {
      const run = await parseRunFragment(fragment);
      const last = lastRun.get();
      await (last?.fragment === fragment ? page("resumeBeside", last.saved) : page("showRun", { run }));
      return run !== undefined;
    },
  };
}
