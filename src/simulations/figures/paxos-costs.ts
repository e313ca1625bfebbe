// Compares Paxos variants with the Synod by message delays, votes and messages. The numbers come from simulation runs:
// see test/simulations/protocols/paxos/costs.test.ts.
import { circle, line, rect } from "#simulator/views/draw/marks";
import { dashed, guideLine, label, outline, solid, type StaticFigure, tile } from "./figure";

interface Variant {
  readonly name: string;
  /** Whether a client must first reach a leader, which costs one delay and one message. */
  readonly hasLeader: boolean;
  /** The further message delays until a value is known to be chosen: 4 with a round of promises, otherwise 2. */
  readonly delays: 2 | 4;
  /** How many of five acceptors must vote for the same value. */
  readonly votes: number;
  readonly messages: number;
}

export const paxosVariants: readonly Variant[] = [
  { name: "The Synod", hasLeader: true, delays: 4, votes: 3, messages: 12 },
  { name: "Standing leader", hasLeader: true, delays: 2, votes: 3, messages: 8 },
  { name: "Flexible quorums", hasLeader: true, delays: 4, votes: 2, messages: 16 },
  { name: "Fast Paxos", hasLeader: false, delays: 2, votes: 4, messages: 10 },
  { name: "EPaxos", hasLeader: false, delays: 2, votes: 3, messages: 4 },
];

const delaysOf = ({ hasLeader, delays }: Variant): number => delays + (hasLeader ? 1 : 0);
const messagesOf = ({ hasLeader, messages }: Variant): number => messages + (hasLeader ? 1 : 0);

const top = 50;
const rowPitch = 32;
const left = 126;
const slotWidth = 40;
const barHeight = 16;
/** The delays in order: one to reach the leader, two for promises, two for votes. */
const slots = ["leader", "promises", "", "votes", ""] as const;
const hasDelay = ({ hasLeader, delays }: Variant, slot: number): boolean =>
  slot === 0 ? hasLeader : slot > 2 || delays === 4;
const slotHues = ["purple", "orange", "orange", "blue", "blue"] as const;
const voters = left + slotWidth * slots.length + 22;
const total = 462;

export const paxosCostsFigure: StaticFigure = {
  height: top + rowPitch * paxosVariants.length,
  altText: paxosVariants
    .map(
      (variant) =>
        `${variant.name}: ${delaysOf(variant)} message delays, ${variant.votes} votes of 5, ${messagesOf(variant)} messages.`,
    )
    .join(" "),
  draw: () => [
    label({ x: left, y: 12 }, "message delays", { bold: true }),
    label({ x: voters - 6, y: 12 }, "votes", { bold: true }),
    label({ x: total, y: 12 }, "messages", { bold: true, align: "end" }),
    slots.map((slot, at) =>
      label({ x: left + slotWidth * at + (at === 0 ? slotWidth / 2 : slotWidth), y: 30 }, slot, {
        colour: "muted",
        size: 12,
        align: "middle",
      }),
    ),
    line({ x: 10, y: 40 }, { x: 470, y: 40 }, guideLine),
    paxosVariants.map((variant, at) => {
      const y = top + rowPitch * at;
      return [
        label({ x: 10, y: y + 9 }, variant.name),
        slotHues.map((hue, slot) =>
          rect(
            { x: left + slotWidth * slot + 2, y, width: slotWidth - 4, height: barHeight },
            hasDelay(variant, slot) ? tile(hue) : dashed(guideLine),
          ),
        ),
        Array.from({ length: 5 }, (_, voter) =>
          circle(
            { x: voters + 14 * voter, y: y + barHeight / 2 },
            4.5,
            voter < variant.votes ? solid("blue") : outline,
          ),
        ),
        label({ x: total, y: y + 9 }, messagesOf(variant), { align: "end" }),
      ];
    }),
  ],
};
