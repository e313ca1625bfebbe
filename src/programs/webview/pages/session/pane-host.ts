// Provides the simulation in the pane with what it needs from the session's page and its host.
import type { PaneRun } from "../../pane/state";
import type { SimulationHost } from "../simulation/host";
import type { Actions } from "./actions";

type Session = Pick<Actions, "call" | "editor" | "pane">;

/** `isPublic` is set on a meeting's shared screen, where the reader's notes on the run must not appear. */
export function paneHost(run: PaneRun, { call, editor, pane }: Session, isPublic: boolean): SimulationHost {
  const { lab } = run.target;
  return {
    load: async () => {
      if (!run.saved) return { saved: undefined, target: run.target };
      const later = (await editor?.("laterRun", { lab, kept: run.saved.keptAt ?? 0 }))?.saved;
      // The host has one copy for all tabs.
      return { saved: later?.runId === run.id ? later : run.saved, target: { lab } };
    },
    save: (state) => {
      const saved = { ...state, runId: run.id };
      pane.store.dispatch({ kind: "played", id: run.id, change: { saved } });
      return call("keepRun", saved);
    },
    // The run is beside its text already, so it needs no sentences to lead there.
    links: async () => ({ hasPaper: (await call("labHasPaper", { lab })).has, sentences: [] }),
    share: (request) => call("share", request),
    exportAs: (request) => call("exportAs", request),
    openSession: async (session, anchor) => editor?.("openLabSession", { lab, session, anchor }),
    openPaper: (place) => call("openLabPaper", { lab, place }),
    editor: editor && {
      notes: async () => (isPublic ? { notes: [] } : editor("labNotes", { lab })),
      openSource: (rule) => editor("openLabSource", { lab, rule }),
      startExercise: () => editor("startExercise", {}),
      reportTrial: (report) => editor("ran", report),
      programs: editor,
    },
  };
}
