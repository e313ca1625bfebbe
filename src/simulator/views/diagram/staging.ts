// The interface between `composeKeyframe`, which chooses the messages and the callout to show for a step (`Cues`), and
// the diagram's layout, which positions them (`Staging`).
import type { NodeId } from "#simulator/kernel/protocol";
import type { Packet } from "#simulator/kernel/world";
import type { Rect } from "../draw/geometry";
import type { Subjects } from "./board/contract";
import type { MessageDot } from "./pose";
import type { Shape } from "./shapes";

/** What to highlight at a scenario's key step or at a violation. */
export type Focus = Subjects & {
  readonly nodes: readonly NodeId[];
  /** The callout's text. If it is empty, the highlighted items only get a ring. */
  readonly callout: string;
  /** The node that took the step. */
  readonly actor: NodeId | undefined;
} & (KeyStepClues | ViolationClues);

interface KeyStepClues {
  readonly tone: "key";
  /** The diagram before the step. Whatever has changed since then is highlighted. */
  readonly before: Readonly<Record<"ground" | "bodies", readonly Shape[]>>;
}

interface ViolationClues {
  readonly tone: "violation";
}

/** The messages that the current caption is about. */
export interface Wave {
  readonly travellers: readonly MessageDot[];
  /** Whether the messages have been delivered. Their arrows then stay, with a label on one of them. */
  readonly hasArrived: boolean;
}

/** A message that is no longer in flight. */
export interface PastMessage {
  readonly packet: Packet<unknown>;
  readonly isLost: boolean;
  /** Whether to leave it out if it would crowd the picture. */
  readonly isOptional: boolean;
}

/** The drawing of past messages that share a label. `packet` is the first of them, and `rect` bounds the label. */
export interface PastArrow {
  readonly packet: Packet<unknown>;
  readonly rect: Rect;
  readonly lines: readonly Shape[];
  readonly label: readonly Shape[];
  readonly description: string;
}

export interface Cues {
  /** Earlier messages to draw, in groups that are numbered in this order. */
  readonly past?: readonly (readonly PastMessage[])[] | undefined;
  /** The messages that the current caption is about. */
  readonly wave: readonly MessageDot[];
  readonly hasArrived: boolean;
  /** The other messages that stay visible. */
  readonly strays: readonly MessageDot[];
  readonly focus: Focus | undefined;
  /** Whether to show a callout that the simulation itself declares. */
  readonly showsOwnCallout: boolean;
}

export interface Staging {
  readonly past: readonly PastArrow[];
  readonly wave: Wave;
  readonly strays: readonly MessageDot[];
  /** At most one callout, with its pointer and rings. */
  readonly callout: readonly Shape[];
}
