// Short Paxos stories, each prepared once. Their runs are shared, so a test must not play past the end of one.
import { paxos } from "#simulations/index";
import { openTarget } from "#programs/webview/player/state/opening";
import { type PlayerState, withStory } from "#programs/webview/player/state/player-state";

export const opened = (scenario: string): PlayerState => openTarget(paxos, { lab: "paxos", scenario });

/** Goes to a step, past the poster and without questions. */
export const at = (story: PlayerState, cursor: number): PlayerState => ({
  ...withStory(story, { poster: false, asking: false }),
  cursor,
});

export const playing = <State extends PlayerState>(state: State, until?: number): State => ({
  ...state,
  playback: { kind: "playing", until },
});

/** Its beats end at steps 1, 3, 4, 5, 6 and 9, and its key steps are 1, 4, 5 and 9. Nothing can follow. */
export const calm = opened("one-leader");
/** Asks about step 10 of 13. Its key steps are 3, 6, 7, 10 and 13. */
export const quiz = opened("tea-or-coffee");
/** Has a rule off. Its key steps are 4, 6 and 9, and it fails at steps 9 and 10, the last. */
export const failing = opened("forgotten-vote");
/** Skips its last step, the 15th. */
export const tailed = opened("by-weight");

/** Presents a story's run as the checker's. */
export const asFound = (story: PlayerState, isDeadEnd = false): PlayerState =>
  withStory(
    { ...story, scenario: { ...story.scenario, steps: 0 }, title: "Found." },
    { found: { text: "", isDeadEnd, undo: calm } },
  );

/** A state with everything that a change of run or position might have to clear. */
export const cluttered = <State extends PlayerState>(state: State): State => ({
  ...playing(state),
  animation: { from: state.cursor - 1, to: state.cursor },
  told: { from: state.cursor - 1, to: state.cursor },
  selected: { kind: "node", node: "Oslo" },
  notice: { text: "Earlier news." },
  compared: calm,
  replaced: calm,
  side: "journal",
});

/** Lists what a change has cleared or stopped in a cluttered state. */
export function clearedBy<State extends PlayerState>(state: State, change: (prev: State) => PlayerState): string {
  const after = change(cluttered(state));
  const fields = ["animation", "told", "selected", "notice", "compared", "replaced", "side"] as const;
  return [...(after.playback.kind === "playing" ? [] : ["playback"]), ...fields.filter((key) => !after[key])].join(" ");
}
