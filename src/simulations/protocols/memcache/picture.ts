// The databases above, the caches below, and the web servers between them. Numbered arrows tell the latest episode.
import { type Board, type BoardArrow, type BoardFocus, type CellMark, draw, type Step, type View } from "../lab-kit";
import { messageLabel } from "./narration";
import {
  displayNames,
  faceOf,
  isDatabase,
  isRemoteRegion,
  type MemcacheTypes,
  type State,
  tintOf,
  valueName,
  versionOf,
  webServers,
} from "./state";

const { board, callout, cell, column, person, pin, plot, server, store } = draw;

type Facts = View<MemcacheTypes>;
type Event = Step<MemcacheTypes>;

const maxArrows = 5;
/** The gap between the databases has no room for the value as well. */
const replicationLabel = "copy";
const names: Readonly<Record<string, string>> = displayNames;

const quoted = (value: Parameters<typeof valueName>[0]) => `“${valueName(value)}”`;
const isRefusal = ({ message, cited }: Event) => message?.type === "Set" && cited.includes("leases");
const isDatabaseDelete = ({ message, envelope }: Event) => message?.type === "Delete" && envelope?.from === "DB";
const isEmpty = ({ value, token, marker }: State) => !value && !token && !marker;
const usesGutter = ({ whole }: Facts): boolean =>
  whole.steps.some(({ node, sent }) => node === "Gutter" || sent.some(({ to }) => to === "Gutter"));

/** Names a lease after the web server that received it. */
function leaseName(token: number, { steps }: Facts): string {
  const holders = steps
    .flatMap(({ sent }) => sent)
    .flatMap(({ to, message }) => (message.type === "Miss" && message.token === token ? [to] : []));
  return new Set(holders).size === 1 ? `${holders[0]}'s lease` : "shared lease";
}

/** Returns the label of the arrow that a step leaves behind. Questions and acknowledgements leave none. */
function deedOf(step: Event, view: Facts): string | undefined {
  const { message, node = "", previous } = step;
  switch (message?.type) {
    case "Delete": {
      const before = previous.stateOf(node);
      if (isEmpty(before)) return undefined;
      return before.token && view.rules.leases ? `cancels ${leaseName(before.token, view)}` : "deletes";
    }
    case "Set":
      return `${isRefusal(step) ? "offers" : "stores"} ${quoted(message.value)}${message.value === step.stateOf("DB").value ? "" : ", late"}`;
    case "Put":
      return `stores ${quoted(message.value)}`;
    case "Marker":
      return message.present ? "finds marker" : undefined;
    case "Miss":
      // With more servers, there is no room for it beside the set that follows.
      return isRemoteRegion(view) || usesGutter(view) ? undefined : "miss";
    case "Select":
      return view.resting && view.switched === "tokenRate" ? "fetches it" : undefined;
    case "Hit":
      return `hit: ${quoted(message.value)}`;
    case "Row":
    case "Wait":
    case "Update":
      return messageLabel(message).says;
    case "Replicate":
      return replicationLabel;
    default:
      return undefined;
  }
}

/** Returns the index of the step in which a deed took effect. A value is read when the reply is sent. */
function momentOf({ message, envelope, index }: Event, { steps }: Facts): number {
  if (message?.type !== "Row" && message?.type !== "Hit") return index;
  return steps.find(({ sent }) => sent.some(({ id }) => id === envelope?.id))?.index ?? index;
}

/** Whether a write arrives once the last read is over, so that the two have nothing to do with each other. */
const changesSubject = ({ message }: Event, last: Event | undefined): boolean =>
  (message?.type === "Update" || message?.type === "Replicate") &&
  (last?.message?.type === "Hit" || last?.message?.type === "Set");

/** Returns the steps that explain a switch's outcome, for the rules whose decision is over by the last episode. */
function causesOf(view: Facts): readonly Event[] | undefined {
  const { resting, switched, steps } = view;
  const decision = resting?.decision;
  if (!decision) return undefined;
  const isReply = ({ envelope }: Event) => decision.sent.some(({ id }) => id === envelope?.id);
  const isRefill = ({ message }: Event) =>
    message?.type === "Select" || (view.rules.tokenRate && message?.type === "Set");
  if (switched === "tokenRate")
    return steps.filter((step) => isRefill(step) || isReply(step) || step.message?.type === "Hit");
  if (switched !== "leases") return undefined;
  const removal = steps.findLast(
    (step) => step.index < decision.index && step.message?.type === "Delete" && deedOf(step, view),
  );
  const read = steps
    .slice(decision.index)
    .findLast(({ message }) => message?.type === "Hit" || message?.type === "Row");
  return [removal, decision, read].filter((step) => step !== undefined);
}

/** The latest steps that leave an arrow. A new episode also begins when two nodes would get a second arrow. */
function episodeOf(view: Facts): readonly Event[] {
  const linkOf = ({ envelope, message }: Event) =>
    [envelope?.from, envelope?.to, message?.type === "Set" && !isRemoteRegion(view) && !usesGutter(view)]
      .map(String)
      .sort()
      .join();
  let episode: readonly Event[] = [];
  const deeds = view.steps.filter((one) => deedOf(one, view));
  for (const step of deeds.toSorted((one, other) => momentOf(one, view) - momentOf(other, view))) {
    const isOver =
      episode.length === maxArrows ||
      changesSubject(step, episode.at(-1)) ||
      episode.some((one) => linkOf(one) === linkOf(step));
    // A delete from the database stays beside the refill that it caused, and a marker beside the detour.
    const cause = episode
      .slice(-1)
      .filter((one) => (isDatabaseDelete(one) || one.message?.type === "Marker") && linkOf(one) !== linkOf(step));
    episode = [...(isOver ? cause : episode), step];
  }
  return episode;
}

function contentOf(id: string, episode: readonly Event[], view: Facts): Omit<CellMark, "kind" | "id"> {
  const { value, marker, token } = view.stateOf(id);
  if (view.down.includes(id)) return { text: "down", state: "empty" };
  if (value) {
    const earlier = view.steps.map(({ previous }) => previous.stateOf(id).value).findLast((one) => one !== value);
    const was = isDatabase(id) && earlier ? `was ${quoted(earlier)}` : undefined;
    const detail = value === view.stateOf("DB").value ? was : "out of date";
    return { text: quoted(value), short: valueName(value), detail, tint: tintOf(value) };
  }
  if (marker) return { text: "marker", state: "selected" };
  const lease = { short: "lease", icon: "ticket", detail: "to fill the cache" } as const;
  if (token) return { ...lease, text: leaseName(token, view), state: "selected" };
  const last = episode.findLast((step) => step.node === id && !isRefusal(step));
  const cancelled = last?.previous.stateOf(id).token;
  if (cancelled) return { ...lease, text: leaseName(cancelled, view), state: "discarded" };
  const removed = last?.message?.type === "Delete" ? last.previous.stateOf(id) : undefined;
  if (removed?.marker) return { text: "marker", detail: "deleted", state: "discarded" };
  if (removed?.value)
    return { text: quoted(removed.value), detail: "deleted", tint: tintOf(removed.value), state: "discarded" };
  return { text: id === "Pool" ? "no marker" : "empty", state: "empty" };
}

function webServer(id: string, view: Facts) {
  const { phase, seen, wrote } = view.stateOf(id);
  const isWriting = phase === "mark" || phase === "update" || phase === "delete";
  const reader = seen && view.resting && isRemoteRegion(view) ? `got ${quoted(seen)}` : "reader";
  const idle = seen ? reader : wrote ? "writer" : "";
  const role = phase === "idle" ? idle : isWriting ? "writes" : phase === "wait" ? "waits" : "reads";
  return pin(
    id === "Bob" ? [0, 0.17] : [0.83, 1],
    [0.38, 0.59],
    person(id, {
      role,
      face: faceOf(id),
      mood: view.violation?.on.includes(id) ? "shocked" : undefined,
      nameAt: "below",
    }),
  );
}

function focus(episode: readonly Event[], view: Facts): BoardFocus | undefined {
  const db = view.stateOf("DB");
  const isBehind = ({ value }: State) => value !== null && versionOf(value) < versionOf(db.value);
  const isStale = (id: string) => isBehind(view.stateOf(id)) && !view.down.includes(id);
  const refusal = episode.findLast(isRefusal);
  if (refusal) {
    const set = refusal.message?.type === "Set" ? refusal.message : undefined;
    const isOld = set?.value !== db.value;
    const isCancelled = episode.some(
      ({ message, node, previous }) =>
        message?.type === "Delete" && node === "Cache" && previous.stateOf(node).token === set?.token,
    );
    return {
      on: ["Cache value"],
      title: `The cache refuses ${refusal.envelope?.from}'s ${isOld ? "outdated" : "late"} copy`,
      text: isCancelled
        ? "A miss earns a lease to fill the cache, but a write cancels it."
        : "Its lease is no longer valid.",
    };
  }
  if (isStale("Gutter") && !view.settings.gutterDeletes)
    return { on: ["Gutter value"], title: "Gutter is stale", text: "It gets no deletes, so the entry has to expire." };
  return undefined;
}

export function picture(_: unknown, view: Facts): Board<MemcacheTypes["message"]> {
  const episode = causesOf(view) ?? episodeOf(view);
  const servers = view.nodes.filter((id) => !webServers.includes(id) && (id !== "Gutter" || usesGutter(view)));
  const reach = servers.length > 2 ? 0.16 : 0.19;
  const centres: Readonly<Record<string, number>> = view.nodes.includes("Replica")
    ? { Gutter: 0.16, Pool: 0.84, Replica: 0.76, DB: 0.24 }
    : { Gutter: 0.16 };
  const cards = servers.map((id) => {
    const x = centres[id] ?? 0.5;
    const holds = cell(`${id} value`, contentOf(id, episode, view));
    const queries = view.steps.filter(({ node, message }) => node === id && message?.type === "Select").length;
    const region = id === "DB" && view.nodes.includes("Replica") ? "master region" : "";
    const role =
      queries > 1 ? `${queries} queries` : queries === 1 && view.switched === "tokenRate" ? "1 query" : region;
    const look = { holds, name: names[id], nameAt: "above", role } as const;
    const across = [x - reach, x + reach] as const;
    return isDatabase(id) ? pin(across, [0, 0.28], store(id, look)) : pin(across, [0.76, 1], server(id, look));
  });
  const routeOf = (type: string) =>
    (type === "Set" || (type === "Hit" && view.switched === "tokenRate")) && servers.length === 2 ? "elbow" : undefined;
  const arrows = episode.flatMap((step, nth): BoardArrow[] => {
    const { envelope, message, index } = step;
    if (!envelope || !message) return [];
    const look = { text: deedOf(step, view), badge: `${nth + 1}`, tint: messageLabel(message).tint };
    const state = isRefusal(step) ? "refused" : undefined;
    return [
      { ...look, id: `deed ${index}`, from: envelope.from, to: envelope.to, state, route: routeOf(message.type) },
    ];
  });
  const spare = cell("Gutter", { text: "Gutter (spare)", short: "Gutter", state: "empty", size: "small", faint: true });
  // The guide asks where a dead server's readers should go, so it shows Gutter only once it may be needed.
  const showsSpare = view.telling !== "no-spare" || (view.live && view.down.length > 0);
  const standby = !usesGutter(view) && showsSpare && pin([0.04, 0.22], 1, spare);
  const unanswered = webServers
    .filter((id) => view.down.includes("Cache") && view.stateOf(id).phase === "get")
    .map((from): BoardArrow => ({ id: `${from} unanswered`, from, to: "Cache", text: "no answer", state: "lost" }));
  const diagram = plot("system", [...cards, standby, ...webServers.map((id) => webServer(id, view))], { height: 420 });
  return board(column([diagram, callout(focus(episode, view))], { gap: "tight" }), {
    description: servers
      .map((id) => {
        const { text, state } = contentOf(id, episode, view);
        return `${id}: ${text}${state === "discarded" ? " is gone" : ""}.`;
      })
      .join(" "),
    arrows: view.live && !view.violation ? [] : [...arrows, ...unanswered],
    omits: usesGutter(view) || standby ? [] : ["Gutter"],
    message: ({ type }) => ({
      ...(type === "Replicate" && !view.live && { text: replicationLabel }),
      route: routeOf(type),
      hidden: view.resting !== undefined,
      quiet: type === "Deleted" || type === "Stored" || type === "Applied",
      icon: type === "Set" && !isRemoteRegion(view) ? "ticket" : undefined,
    }),
  });
}
