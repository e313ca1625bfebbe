// Finds the move that a text names. The terminal's `--after`, the MCP tools and a model's script all go through here.
import { uniqueBy } from "#base/maps";
import { canonicalJson } from "#simulator/kernel/canonical";
import { clockFaultActions } from "#simulator/kernel/clocks";
import type { NodeId } from "#simulator/kernel/protocol";
import { allLinks, isRunning } from "#simulator/kernel/world";
import { formatPhrase } from "#simulator/views/presenter";
import type { Move } from "../contract/contract";
import { worldAt } from "../lab-play";
import { moveName, namesOf, requestWords } from "../moves/move-names";
import { isPossible, type LabPosition, moveLabel, moveOf, offeredRequests } from "../moves/moves";
import { allMoves, healingMoves, holdMoves, oneWayMoves, partitionMoves, playFaults } from "../moves/offers";
import { arrow, MoveError, readAmount, readMessages, readNodeAnd, readNodes, readTime } from "./patterns";
import { hasSameWords, says } from "./words";

/** Removes the characters that some shell would interpret between double quotes. */
export const shellSafe = (text: string): string => text.replaceAll(/["“”`$\\!%]/g, "").trim();

const normalise = (text: string): string =>
  text
    .replaceAll(/["“”`]/g, "")
    .trim()
    .toLowerCase();

/** Returns every possible move, including those that the panel does not offer in this simulation. */
function possibleMoves(at: LabPosition): readonly Move[] {
  const { lab, run, cursor } = at;
  const play = {
    ...lab.play,
    faults: () => (lab.presenter.alone ? [] : playFaults),
    requests: () => undefined,
    alwaysConnected: [],
  };
  const unrestricted = { ...lab, play, links: () => undefined };
  const clockFaults = run.model.nodes.flatMap((node) =>
    clockFaultActions(node, run.schedules[cursor]?.clocks[node]?.rate ?? 1, run.model.readsClocks),
  );
  const faults = lab.presenter.alone ? [] : clockFaults.flatMap((action) => moveOf(at, [action]) ?? []);
  return [
    ...allMoves(at),
    ...allMoves({ ...at, lab: unrestricted }).filter((move) => move.kind !== "isolate" || isPossible(at, move)),
    ...faults,
    ...allLinks(run.model.nodes).flatMap((link) => oneWayMoves({ ...at, lab: unrestricted }, link)),
    ...worldAt(at).packets.flatMap((packet) => holdMoves(at, packet)),
    ...run.model.nodes.flatMap((node) => partitionMoves(at, node)),
    ...healingMoves(at),
  ];
}

/** Returns the requests that free play offers, and then any others that the node accepts. */
export function requestsOf(at: LabPosition, node: NodeId): readonly object[] {
  const world = worldAt(at);
  const accepted = isRunning(world, node) ? at.run.model.protocol.inputs(world.nodes[node]?.state, node) : [];
  return uniqueBy([...offeredRequests(at, node), ...(accepted as object[])], (request) => canonicalJson(request));
}

/** Finds a request by some of its fields, by their values, or by a phrase in its label. */
function findRequest(at: LabPosition, node: NodeId, words: string): object | undefined {
  const { presenter } = at.lab;
  const requests = requestsOf(at, node);
  const parts = words.split(/\s+/).filter(Boolean);
  const hasPart = (request: object, part: string): boolean =>
    requestWords(request).some((word) => {
      const [, name = "", value = word] = /^([^=]*=)(.*)$/.exec(word) ?? [];
      return [value, presenter.word(value)].some(
        (shown) => hasSameWords(shown, part) || hasSameWords(name + shown, part),
      );
    });
  return (
    requests.find((one) => parts.every((part) => requestWords(one).includes(part))) ??
    requests.find((one) => parts.every((part) => hasPart(one, part))) ??
    requests.find((one) => says(formatPhrase(presenter.request(one, node).command, presenter), words))
  );
}

/** Reads a move that is not named in full, or that no menu lists. It may not be possible. */
function readShortMove(at: LabPosition, text: string): Move | undefined {
  const [, word = "", rest = ""] = /^(\S*)\s*(.*)$/.exec(text.trim()) ?? [];
  const verb = word.toLowerCase();
  const links = allLinks(at.run.model.nodes);
  const { timers, packets } = worldAt(at);
  switch (verb) {
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "isolate":
    case "reconnect": {
      const [node, more] = readNodeAnd(at, rest);
      return more === "" ? { kind: verb, node } : undefined;
    }
    case "split": {
      const sides = rest.split("|").map((side) => readNodes(at, side));
      if (new Set(sides.flat()).size < sides.flat().length) throw new MoveError("A node can be on only one side.");
      return {
        kind: "cut",
        links: links.filter(([a, b]) => sides.some((side) => side.includes(a) !== side.includes(b))),
      };
    }
    case "cut":
    case "heal": {
      if (rest === "") return verb === "heal" ? { kind: verb, links } : undefined;
      const [one = "", other, third] = readNodes(at, rest);
      const named = links.filter((link) => link.includes(one) && link.includes(other ?? one));
      return third === undefined ? { kind: verb, links: named } : undefined;
    }
    case "block": {
      const [from = "", to, third] = readNodes(at, rest.replace(arrow, " "));
      return to !== undefined && third === undefined ? { kind: "cut", links: [[from, to]], oneWay: true } : undefined;
    }
    case "request": {
      const [node, words] = readNodeAnd(at, rest);
      const request = findRequest(at, node, words);
      return request && { kind: verb, node, request };
    }
    case "timeout": {
      const [node, name] = readNodeAnd(at, rest);
      const [armed, another] = timers.filter((one) => one.node === node && (name === "" || says(one.timer, name)));
      if (another) throw new MoveError(`That could be “${armed?.timer}” or “${another.timer}”.`);
      return armed && { kind: "timer", node, timer: armed.timer };
    }
    case "skew":
    case "drift": {
      const [node, amount] = readNodeAnd(at, rest);
      if (!at.run.model.readsClocks) return undefined;
      return verb === "skew"
        ? { kind: "clock", node, by: readTime(at, amount) }
        : { kind: verb, node, rate: readAmount(amount) };
    }
    case "deliver":
    case "drop":
    case "duplicate":
    case "hold": {
      const packet = arrow.test(rest) ? packets.find(readMessages(at, rest)) : undefined;
      return packet && { kind: verb, id: packet.id };
    }
    default:
      return undefined;
  }
}

const SUGGESTIONS_MAX = 12;

/** Returns a move's name, followed by the panel's words for it where the name does not speak for itself. */
function describeMove(at: LabPosition, move: Move): string {
  const name = moveName(at, move);
  const needsLabel = move.kind === "request" || move.kind === "timer" || "id" in move;
  return needsLabel ? `${name}  (${moveLabel(at, move)})` : name;
}

/** Lists the moves whose names are most like the text. */
function suggestions(at: LabPosition, moves: readonly Move[], text: string): string {
  const words = new Set(normalise(text).split(/\s+/));
  // A partition's name repeats its nodes, so each word counts once.
  const likeness = (name: string): number =>
    [...new Set(normalise(name).split(" "))].filter((word) => words.has(word)).length;
  const requestsFirst = moves.toSorted((a, b) => Number(b.kind === "request") - Number(a.kind === "request"));
  const names = [...new Set(requestsFirst.map((move) => describeMove(at, move)))].sort(
    (a, b) => likeness(b) - likeness(a),
  );
  const more = names.length > SUGGESTIONS_MAX ? [`and ${names.length - SUGGESTIONS_MAX} more`] : [];
  return [...names.slice(0, SUGGESTIONS_MAX), ...more].join(`\n${" ".repeat("Possible: ".length)}`) || "nothing";
}

/** Returns the move with this name, wording or short form. Otherwise throws a `MoveError` that lists similar ones. */
export function findMove(at: LabPosition, text: string): Move {
  const moves = possibleMoves(at);
  const wanted = normalise(text);
  // The terminal prints names in their shell-safe form.
  const isWanted = (name: string): boolean => [name, shellSafe(name)].map(normalise).includes(wanted);
  const named =
    moves.find((move) => isWanted(moveName(at, move))) ?? moves.find((move) => namesOf(at, move).some(isWanted));
  if (named) return named;
  let reason = "";
  try {
    const move = readShortMove(at, text);
    if (move && isPossible(at, move)) return move;
  } catch (error) {
    if (!(error instanceof MoveError)) throw error;
    reason = `\n${error.message}`;
  }
  const possible = suggestions(at, moves, text);
  throw new MoveError(`After step ${at.cursor} “${text}” is not possible.\nPossible: ${possible}${reason}`);
}
