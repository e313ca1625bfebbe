// Builds the views' `Presenter` from the parts of a simulation's definition that describe its nodes and messages, and
// that explain why a run went wrong.
import { nodeRef, phrase } from "#simulator/kernel/phrase";
import type { NodeId } from "#simulator/kernel/protocol";
import type { MessageAppearance, NodeSummary, StateField } from "#simulator/views/presenter";
import { defaultPresenter, describeChanges, describeLoss, formatCompact } from "../default-presenter";
import type { AnyDefinition, AnyMessage, AnyPresenter } from "./any-types";
import { type CallGuard, callOrReject, callWithFallback } from "./call-guard";
import type { Field } from "../contract/contract";
import { handlerErrorOf, reservedFields } from "./definition-handlers";
import { historyFields } from "./definition-history";
import { adaptNarration, failedText, isSingleSystem } from "./definition-narration";
import { rejectRemovedFields } from "./removed-fields";
import { toPhrase } from "./sentences";
import { PublicTrace } from "./traces";

export function adaptPresenter(
  definition: AnyDefinition,
  names: readonly NodeId[],
  calls: CallGuard,
): Omit<AnyPresenter, "violation"> {
  const { status, inspect, label, tints, legend, stamp } = definition;
  const volatile: readonly string[] = Array.isArray(definition.volatile) ? definition.volatile : [];
  const hidden = [...reservedFields, ...historyFields(definition)];
  const plain = defaultPresenter<object, AnyMessage, object>(hidden, volatile);
  const statusOf = (state: object, self: NodeId): Omit<NodeSummary, "lines"> =>
    callOrReject(calls, "status", () => toStatus(status?.(state, self) ?? ""), { status: failedText });
  const linesOf = (state: object, self: NodeId): readonly StateField[] =>
    callOrReject(calls, "inspect", () => toStateFields(inspect?.(state, self) ?? {}, volatile), []);
  const isNarrated = definition.narration?.[isSingleSystem(definition) ? "request" : "delivered"] !== undefined;
  const { rules = {}, displayNames = {} } = definition;
  return {
    ...plain,
    word: (name) => (Object.hasOwn(displayNames, name) ? `${displayNames[name]}` : name),
    rule: (id) => (Object.hasOwn(rules, id) ? rules[id]?.title : undefined) ?? id,
    cause: (id, run) => {
      const trace = new PublicTrace(run);
      const missed = trace.steps.filter(({ index }) => run.missed.some((event) => event.index === index));
      const cause = () => rules[id]?.cause?.(Object.assign(trace, { missed })) ?? "";
      return callWithFallback(calls, () => toPhrase(cause(), Object.keys(trace.states)), []);
    },
    node: (state, self) =>
      handlerErrorOf(state) === undefined
        ? {
            ...(inspect ? { status: "", lines: linesOf(state, self) } : plain.node(state, self)),
            ...(status && { ...statusOf(state, self), quiet: true }),
          }
        : { ...plain.node(state, self), status: "stopped by an error", damaged: true },
    message: (message) =>
      label
        ? callOrReject(calls, "label", () => toMessageAppearance(message, label(message)), {
            term: message.type,
            detail: failedText,
          })
        : fieldsOf(message),
    outcome: ({ self, before, after }) => {
      if (!status && !isNarrated) return describeChanges(self, before, after, hidden);
      const now = handlerErrorOf(after) === undefined ? statusOf(after, self).status : "";
      return now === "" || now === statusOf(before, self).status
        ? []
        : phrase`${nodeRef(self)}'s status is now “${now}”.`;
    },
    ...(!isNarrated && { lost: (before, after) => describeLoss(before, after, hidden) }),
    ...(tints && { tints }),
    ...(legend && { legend }),
    ...(stamp && {
      stampTitle: `${stamp.title}`,
      stamp: (state, self) => callWithFallback(calls, () => `${stamp.text(state, self)}`, failedText),
    }),
    ...adaptNarration(definition, names, calls),
  };
}

function toStatus(status: ReturnType<NonNullable<AnyDefinition["status"]>>): Omit<NodeSummary, "lines"> {
  if (typeof status !== "object") return { status: `${status}` };
  const { text, tint, damaged } = status;
  return { status: `${text}`, ...(tint && { tint: `${tint}` }), ...(damaged && { damaged: true }) };
}

function toStateFields(fields: object, volatile: readonly string[]): readonly StateField[] {
  const rows: readonly Field[] = Array.isArray(fields)
    ? fields
    : Object.entries(fields).map(([label, value]) => ({ label, value, volatile: volatile.includes(label) }));
  return rows.map((row) => ({
    label: `${row.label}`,
    value: formatCompact(row.value),
    kept: row.volatile ? "memory" : "disk",
    ...(row.tint && { tint: `${row.tint}` }),
  }));
}

function toMessageAppearance(
  { type }: AnyMessage,
  look: ReturnType<NonNullable<AnyDefinition["label"]>>,
): MessageAppearance {
  if (typeof look !== "object" || look === null) return { term: type, detail: `${look ?? ""}` };
  rejectRemovedFields("label", look);
  const { name = type, detail = "", says, tint } = look;
  return { term: `${name}`, detail: `${detail}`, ...(says && { says }), ...(tint && { tint }) };
}

/** Labels a message with its fields. Their names are included only if there are several. */
function fieldsOf({ type, ...content }: AnyMessage): MessageAppearance {
  const fields = Object.entries(content);
  const text = (value: unknown): string =>
    typeof value === "object" && value !== null ? `[${formatCompact(value)}]` : formatCompact(value);
  return {
    term: type,
    detail: fields
      .map(([key, value]) => (fields.length === 1 ? formatCompact(value) : `${key}=${text(value)}`))
      .join(" "),
  };
}
