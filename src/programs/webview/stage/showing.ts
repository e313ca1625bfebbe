// What a guide's page asks its stage to show, and what the stage reports back.
import type { PlacedSwitch, Scene, GuideScenes, Switch } from "#reading/model/scene";
import type { LabTarget } from "#programs/wire/run";
import type { ReadingPlace } from "../follow/cursor";
import type { ReadableStore } from "../platform/store";
import type { HandoverPort } from "./handover";

/** A run that the reader has seen go wrong without a rule. */
export interface SeenFailure {
  /** The guide's sentence that they crossed out. Absent if they crossed out the paper's. */
  readonly sentence?: string | undefined;
  readonly harm: string;
  /** At the state that shows the harm. */
  readonly run: LabTarget;
}

export interface PointedWord {
  readonly text: string;
  /** Whether the guide's cast gives it a colour. */
  readonly isValue: boolean;
}

/** Lets a passage move its picture. */
export interface Pacing {
  readonly place: ReadableStore<ReadingPlace>;
  /** The word of the passage that is under the pointer. */
  readonly word: ReadableStore<PointedWord | undefined>;
  /** Lights the phrase that the picture shows, or none for -1. */
  readonly light: (phrase: number) => void;
  /** Whether the picture is going to take another step by itself. */
  readonly isAdvancing: ReadableStore<boolean>;
  readonly isPaused: boolean;
  /** The state in which the reader has paused a clip. */
  readonly pausedAt?: number | undefined;
  /** Leaves the picture to the reader, until they press a phrase. */
  readonly pause: () => void;
  /** Starts again, and goes through every phrase, wherever the text is. */
  readonly play: () => void;
  /** Reports whether the picture shows its last frame and, for a clip, its state. */
  readonly reportEnd: (isAtEnd: boolean, frame?: number) => void;
}

export interface Showing {
  /** A new id starts the scene afresh. */
  readonly id: number;
  /** It need not be one of the guide's own. */
  readonly scene: Scene;
  /** Otherwise the scene opens at its end. */
  readonly plays: boolean;
  /** Whether the scene's question is open. */
  readonly isAsking: boolean;
  /** Whether a run's last caption gives the outcome for its people, instead of describing the last step. */
  readonly tellsEnding?: boolean | undefined;
  /** The switch that the reader has flipped, whether off or on. Its pair of runs takes the scene's place. */
  readonly crossedOut?: PlacedSwitch | undefined;
  /** Whether the reader pressed something to see this, rather than scrolled to it. Only then is it read aloud. */
  readonly isRequested?: boolean | undefined;
  /** The heading of the passage's section. */
  readonly topic?: string | undefined;
  /** For a link's scene: the scene of the passage that holds the link. */
  readonly holder?: Scene | undefined;
  /** Absent if the scene is shown away from its passage. */
  readonly pacing?: Pacing | undefined;
  /** Shows under the flipped switch why its rule is needed. Without it, the stage has to. */
  readonly explain?: ((cause: string) => void) | undefined;
}

/** An image's URL, or the reason why there is none. */
export type Still = { readonly url: string } | { readonly absence: string };

/** The pictures of the scenes that show an image or a figure of the paper. */
export interface Stills {
  loaded(scene: Scene): Still | undefined;
  /** Never rejects. */
  load(scene: Scene): Promise<Still>;
}

export interface StageProps extends GuideScenes {
  readonly stills: Stills;
  readonly showing: Showing;
  /** Called when a crossed-out rule's failure comes on the stage. */
  readonly failed: (rule: { readonly lab: string; readonly id: string; readonly seen: SeenFailure }) => void;
  /** Called for a scene that is shown, prepared or dragged, with those of its switches whose rules its run lacks. */
  readonly startOff: (scene: Scene, switches: readonly Switch[]) => void;
  /** Flips the switch back. */
  readonly restore: () => void;
  /** Called when the reader has won the scene's turn. */
  readonly won: () => void;
  readonly pane: HandoverPort;
}
