// A run's checksum, which detects whether a replay still matches. It has the run's length, one character per step (or
// per stride of a long run), two hashes and a version. The characters and the first hash cover actions, times and
// messages; they are cumulative, so the first different character locates the divergence. The second hash covers node
// states, and the version applies to it.
// Narration and history variables are excluded, so rewording a sentence or correcting a property does not change a run.
import { canonicalJson, TextHash } from "#simulator/kernel/canonical";
import type { Recording } from "#simulator/kernel/recording";

/**
 * Raise this after renaming, adding or removing a field in a built-in protocol's state. A checksum of another
 * version, or of none, is compared by its events alone.
 */
const stateHashVersion = "3";

const alphabet = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-_";
const charactersMax = 128;

export const checksumPattern = /^(\d{1,6})\.([\w-]{0,128})\.([0-9a-f]{16})(?:\.(\d{1,3}))?$/;

/** Returns the run's checksum. */
export const checkOf = (run: Recording): string => `${computeChecksum(run, run.length)}.${stateHashVersion}`;

/** Returns only the two hashes. */
export const runFingerprint = (run: Recording): string => computeChecksum(run, run.length).split(".").at(-1) ?? "";

function computeChecksum(run: Recording, length: number): string {
  const every = stride(length);
  const eventHash = new TextHash();
  const stateHash = new TextHash();
  let trail = "";
  for (let step = 1; step <= run.length; step++) {
    eventHash.add(canonicalJson(eventDigest(run, step - 1)));
    stateHash.add(canonicalJson(stateDigest(run, step - 1)));
    if (step % every === 0) trail += alphabet[parseInt(eventHash.digest().slice(-2), 16) % alphabet.length] ?? "";
  }
  return `${run.length}.${trail}.${eventHash.digest().slice(-8)}${stateHash.digest().slice(-8)}`;
}

/** How a replay differs from the saved run. */
type Difference =
  /** The runs diverge at this step, or near it if `exact` is false. */
  | { readonly kind: "way"; readonly step: number; readonly exact: boolean }
  /** The events match, but a node's state differs. */
  | { readonly kind: "held" };

/** Returns undefined if the run matches the checksum. */
export function compareWithChecksum(run: Recording, savedChecksum: string): Difference | undefined {
  const [, lengthText = "0", before = "", fingerprint = "", version] = checksumPattern.exec(savedChecksum) ?? [];
  const length = Number(lengthText);
  const [, , now = "", today = ""] = checksumPattern.exec(computeChecksum(run, length)) ?? [];
  if (length === run.length && fingerprint === today) return undefined;
  if (length === run.length && before === now && fingerprint.slice(0, 8) === today.slice(0, 8))
    return version === stateHashVersion ? { kind: "held" } : undefined;
  const every = stride(length);
  let same = 0;
  while (same < before.length && same < now.length && before[same] === now[same]) same++;
  return { kind: "way", step: Math.min(same * every, run.length) + 1, exact: every === 1 };
}

const stride = (length: number): number => Math.max(1, Math.ceil(length / charactersMax));

/** Rounds times to nine digits, because the last ones can differ between JavaScript engines. */
function eventDigest({ events }: Recording, index: number): unknown {
  const event = events[index];
  return [
    event?.action,
    Number(event?.at.toPrecision(9)),
    event?.sent.map(({ from, to, message }) => [from, to, message]),
  ];
}

function stateDigest({ events, worlds, model: { protocol } }: Recording, index: number): unknown {
  const id = events[index]?.node;
  if (id === undefined) return null;
  const node = worlds[index + 1]?.nodes[id];
  return node && protocol.withoutHistory ? { ...node, state: protocol.withoutHistory(node.state) } : node;
}
