// Arranges the messages since the latest ballot was opened as the rows of a sequence diagram, in the paper's notation.
import { type Envelope, type NodeId, sends, type View } from "../lab-kit";
import { type Message, type Synod, voteText } from "./state";

interface MessageArrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  readonly tint: string | undefined;
  readonly fate: "sent" | "delivered" | "ignored";
}

/** The messages of one type and ballot. */
export interface MessageRow {
  readonly key: string;
  readonly arrows: readonly MessageArrow[];
}

function argumentsOf(message: Message, from: NodeId): string {
  switch (message.type) {
    case "NextBallot":
    case "HigherBallot":
      return `${message.ballot}`;
    case "LastVote":
      return `${message.ballot}, ${message.vote ? `(${voteText(message.vote)})` : "null"}`;
    case "BeginBallot":
      return `${message.ballot}, ${message.decree}`;
    case "Voted":
      return `${message.ballot}, ${from}`;
    case "Success":
      return message.decree;
  }
}

const keyOf = ({ message, from, to }: Envelope<Synod>): string =>
  message.type === "Success"
    ? message.type
    : `${message.type} ${message.ballot} ${message.type.endsWith("Ballot") ? from : to}`;

/** Rows are in the order of their first delivery. Messages that never arrive, and §2.4's refusals, are left out. */
export function messageRows({ steps, whole }: View<Synod>): readonly MessageRow[] {
  const opened = Math.max(steps.findLastIndex(sends("NextBallot")), 0);
  const sent = new Set(steps.flatMap((step) => step.sent.map(({ id }) => id)));
  const arrows = whole.steps.slice(opened).flatMap((step) => {
    const { kind, envelope } = step;
    if (kind !== "deliver" || !envelope || !sent.has(envelope.id) || envelope.message.type === "HigherBallot")
      return [];
    const { from, to, message } = envelope;
    const tint = "decree" in message ? message.decree : message.type === "LastVote" ? message.vote?.decree : undefined;
    const fate = step.index >= steps.length ? "sent" : sends("HigherBallot")(step) ? "ignored" : "delivered";
    return [
      { key: keyOf(envelope), from, to, tint, fate, text: `${message.type}(${argumentsOf(message, from)})` } as const,
    ];
  });
  const keys = [...new Set(arrows.map(({ key }) => key))];
  return keys.map((key) => ({ key, arrows: arrows.filter((arrow) => arrow.key === key) }));
}
