// Whether the player's run advances by itself, as a state machine. Stories and turns each have their own clock, which
// ticks only while the state is "playing".

export type Playback =
  /** A story stops at the state `until`, if that is given. */
  | { readonly kind: "playing"; readonly until?: number | undefined }
  /** The run waits for the user, whose next move sets it going. */
  | { readonly kind: "paused" }
  /** The user has stopped a turn's clock, and can make several moves at one instant. */
  | { readonly kind: "held" };

type PlaybackEvent =
  /** The user has asked for the run to play. */
  | { readonly kind: "play"; readonly until?: number | undefined }
  /** The user has paused a turn, or has stepped through it. */
  | { readonly kind: "hold" }
  /** The run needs the user, or something else has their attention. */
  | { readonly kind: "pause" }
  /** A move has given the run something to do. */
  | { readonly kind: "resume" }
  /** Another run has taken this one's place. */
  | { readonly kind: "reset" };

export const initialPlayback: Playback = { kind: "paused" };

function update(playback: Playback, event: PlaybackEvent): Playback {
  switch (event.kind) {
    case "play":
      return { kind: "playing", until: event.until };
    case "hold":
      return { kind: "held" };
    case "pause":
      return playback.kind === "playing" ? { kind: "paused" } : playback;
    case "resume":
      return playback.kind === "paused" ? { kind: "playing" } : playback;
    case "reset":
      return initialPlayback;
  }
}

interface Playable {
  readonly playback: Playback;
}

export const withPlayback = <State extends Playable>(state: State, event: PlaybackEvent): State => ({
  ...state,
  playback: update(state.playback, event),
});

export const pause = <State extends Playable>(state: State): State => withPlayback(state, { kind: "pause" });

export const isPlaying = ({ playback }: Playable): boolean => playback.kind === "playing";

export const isHeld = ({ playback }: Playable): boolean => playback.kind === "held";
