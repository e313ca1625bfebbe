// Two datacentres, in which each write hangs from those that it depends on. Below them, each client's screen shows what
// it last read or wrote.
import {
  type Board,
  type BoardArrow,
  type BoardFocus,
  type CellMark,
  draw,
  joinList,
  type Mark,
  type View,
} from "../lab-kit";
import { findPrematureWrite } from "./properties";
import {
  clients,
  type CopsTypes,
  type Entry,
  faceOf,
  formatNumber,
  formatVersion,
  includesVersion,
  isInWestDatacentre,
  primaryFor,
  replica,
  servers,
  slot,
  visibleEntry,
  type Write,
} from "./state";
import { keysInOrder, markOf, rivalSlot, tethers, versionsAt } from "./tethers";

const { board, callout, cell, column, person, row, server, space } = draw;

const looks: Readonly<Record<string, Partial<CellMark>>> = {
  coast: { icon: "photo" },
  "has photo": { text: "Album has photo", short: "Has photo" },
  empty: { text: "Empty album", short: "Empty" },
};
/** Each write has its own colour. */
const content = ({ value, call }: Write) => ({ ...(looks[value] ?? { text: value }), tint: call || undefined });

/** The writes that reached a datacentre before something that they depend on, and were held back. */
const overtakings = ({ steps }: View<CopsTypes>) =>
  steps.flatMap(({ node, message, stateOf }) => {
    if (!node || message?.type !== "PutAfter") return [];
    const { entry } = message;
    const need = entry.nearest.find(
      ({ key, version }) => !includesVersion(stateOf(primaryFor(key, isInWestDatacentre(node))).entries, version),
    );
    return need && !includesVersion(stateOf(node).entries, entry.version) ? { node, entry, need } : [];
  });

function focus(view: View<CopsTypes>): BoardFocus | undefined {
  const { stateOf } = view;
  for (const node of servers)
    for (const { entry, needs } of stateOf(node).pending) {
      const awaited = joinList([...new Set(needs.map((need) => `the ${need.key}`))]);
      const text = `It stays hidden until ${awaited} arrives.`;
      return { on: [slot(node, entry.key)], title: `The new ${entry.key} waits`, text };
    }
  for (const client of clients)
    for (const read of stateOf(client).reads.filter(({ version }) => version > 0))
      return {
        on: [slot(client, read.key)],
        title: "A second round",
        text: `The other result depends on a newer ${read.key}.`,
      };
  const last = overtakings(view).at(-1);
  if (!last || view.live || !view.rules.exactVersion) return undefined;
  const held = last.entry.key;
  const awaited = last.need.key;
  const text = `It was hidden until the ${awaited} had arrived.`;
  return { on: [slot(last.node, held)], title: `The ${held} waited for its ${awaited}`, text };
}

/** Keeps on screen the route of a write that has overtaken a dependency, the tethers and a bad link. */
function arrows(view: View<CopsTypes>): BoardArrow[] {
  const { stateOf } = view;
  const early = findPrematureWrite(view);
  const crossing = (key: string, near: string) => ({
    id: `${replica(key, near)} crossing`,
    from: slot(primaryFor(key, !isInWestDatacentre(near)), key),
    to: replica(key, near),
  });
  const last = early ? { ...early, need: early.missing } : view.live ? undefined : overtakings(view).at(-1);
  const late = last && stateOf(primaryFor(last.need.key, isInWestDatacentre(last.node))).entries;
  const arrived = late?.find(({ version }) => version === last?.need.version);
  // With three keys, the labelled routes would bury the tethers.
  const overtakers =
    last && view.settings.workload !== "chain"
      ? [
          { ...crossing(last.entry.key, last.node), tint: last.entry.call, text: "arrived first" },
          ...(arrived ? [{ ...crossing(arrived.key, last.node), tint: arrived.call, text: "arrived last" }] : []),
        ]
      : [];
  if (!early) return [...overtakers, ...tethers(view)];
  const from = slot(early.node, early.entry.key);
  const to = replica(early.missing.key, early.node);
  const shortcuts = (view.switched === "exactVersion" ? early.entry.nearest : []).flatMap(({ key }): BoardArrow[] => {
    const node = primaryFor(key, isInWestDatacentre(early.node));
    const look = { route: "straight", tint: early.entry.call, text: "settles for it" } as const;
    return versionsAt(node, key, view).rival ? [{ id: "shortcut", from, to: rivalSlot(node, key), ...look }] : [];
  });
  return [...overtakers, ...shortcuts, { id: "broken link", from, to, state: "broken" }];
}

/** Lists, in order, each time that a client read or wrote a version other than the one on its screen. */
function sightingsIn({ steps }: View<CopsTypes>) {
  const sightings: { client: string; verb: string; entry: Entry }[] = [];
  for (const { node, message, stateOf } of steps) {
    const client = clients.find((one) => one === node);
    if (!client) continue;
    const isWrite = message?.type === "Stored";
    for (const entry of isWrite ? [message.entry] : stateOf(client).results) {
      const shown = sightings.findLast((one) => one.client === client && one.entry.key === entry.key);
      if (shown?.entry.version !== entry.version) sightings.push({ client, verb: isWrite ? "set" : "read", entry });
    }
  }
  return sightings;
}

/** Draws what a client has read of one key in words. A missing value is wrong if a later write refers to it. */
function speltOut(id: string, key: string, entry: Entry | undefined, isReferredTo: boolean): CellMark {
  if (!entry) return cell(id, { state: "unused" });
  if (entry.version > 0) return cell(id, { ...content(entry), detail: key, state: "context" });
  return isReferredTo
    ? cell(id, { text: "not found", detail: key, state: "wrong" })
    : cell(id, { text: `no ${key} yet`, state: "empty" });
}

export function picture(_: unknown, view: View<CopsTypes>): Board<CopsTypes["message"]> {
  const { stateOf } = view;
  const keys = keysInOrder(view);
  const early = findPrematureWrite(view);
  const sightings = sightingsIn(view);
  const isNumbered = !keys.includes("photo") && !view.live;
  const isChain = view.settings.workload === "chain";
  // A switch's harm has to be legible, so Bob's screen has words in place of version numbers, and Alice's room.
  const isSpeltOut = isChain && view.switched !== undefined;
  const width = isNumbered ? 1.4 : 1;
  const isWritten = (key: string) => servers.some((node) => stateOf(node).entries.some((one) => one.key === key));

  // A tether leaves from the middle of a cell, which must be wide enough for it to clear the node's name above.
  const cellSize = { size: isChain || !view.live ? "medium" : "large", width: isChain || view.live ? 1 : 1.7 } as const;

  function versionCell(id: string, node: string, entry: Entry): CellMark {
    const look = {
      ...content(entry),
      ...(isChain && { short: formatNumber(entry.version) }),
      ...(isSpeltOut && entry.value === "renamed" && { text: "Bob's album" }),
      detail: formatVersion(entry),
      ...cellSize,
    } as const;
    if (includesVersion(stateOf(node).entries, entry.version)) {
      const isVisible = visibleEntry(stateOf(node), entry.key).version === entry.version;
      return cell(id, { ...look, state: isVisible ? "final" : "discarded" });
    }
    return cell(id, {
      ...look,
      icon: undefined,
      text: "held back",
      short: formatNumber(entry.version),
      state: "pending",
    });
  }

  function stored(node: string, key: string): Mark {
    const { main, rival, hasRoomForRival } = versionsAt(node, key, view);
    const { value } = visibleEntry(stateOf(node), key);
    const absence = isWritten(key) ? `no ${key} yet` : `no ${key}`;
    const first = main
      ? versionCell(slot(node, key), node, main)
      : cell(slot(node, key), {
          ...cellSize,
          state: "empty",
          text: value === "not found" ? absence : `${key}: ${value}`,
          short: isChain || value === "not found" ? "–" : value,
        });
    if (!hasRoomForRival) return column([first]);
    const id = rivalSlot(node, key);
    const second = rival ? versionCell(id, node, rival) : cell(id, { ...cellSize, state: "unused" });
    return isChain ? row([first, second], { gap: "tight" }) : column([first, second], { gap: "tight" });
  }

  /** A node has a card for each of its keys, so that every tether points upwards. */
  function datacentre(title: string, isWest: boolean): Mark {
    const owners = keys.map((key) => primaryFor(key, isWest));
    const cards = keys.map((key, nth) => {
      const node = primaryFor(key, isWest);
      const look = { holds: stored(node, key), nameAt: isChain ? "beside" : "above" } as const;
      return owners.indexOf(node) === nth
        ? server(node, look)
        : server(`${key} card ${node}`, { ...look, node, name: node });
    });
    const idle = servers.filter((node) => isInWestDatacentre(node) === isWest && !owners.includes(node));
    return column([...cards, ...idle.map((node) => server(node, { role: "idle", holds: column([]) }))], {
      title,
      gap: isChain && !view.live ? "wide" : undefined,
    });
  }

  function screen(client: string) {
    const seen = sightings.filter((one) => one.client === client).map(({ entry }) => entry);
    const isLocal = early && isInWestDatacentre(early.node) === isInWestDatacentre(client);
    const isMisled = isLocal && includesVersion(seen, early.entry.version);
    const cells = keys.map((key) => {
      const entry = seen.findLast((one) => one.key === key);
      const size = key === "photo" || !keys.includes("photo") ? "medium" : "small";
      if (isSpeltOut) return speltOut(slot(client, key), key, entry, isMisled === true);
      if (isChain && isMisled && entry?.version === 0 && key === "photo")
        return cell(slot(client, key), { size: "tiny", icon: "broken photo", state: "wrong" });
      if (isChain)
        return cell(slot(client, key), {
          size: "tiny",
          ...(entry
            ? {
                text: entry.version > 0 ? formatNumber(entry.version) : "–",
                tint: content(entry).tint,
                state: "context",
              }
            : { state: "unused" }),
        });
      if (!entry && key === "photo" && isMisled && early.missing.key === key)
        return cell(slot(client, key), { icon: "broken photo" });
      if (!entry) return cell(slot(client, key), { size, width, state: "unused" });
      const nth = sightings.findLastIndex((one) => one.client === client && one.entry === entry);
      const earlier = view.live ? undefined : seen.filter((one) => one.key === key).at(-2);
      const deed = earlier && keys.includes("ACL") ? "second round" : `${sightings[nth]?.verb} ${key}`;
      const isGuarded = view.resting && client === "Bob" && entry.value === "private";
      const isOpen = seen.findLast((one) => one.key === "ACL")?.version === 0;
      const access = isOpen ? "shown to Bob" : "hidden from Bob";
      const detail = isGuarded ? access : isNumbered ? `${nth + 1}. ${deed}` : key;
      return cell(slot(client, key), {
        detail,
        ...content(entry),
        size,
        width,
        state: isGuarded && isOpen ? "wrong" : "context",
        replaced: earlier?.value,
      });
    });
    if (isSpeltOut && client === "Alice") return person(client, { face: faceOf(client), nameAt: "below" });
    return person(client, { face: faceOf(client), holds: (isChain ? row : column)(cells) });
  }

  return board(
    column([
      row([datacentre("West datacentre", true), space(), datacentre("East datacentre", false)]),
      row([screen("Alice"), callout(focus(view)), view.live && space(), screen("Bob")]),
    ]),
    {
      description: servers
        .map((node) => `${node} has ${joinList(stateOf(node).entries.map(formatVersion)) || "no writes"}.`)
        .join(" "),
      arrows: arrows(view),
      message: (message, from, to) => {
        const carried = (write: Write) => (view.live ? { tint: content(write).tint } : content(write));
        if (message.type === "PutAfter")
          return {
            from: markOf(message.entry, from, view),
            to: markOf(message.entry, to, view),
            ...carried(message.entry),
          };
        if (message.type === "DepCheck" && !view.live) {
          const waiting = stateOf(from).pending.find(({ needs }) => includesVersion(needs, message.version));
          return (
            waiting && { from: markOf(waiting.entry, from, view), to: markOf(message, to, view), route: "straight" }
          );
        }
        // The post is on its node's second card.
        if (message.type === "GetByVersion" && message.key === "post") return { to: slot(to, "post") };
        if (message.type === "Put" && message.write.key === "post")
          return { ...carried(message.write), to: slot(to, "post") };
        if ("entry" in message && message.entry.key === "post") return { from: slot(from, "post") };
        if (message.type === "Put") return carried(message.write);
        if (message.type === "Value") return { ...carried(message.entry), quiet: true };
        return { quiet: message.type === "Ack" };
      },
    },
  );
}
