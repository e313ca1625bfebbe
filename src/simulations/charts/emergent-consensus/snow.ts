// Slush, Snowflake and Snowball: agreement by repeated random sampling (Team Rocket, “Snowflake to Avalanche”, 2018,
// §2). Also implements a later version of the rules, which differs in four places.
import type { Choose } from "../chart-kit";
import type { SnowVersion, TrialResult, TrialSetup } from "./trial";

interface Node {
  colour: number;
  /** The number of consecutive successful queries for `last`. */
  count: number;
  last: number;
  readonly confidence: [number, number];
  decided: boolean;
}

/** The number of rounds after which a run counts as undecided. */
export const maxRounds = 600;

/** Answers besides the colours 0 and 1: a crashed node is silent, and a Byzantine node contradicts the caller. */
const silence = 2;
const contradiction = 3;

/** `observe` receives the correct nodes' colours at the start and after every round. */
export function runSnowProtocol(
  setup: TrialSetup,
  choose: Choose,
  observe?: (colours: readonly number[]) => void,
): TrialResult {
  const { method, version, alpha, beta, colours, liars, away } = setup;
  const all = colours.map((_, index) => index);
  const honest = all.filter((node) => !liars.has(node) && !away.has(node));
  const nodes = colours.map((colour): Node => ({ colour, count: 0, last: colour, confidence: [0, 0], decided: false }));
  const sent = new Float64Array(colours.length);
  /** Each node's answer in this round. */
  const answers = Uint8Array.from(all, (node) => (away.has(node) ? silence : contradiction));
  let round = 0;
  const isDone = (): boolean =>
    method === "slush"
      ? honest.every((node) => nodes[node]?.colour === nodes[honest[0] ?? 0]?.colour)
      : honest.every((node) => nodes[node]?.decided);
  const report = (): void => observe?.(honest.map((node) => nodes[node]?.colour ?? 0));
  report();
  while (!isDone() && round < maxRounds) {
    round++;
    for (const self of honest) answers[self] = nodes[self]?.colour ?? 0;
    for (const self of honest) {
      const node = nodes[self];
      if (!node || node.decided) continue;
      const [zeros, ones] = queryPeers(self, setup, { all, says: answers, sent }, choose);
      // Both colours can reach alpha only if it is not a majority. The node then takes the more frequent, or its own in
      // a tie.
      const majorityColour = zeros === ones ? node.colour : zeros > ones ? 0 : 1;
      const colour = Math.max(zeros, ones) >= alpha ? majorityColour : undefined;
      if (method === "slush") node.colour = colour ?? node.colour;
      else learn(node, colour, method === "snowball", version, beta);
    }
    report();
  }
  const decided = honest
    .map((index) => nodes[index])
    .map((node) => (method === "slush" || node?.decided ? node?.colour : undefined));
  return { rounds: round, sent, decided };
}

interface Population {
  readonly all: readonly number[];
  readonly says: Uint8Array;
  readonly sent: Float64Array;
}

/** Samples k peers and counts their answers. A separate function because it is the hot path. */
function queryPeers(
  self: number,
  { k, lost }: TrialSetup,
  { all, says: answers, sent }: Population,
  choose: Choose,
): readonly [zeros: number, ones: number] {
  const ownAnswer = answers[self] ?? 0;
  let answerCount = 0;
  let ones = 0;
  for (let query = 0; query < k; query++) {
    const peer = choose(all);
    const answer = answers[peer] ?? silence;
    if (peer === self || answer === silence || (lost > 0 && choose(percentiles) < lost)) continue;
    sent[peer] = (sent[peer] ?? 0) + 1;
    answerCount++;
    ones += answer === contradiction ? 1 - ownAnswer : answer;
  }
  sent[self] = (sent[self] ?? 0) + k;
  return [answerCount - ones, ones];
}

export const percentiles = Array.from({ length: 100 }, (_, index) => index);

/**
 * Updates a node with a query's winning colour, if any. In the 2018 version, a change of colour resets the counter to
 * 0, a failed query leaves it alone, and the node decides when it exceeds beta. In the later version, a change sets it
 * to 1, a failure resets it to 0, and the node decides when it reaches beta.
 */
function learn(
  node: Node,
  colour: number | undefined,
  usesConfidence: boolean,
  version: SnowVersion,
  beta: number,
): void {
  const isLater = version === "later";
  if (colour === undefined) {
    if (isLater) node.count = 0;
    return;
  }
  if (usesConfidence) {
    node.confidence[colour === 0 ? 0 : 1]++;
    if (node.confidence[colour === 0 ? 0 : 1] > node.confidence[node.colour === 0 ? 0 : 1]) node.colour = colour;
  } else node.colour = colour;
  if (colour !== node.last) {
    node.last = colour;
    node.count = isLater ? 1 : 0;
  } else node.count++;
  if (node.count >= (isLater ? beta : beta + 1)) node.decided = true;
}
