// Exports a run's trace as JSON: each event with its causes, vector clock and narration.
import { phraseToText } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { TraceEvent } from "#simulator/kernel/trace";
import { stepText } from "../narration";
import type { Presenter } from "../presenter";
import type { RunTrace } from "../run-trace";
import type { RunVerdict } from "../verdicts";

/** `run` identifies how to reproduce the run, and `verdicts` are its final ones. Steps are numbered from 1. */
export function traceJson(trace: RunTrace, presenter: Presenter, run: object, verdicts: readonly RunVerdict[]): string {
  const { nodes } = trace.model;
  const data = {
    format: "idsrg-trace",
    version: 1,
    run,
    nodes,
    properties: verdicts.map(({ property, status, step, caveat }) => ({
      property,
      decidedAfterStep: status === "unchecked" ? null : (step ?? null),
      status,
      caveat,
    })),
    events: trace.events.map((event) => eventData(event, trace, presenter)),
  };
  return `${JSON.stringify(data, null, 2)}\n`;
}

function eventData(event: TraceEvent, { model, worlds }: RunTrace, presenter: Presenter): object {
  return {
    step: event.index + 1,
    at: event.at,
    node: event.node ?? null,
    action: event.action,
    received: event.action.type === "deliver" ? (event.packet ?? null) : null,
    sent: event.sent,
    causes: event.causes.map((cause) => cause + 1),
    clock: clockOf(event, model.nodes),
    says: stepText(event, worlds, presenter),
    why: event.explanations.map(({ rule, section, phrase }) => ({
      rule,
      section,
      says: phraseToText(phrase, (name) => presenter.word(name)),
    })),
  };
}

/** Returns null for a network event, which has no node. */
const clockOf = (event: TraceEvent, nodes: readonly NodeId[]): Readonly<Record<string, number>> | null =>
  event.node === undefined ? null : Object.fromEntries(nodes.map((node, at) => [node, event.vector[at] ?? 0]));
