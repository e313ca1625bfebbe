// Builds the lines (*cues*) of a scenario's script. A cue selects the next action, and the protocol determines its
// effects.
import { deepEqual } from "#simulator/kernel/canonical";
import type { ScriptCue } from "#simulator/kernel/step-choosers";
import type { AnyMessage } from "./any-types";
import type * as Contract from "../contract/contract";

export type AnyCue = ScriptCue<unknown, AnyMessage, object>;

const onPacket =
  (kind: "deliver" | "drop" | "duplicate", find: "find" | "findLast" = "find") =>
  (type: string, from: string, to: string): AnyCue => ({
    matches: (action, { packets }) =>
      action.type === kind &&
      action.packet ===
        packets[find]((packet) => packet.message.type === type && packet.from === from && packet.to === to)?.id,
  });

const onNode =
  (kind: "crash" | "restart" | "pause" | "resume") =>
  (node: string): AnyCue => ({ matches: (action) => action.type === kind && action.node === node });

const onLink =
  (kind: "cut" | "heal", isOneWay = false) =>
  (a: string, b: string): AnyCue => ({
    matches: (action) =>
      action.type === kind &&
      action.link.includes(a) &&
      action.link.includes(b) &&
      (action.type === "heal" || action.oneWayFrom === (isOneWay ? a : undefined)),
  });

export const cue = {
  request: (node: string, request: object): AnyCue => ({
    matches: (action) =>
      action.type === "input" &&
      action.node === node &&
      Object.entries(request).every(([key, expected]) =>
        deepEqual((action.input as Readonly<Record<string, unknown>>)[key], expected),
      ),
  }),
  deliver: onPacket("deliver"),
  deliverLatest: onPacket("deliver", "findLast"),
  drop: onPacket("drop"),
  duplicate: onPacket("duplicate"),
  timer: (node: string, timer?: string): AnyCue => ({
    matches: (action, { timers }) =>
      action.type === "fire" &&
      timers.some(
        (armed) => armed.id === action.timer && armed.node === node && (timer === undefined || armed.timer === timer),
      ),
  }),
  crash: onNode("crash"),
  restart: onNode("restart"),
  pause: onNode("pause"),
  resume: onNode("resume"),
  cutLink: onLink("cut"),
  cutOneWay: onLink("cut", true),
  healLink: onLink("heal"),
  bySetting: (setting: string, cues: Readonly<Record<string, Contract.Cue>>): AnyCue => ({
    matches: (action, world, settings) =>
      (cues[String(settings?.[setting])] as AnyCue | undefined)?.matches(action, world, settings) ?? false,
  }),
} satisfies typeof Contract.cue;
