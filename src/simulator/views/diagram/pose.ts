// Draws a message at a given position (a *pose*) along its path. The messages that the current caption is about are
// *travellers*, which together form a *wave*; all others are *strays*.
import type { Packet } from "#simulator/kernel/world";
import type { Rect } from "../draw/geometry";
import type { Route } from "./board/router";
import type { Shape } from "./shapes";

/** An in-flight message whose path has been computed, and which can draw itself. */
export interface MessageDot {
  readonly packet: Packet<unknown>;
  /** The fraction of its path that the message has covered. */
  readonly share: number;
  /** Whether a fault or a delay is holding the message up. */
  readonly held: boolean;
  /** The message is overdue or its receiver is down, so it belongs in the receiver's inbox. */
  readonly inInbox: boolean;
  readonly opacity?: number;
  /** The message's bounds between animations. */
  readonly rect: Rect;
  /** A message that carries a value keeps its label and stays visible, even as a stray. */
  readonly carriesValue: boolean;
  /** Whether it is drawn as an object, such as a token or a photo. */
  readonly hasIcon: boolean;
  readonly route: Route;
  readonly label: string;
  readonly tint: string | undefined;
  /** Whether the picture plays the message down, as it does a heartbeat. */
  readonly isQuiet: boolean;
  /** Whether a card between two logs says what the message is, so that it needs no label. */
  readonly hasCard: boolean;
  shapes(key: string, pose: Pose): WaveShapes;
}

/** `share` is the fraction of the message's path that it has covered. */
interface Pose {
  readonly share: number;
  readonly opacity?: number;
  /** From 0 to 1: how far the message has merged into its receiver, leaving only its labelled arrow. */
  readonly merged?: number;
  /** Whether the current caption is about other messages. */
  readonly isStray?: boolean;
}

/** The layers of a message's drawing. Paths lie beneath the nodes, and bodies and labels above them. */
export interface WaveShapes {
  readonly paths: readonly Shape[];
  readonly bodies: readonly Shape[];
  readonly names: readonly Shape[];
}

export const joinWaveShapes = (parts: readonly WaveShapes[]): WaveShapes => ({
  paths: parts.flatMap(({ paths }) => paths),
  bodies: parts.flatMap(({ bodies }) => bodies),
  names: parts.flatMap(({ names }) => names),
});

/** Draws a message that is not part of the wave. One that waits in an inbox is only counted there (see inbox.ts). */
export function strayShapes(dot: MessageDot): WaveShapes {
  const { packet, share, inInbox, opacity = 1 } = dot;
  return opacity === 0 || inInbox
    ? joinWaveShapes([])
    : dot.shapes(`message ${packet.id}`, { share, opacity, isStray: true });
}

/** Returns a stray's path, which is painted beneath the nodes so that it crosses no label. */
export const strayPaths = (dot: MessageDot): readonly Shape[] => strayShapes(dot).paths;

export function strayMarks(dot: MessageDot): readonly Shape[] {
  const { bodies, names } = strayShapes(dot);
  return [...bodies, ...names];
}

/** Draws one of the messages that the current caption is about. */
export const travellerShapes = (dot: MessageDot, pose: Pose): WaveShapes => dot.shapes(`wave ${dot.packet.id}`, pose);

/** Returns a traveller's pose between animations. */
export const restingPose = ({ share }: MessageDot, hasArrived: boolean): Pose =>
  hasArrived ? { share: 1, merged: 1 } : { share };
