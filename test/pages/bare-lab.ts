// Opens the simulation page without an editor, with the same security policy, scripts and messages.
import type { Browser, Page } from "playwright-core";
import { labHostContract, labPageContract } from "#programs/wire/lab";
import type { LabTarget, SavedLab } from "#programs/wire/run";
import type { RpcHandlers } from "#programs/wire/rpc";
import { type Alone, openAlone } from "./page-alone";

export interface BareLab extends Alone<typeof labPageContract> {
  /** Returns the state that the page last asked the host to save. */
  readonly kept: () => SavedLab | undefined;
}

interface Opened {
  readonly target?: LabTarget;
  readonly firstPaint?: string;
  readonly saved?: SavedLab | undefined;
  readonly viewport?: { readonly width: number; readonly height: number };
  readonly prepare?: (page: Page) => Promise<void>;
  readonly answers?: Partial<RpcHandlers<typeof labHostContract>>;
}

export async function openBareLab(
  browser: Browser,
  { target, saved, viewport, prepare, answers, firstPaint }: Opened,
): Promise<BareLab> {
  let kept: SavedLab | undefined;
  const handlers: RpcHandlers<typeof labHostContract> = {
    ready: () => ({ target: target ?? null, saved: saved ?? null }),
    place: (state) => {
      kept = state;
      return {};
    },
    savedThread: () => ({ thread: "" }),
    saveThread: () => ({}),
    openSession: () => ({}),
    sentences: () => ({ sentences: [] }),
    notes: () => ({ notes: [] }),
    hasPaper: () => ({ has: false }),
    openPaper: () => ({}),
    codeOf: () => Promise.reject(new Error("This workspace has no simulations.")),
    ran: () => ({}),
    startExercise: () => ({}),
    openSource: () => ({}),
    copy: () => ({}),
    share: () => ({ said: "" }),
    exportAs: () => ({ said: "" }),
    whyNothingReal: () => ({ why: null }),
    askReal: () => Promise.reject(new Error("This test starts no programs.")),
    stopReal: () => ({}),
    poolWins: (wins) => wins,
    ...answers,
  };
  const alone = await openAlone(browser, {
    app: "lab",
    document: { title: "A lab", page: "", firstPaint },
    serves: labHostContract,
    calls: labPageContract,
    handlers,
    viewport,
    prepare,
  });
  return { ...alone, kept: () => kept };
}
