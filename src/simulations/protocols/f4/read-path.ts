// The steps of a read, under the names that the paper's Figure 8 gives them, and their values for a paper's margin.
import type { Watch, Watches } from "../lab-kit";
import type { F4View, ReadActivity } from "./read-activity";
import { blockName, type Message, type MessageOf, nodeIds, sizeOf } from "./state";

export interface Leg {
  readonly state: "idle" | "asked" | "answered" | "failed";
  /** What was asked or, once it is known, the answer. */
  readonly text: string;
}

export type ReadPath = Readonly<Record<"KF1" | "R1" | "R2" | "R4" | "R5", Leg>>;

const ofType = <T extends Message["type"]>(messages: readonly Message[], type: T): readonly MessageOf<T>[] =>
  messages.filter((message): message is MessageOf<T> => message.type === type);

/** `answer` is null for a refusal, and undefined until there is a reply. */
function legOf(isAsked: boolean, question: string, answer: string | null | undefined): Leg {
  if (!isAsked) return { state: "idle", text: "" };
  if (answer === undefined) return { state: "asked", text: question };
  return answer === null ? { state: "failed", text: "failed" } : { state: "answered", text: answer };
}

/** Returns how far the latest read has got within the photo's own cell. */
export function readPathOf({ decodes }: ReadActivity, { steps }: F4View): ReadPath {
  const start = steps.findLastIndex(({ request }) => request?.type === "read");
  const own = start < 0 ? [] : steps.slice(start);
  const sentBy = (id: string): readonly Message[] =>
    own.flatMap(({ node, sent }) => (node === id ? sent.map(({ message }) => message) : []));
  const asked = sentBy(nodeIds.router);
  const heard = own.flatMap(({ node, message }) => (node === nodeIds.router && message ? [message] : []));
  const [location] = ofType(heard, "At");
  const size = sizeOf(location?.range.length ?? 0);
  const delivery = (type: "Bytes" | "Decoded"): string | null | undefined => {
    const [reply] = ofType(heard, type);
    return reply && (reply.bytes === null ? null : size);
  };
  const hasKey = ofType(heard, "KeyIs").some(({ key }) => key !== null);
  const fetches = ofType(sentBy(nodeIds.backoffA), "Read");
  const job = decodes.get(nodeIds.backoffA);
  const fetched = `${fetches.length} asked, ${job?.blocks.length} used`;
  const decoding = { pending: undefined, decoded: fetched, failed: null }[job?.outcome ?? "pending"];
  return {
    KF1: legOf(ofType(asked, "Key").length > 0, "key?", hasKey ? "the key" : undefined),
    R1: legOf(ofType(asked, "Locate").length > 0, "where?", location && blockName(location.range.block)),
    R2: legOf(ofType(asked, "Read").length > 0, "read", delivery("Bytes")),
    R4: legOf(ofType(asked, "Decode").length > 0, "decode", delivery("Decoded")),
    R5: legOf(fetches.length > 0, `${fetches.length} asked`, decoding),
  };
}

function watchOf(name: string, { state, text }: Leg): Watch | undefined {
  if (state === "idle") return undefined;
  // R5's two counts fill both of the margin's lines.
  const lines = text.includes(", ") ? text.replace(", ", ",\n") : `${name}:\n${text}`;
  return { text: lines, tone: state === "failed" ? "bad" : undefined };
}

export const watchesOf = (path: ReadPath): Watches =>
  Object.fromEntries(Object.entries(path).map(([name, leg]) => [name, watchOf(name, leg)]));
