// Every message of the first view, in a column for each phase, as in Figure 1.
import { type Board, draw, formatCount, type Stroke, type View } from "../lab-kit";
import { client, clientRequest, type Message, type PbftTypes } from "./state";

const { board, column, disc, label, lanes, person, pin, space, stroke } = draw;

const phases = [
  { type: "Request", name: "request" },
  { type: "PrePrepare", name: "proposal" },
  { type: "Prepare", name: "prepare" },
  { type: "Commit", name: "commit" },
  { type: "Reply", name: "reply" },
] as const;

/** Keeps one phase's arrowheads clear of the next one's tails, as a share of a column. */
const INSET = 0.06;

const columnOf = (message: Message): number =>
  "view" in message && message.view > 0 ? -1 : phases.findIndex(({ type }) => type === message.type);

export function patternPicture(view: View<PbftTypes>): Board<Message> {
  const parties = [client, ...view.nodes];
  const sent = view.steps.flatMap((step) => step.sent).filter(({ message }) => columnOf(message) >= 0);
  const lines = sent.flatMap(({ id, from, to, message }): readonly Stroke[] => {
    const start = [columnOf(message) + INSET, parties.indexOf(from)] as const;
    const end = [columnOf(message) + 1 - INSET, parties.indexOf(to)] as const;
    const hasArrived = view.steps.some(({ kind, envelope }) => kind === "deliver" && envelope?.id === id);
    const line = stroke(`message ${id}`, [start, end], {
      arrow: true,
      tint: clientRequest,
      style: hasArrived ? "thin" : "dashed",
    });
    return [stroke(`sent ${id}`, [start]), stroke(`received ${id}`, [end]), line];
  });
  const counts = phases.map(({ name }, at) => ({
    name,
    count: sent.filter(({ message }) => columnOf(message) === at).length,
  }));
  const tallies = counts.map(({ name, count }, at) =>
    pin(at + 0.5, parties.length, label(`${name} count`, `${count}`, { detail: name })),
  );
  const heads = [
    person(client, { name: "Client", face: "glasses", nameAt: "beside" }),
    ...view.nodes.map((node) => disc(node)),
    space(),
  ];
  const total = formatCount(sent.length, "message");
  return board(
    column(
      [
        lanes("pattern", [...lines, ...tallies], { heads, time: [0, phases.length], height: 420 }),
        label("total", view.inFlight.length > 0 ? `${total} so far` : `${total} in all`, { tone: "strong" }),
      ],
      { gap: "tight" },
    ),
    {
      description: `${total} so far: ${counts.map(({ name, count }) => `${name}, ${count}`).join("; ")}.`,
      message: (_message, _from, _to, id) => ({
        from: `sent ${id}`,
        to: `received ${id}`,
        quiet: true,
        hidden: !view.live,
      }),
    },
  );
}
