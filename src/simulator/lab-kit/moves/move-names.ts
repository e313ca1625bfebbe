// The names by which scripts, `--after` and the MCP server know a move. Each has one stable name, made of ids and data,
// so rewording a button cannot break a script. The panel's wordings are accepted too.
import { phraseToText } from "#simulator/kernel/phrase";
import type { NetAction, Packet, World } from "#simulator/kernel/world";
import type { Lab } from "../lab";
import { worldAt } from "../lab-play";
import { actionsOf, asPictured, type LabPosition, moveLabel } from "./moves";
import type { Move } from "../contract/contract";
import { commandPhrase } from "#simulator/views/narration";
import { applyVocabulary, formatPhrase } from "#simulator/views/presenter";

/** Writes a value without quotation marks, which a shell would interpret. */
export function dataText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(dataText).join(",")}]`;
  if (typeof value === "object" && value !== null) return `{${fieldTexts(value).join(",")}}`;
  return String(value);
}

const fieldTexts = (fields: object): readonly string[] =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, value]) => `${name}=${dataText(value)}`);

export function requestWords(request: object): readonly string[] {
  const { type, ...fields } = request as { readonly type?: unknown };
  return typeof type === "string" ? [type, ...fieldTexts(fields)] : fieldTexts(request);
}

function channelWords({ from, to, message }: Packet<unknown>): readonly string[] {
  const type = (message as { readonly type?: unknown } | null)?.type;
  return typeof type === "string" ? [from, to, type] : [from, to];
}

/** Names a message by its sender, receiver and type. Later ones of the same name are numbered from 2. */
function messageName({ packets }: World, id: number): string {
  const names = packets.filter((packet) => packet.id <= id).map((packet) => channelWords(packet).join(" "));
  const name = names.at(-1) ?? "";
  const count = names.filter((other) => other === name).length;
  return count > 1 ? `${name} ${count}` : name;
}

/** Returns a move's stable name, such as “crash B”, “request S1 write command=1” or “drop S1 S2 AppendEntries”. */
export function moveName(at: LabPosition, move: Move): string {
  switch (move.kind) {
    case "crash":
    case "restart":
    case "pause":
    case "resume":
    case "isolate":
    case "reconnect":
      return `${move.kind} ${move.node}`;
    case "cut":
    case "heal": {
      const verb = move.kind === "cut" && move.oneWay ? "block" : move.kind;
      return `${verb} ${move.links.map((link) => link.join(" ")).join(", ")}`;
    }
    case "request":
      return ["request", move.node, ...requestWords(move.request)].join(" ");
    case "deliver":
    case "drop":
    case "duplicate":
    case "hold":
    case "delay":
      return `${move.kind} ${messageName(worldAt(at), move.id)}`;
    case "timer":
      return `timeout ${move.node} ${move.timer}`;
    case "clock":
      return `skew ${move.node} ${move.by}`;
    case "drift":
      return `drift ${move.node} ${move.rate}`;
  }
}

/** Returns every wording that is accepted for a move that consists of one action. */
function wordingsOf(lab: Lab, move: Move, action: NetAction<unknown>, world: World): readonly string[] {
  const { presenter } = lab;
  const own = lab.play.label(move);
  const command = commandPhrase(action, world, presenter);
  // The panel names a message as the picture does. Scripts may use its type, with or without the vocabulary.
  return [
    ...(own === undefined ? [] : [own, applyVocabulary(own, presenter)]),
    formatPhrase(commandPhrase(action, world, asPictured(presenter)), presenter),
    formatPhrase(command, presenter),
    phraseToText(command),
  ];
}

/** Returns every name that is accepted for a move. */
export function namesOf(at: LabPosition, move: Move): readonly string[] {
  const [action, another] = actionsOf(at, move);
  const wordings = action && !another ? wordingsOf(at.lab, move, action, worldAt(at)) : [];
  const isTwoWay = move.kind === "heal" || (move.kind === "cut" && !move.oneWay);
  const reversed = isTwoWay ? [moveName(at, { ...move, links: move.links.map(([a, b]) => [b, a]) })] : [];
  return [moveName(at, move), ...reversed, moveLabel(at, move), ...wordings];
}
