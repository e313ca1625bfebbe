// Describes a step in which an edited copy differs from its original. It uses neither version's narration, which
// describes the original's handlers, but prints messages and fields as they appear in the code.
import { ellipsise, formatCount } from "#base/text";
import { canonicalJson, deepEqual } from "#simulator/kernel/canonical";
import { nodeRef, type Phrase, phrase } from "#simulator/kernel/phrase";
import type { TraceEvent } from "#simulator/kernel/trace";
import type { Packet, World } from "#simulator/kernel/world";

/** What one version's step leaves at the acting node. */
export interface StepEffects {
  readonly state: object;
  readonly sent: readonly Packet<unknown>[];
  readonly timers: readonly string[];
}

interface Versions {
  /** The node's state before the step. */
  readonly before: object;
  readonly own: StepEffects;
  readonly original: StepEffects;
}

const factsMax = 5;
const valueLengthMax = 100;

/** Returns undefined if the versions have the same effects. */
export function describeDeparture(event: TraceEvent, world: World, versions: Versions): Phrase | undefined {
  const { before, own, original } = versions;
  const facts = [
    ...fieldFacts("", before, own.state, original.state),
    ...effectFacts("yours", own, original),
    ...effectFacts("the original", original, own),
  ];
  if (facts.length === 0) return undefined;
  const more = facts.length > factsMax ? ` ${formatCount(facts.length - factsMax, "more difference")} omitted.` : "";
  return phrase`${causeOf(event, world)} Your version departs from the original here. ${facts.slice(0, factsMax).join(" ")}${more}`;
}

function causeOf({ node = "", action, packet }: TraceEvent, { timers }: World): Phrase {
  const self = nodeRef(node);
  if (packet) return phrase`${self} receives ${formatMessage(packet.message)} from ${nodeRef(packet.from)}.`;
  if (action.type === "input") return phrase`${self} receives the request ${formatValue(action.input)}.`;
  if (action.type === "fire")
    return phrase`${self}'s timer “${timers.find(({ id }) => id === action.timer)?.timer ?? ""}” expires.`;
  const verb = action.type === "crash" ? "crashes" : action.type === "restart" ? "restarts" : "takes a step";
  return phrase`${self} ${verb}.`;
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;

const isFlatList = (value: unknown): boolean => Array.isArray(value) && !value.some(isObject);

/** Returns a sentence for each innermost field in which the versions differ. */
function fieldFacts(path: string, before: unknown, own: unknown, original: unknown): readonly string[] {
  if (deepEqual(own, original)) return [];
  if (isObject(own) && isObject(original) && !(isFlatList(own) && isFlatList(original)))
    return Object.keys({ ...own, ...original }).flatMap((key) => {
      const inner = Array.isArray(own) ? `${path}[${key}]` : path === "" ? key : `${path}.${key}`;
      return fieldFacts(inner, isObject(before) ? before[key] : undefined, own[key], original[key]);
    });
  const effect = (after: unknown): string =>
    deepEqual(after, before) ? "leaves it" : `makes it ${formatValue(after)}`;
  return [`${path} was ${formatValue(before)}: yours ${effect(own)}, and the original ${effect(original)}.`];
}

/** Returns a sentence for each message and timer that `one` has and `other` lacks. */
function effectFacts(name: string, one: StepEffects, other: StepEffects): readonly string[] {
  const keyOf = ({ to, message }: Packet<unknown>): string => canonicalJson([to, message]);
  const unmatched = other.sent.map(keyOf);
  const extra = one.sent.filter((packet) => {
    const match = unmatched.indexOf(keyOf(packet));
    if (match >= 0) unmatched.splice(match, 1);
    return match < 0;
  });
  return [
    ...extra.map(({ to, message }) => `Only ${name} sends ${formatMessage(message)} to ${to}.`),
    ...one.timers
      .filter((timer) => !other.timers.includes(timer))
      .map((timer) => `Only ${name} has the timer “${timer}” set.`),
  ];
}

function formatMessage(message: unknown): string {
  if (!isObject(message)) return formatValue(message);
  const { type, ...fields } = message;
  return Object.keys(fields).length === 0 ? String(type) : `${String(type)} ${formatValue(fields)}`;
}

const formatValue = (value: unknown): string => ellipsise(asCode(value), valueLengthMax);

function asCode(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(asCode).join(", ")}]`;
  if (!isObject(value)) return value === undefined ? "absent" : value === "" ? '""' : String(value);
  return `{${Object.entries(value)
    .map(([key, content]) => `${key}: ${asCode(content)}`)
    .join(", ")}}`;
}
