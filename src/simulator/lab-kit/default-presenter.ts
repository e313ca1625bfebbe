// The default way to display a protocol, which shows every field of a state and of a message.
import { formatCount, joinList } from "#base/text";
import { deepEqual } from "#simulator/kernel/canonical";
import { nodeRef, type Phrase, phrase, valueRef } from "#simulator/kernel/phrase";
import type { StateField, Presenter } from "#simulator/views/presenter";

/** `hidden`: fields to omit. `volatile`: fields that are lost in a crash. */
export const defaultPresenter = <S extends object, M extends { readonly type: string }, I extends object>(
  hidden: readonly string[] = [],
  volatile: readonly string[] = [],
): Omit<Presenter<S, M, I>, "rule" | "violation" | "cause"> => ({
  node: (state) => ({
    status: "",
    lines: Object.entries(state)
      .filter(([key]) => !hidden.includes(key))
      .map(([key, content]): StateField => ({
        kept: volatile.includes(key) ? "memory" : "disk",
        label: key,
        value: formatCompact(content),
      })),
  }),
  message: ({ type, ...fields }) => ({
    term: type,
    detail: Object.keys(fields).length === 0 ? "" : formatCompact(Object.values(fields)),
  }),
  request: (request, self) => {
    const fields = Object.entries(request).flatMap(
      ([key, one], at) => phrase`${at > 0 ? " " : ""}${key === "type" ? String(one) : valueRef(formatCompact(one))}`,
    );
    return {
      event: phrase`${nodeRef(self)} receives the request “${fields}”.`,
      command: phrase`Ask ${nodeRef(self)}: ${fields}`,
    };
  },
  timer: (timer) => timer,
  timeout: (_, self) => ({
    event: phrase`${nodeRef(self)}'s timeout expires.`,
    command: phrase`Let ${nodeRef(self)}'s timeout expire`,
  }),
  time: (amount) => `${Math.round(amount)} ms`,
  word: (name) => name,
});

const CHANGES_MAX = 4;
const VALUE_LENGTH_MAX = 40;

function changedFields(before: object, after: object, hidden: readonly string[]): readonly string[] {
  const old = new Map(Object.entries(before));
  const now = new Map(Object.entries(after));
  return Object.keys({ ...before, ...after }).filter(
    (key) => !hidden.includes(key) && !deepEqual(old.get(key), now.get(key)),
  );
}

/** Names the fields that a crash reset. */
export function describeLoss(before: object, after: object, hidden: readonly string[]): Phrase {
  const fields = changedFields(before, after, hidden);
  return fields.length === 0 ? [] : phrase`It loses its ${joinList(fields)}.`;
}

/** Names the fields that a step changed, with their new values where those are short. */
export function describeChanges(self: string, before: object, after: object, hidden: readonly string[]): Phrase {
  const now = new Map(Object.entries(after));
  const changes = changedFields(before, after, hidden).map((key) => {
    const content: unknown = now.get(key) ?? null;
    const value = JSON.stringify(content).replaceAll(/"([\w-]+)"/g, "$1");
    if (Array.isArray(content) && (value.length > VALUE_LENGTH_MAX || value.includes("{")))
      return `${formatCount(content.length, "item")} in ${key}`;
    return value.length > VALUE_LENGTH_MAX ? `a new value of ${key}` : `${key} = ${value}`;
  });
  const more = changes.length > CHANGES_MAX ? [formatCount(changes.length - CHANGES_MAX, "other change")] : [];
  return changes.length === 0
    ? []
    : phrase`${nodeRef(self)} now has ${joinList([...changes.slice(0, CHANGES_MAX), ...more])}.`;
}

/** Formats a value compactly. */
export function formatCompact(content: unknown): string {
  if (content === null || content === undefined || content === "") return "–";
  if (Array.isArray(content)) return content.length === 0 ? "–" : content.map(formatCompact).join(" ");
  return typeof content === "object" ? Object.values(content).map(formatCompact).join(", ") : String(content);
}
