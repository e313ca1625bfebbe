// The menu of a node, link or message. A node's menu can show its state, and a message's shows its fields.
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { formatCount } from "#base/text";
import type { NodeId } from "#simulator/kernel/protocol";
import type { Packet } from "#simulator/kernel/world";
import { worldAt } from "#simulator/lab-kit/lab-play";
import { messageFields, obstacleOf, caveatOn } from "#simulator/lab-kit/play/messages";
import { asPictured, moveLabel } from "#simulator/lab-kit/moves/moves";
import { healingMoves, oneWayMoves } from "#simulator/lab-kit/moves/offers";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { packetTitle } from "#simulator/views/narration";
import type { RenderContext } from "#simulator/views/phrase-view.tsx";
import { StateView } from "#simulator/views/state-view.tsx";
import { Menu } from "../ui/menu";
import { type MoveSource, movesFor } from "./clicks";
import { nodeMenuMoves } from "./node-menu-moves";
import { type ContextMenuState, selectionTitle } from "./state/gestures";

interface MoveMenuProps extends ContextMenuState {
  readonly source: MoveSource;
  readonly context: RenderContext;
  readonly take: (move: Move) => void;
  readonly close: () => void;
}

function itemsOf({ source, context: { presenter }, close, take }: MoveMenuProps, moves: readonly Move[]) {
  return moves.map((move) => ({
    title: moveLabel(source, move, presenter),
    small: caveatOn(source, move, presenter),
    group: move.kind === "request" || move.kind === "timer" ? move.kind : "fault",
    choose: () => {
      close();
      take(move);
    },
  }));
}

export function MoveMenu(props: MoveMenuProps): JSX.Element {
  const { subject, source, opener, close } = props;
  if (subject.kind === "node") return <NodeMenu {...props} node={subject.node} />;
  const packet = worldAt(source).packets.find(({ id }) => subject.kind === "packet" && id === subject.packet);
  if (packet) return <MessageMenu key={packet.id} {...props} clicked={packet} />;
  const title = selectionTitle(subject, worldAt(source), props.context.presenter);
  const further =
    subject.kind === "link" && !source.accepts ? [...oneWayMoves(source, subject.link), ...healingMoves(source)] : [];
  const items = itemsOf(props, [...movesFor(source, subject), ...further]);
  return <Menu label={title} heading={title} {...{ items, opener, close }} />;
}

/** More requests than this are folded into one item. */
const REQUESTS_MAX = 4;

function NodeMenu({ node, ...props }: MoveMenuProps & { readonly node: NodeId }): JSX.Element | null {
  const { subject, source, opener, close } = props;
  const { presenter, tints } = props.context;
  const [page, setPage] = useState<"moves" | "requests" | "partitions" | "links" | "state">("moves");
  const offers = nodeMenuMoves(source, node);
  // A turn's clock stands still until the menu is closed, even if nothing is shown.
  useLayoutEffect(() => {
    if (!offers) close();
  });
  if (!offers) return null;
  const { partitions } = offers;
  const world = worldAt(source);
  const menu = { label: selectionTitle(subject, world, presenter), opener, close };
  const own = itemsOf(props, offers.own);
  const itemsIn = (group: string) => own.filter((item) => item.group === group);
  const requests = itemsIn("request");
  if (page === "requests") return <Menu key={page} {...menu} items={requests} />;
  if (page === "partitions") return <Menu key={page} {...menu} items={itemsOf(props, partitions)} />;
  const cuts = itemsOf(props, offers.cuts);
  if (page === "links") return <Menu key={page} {...menu} items={cuts} />;
  const folded = { title: `${requests.length} requests…`, group: "request", choose: () => setPage("requests") };
  const split = { title: "Partition the network…", group: "fault", choose: () => setPage("partitions") };
  // The protocol's own moves come before the faults.
  const asks = requests.length > REQUESTS_MAX ? [folded] : requests;
  const timers = itemsIn("timer");
  const isAboutTimers = source.needed?.includes("timer") && !source.needed.includes("request");
  const moves = [
    ...(isAboutTimers ? [...timers, ...asks] : [...asks, ...timers]),
    ...itemsIn("fault"),
    ...(cuts.length > 0 ? [{ title: "Its links…", group: "fault", choose: () => setPage("links") }] : []),
    ...(partitions.length > 0 ? [split] : []),
    ...itemsOf(props, offers.healing),
  ];
  if (page === "moves")
    return <Menu {...menu} items={[...moves, { title: "Show its state", choose: () => setPage("state") }]} />;
  const before = source.run.worlds[source.cursor - 1];
  const details = <StateView nodes={[node]} {...{ world, before }} context={{ presenter, tints }} />;
  return <Menu key={page} {...menu} details={details} items={moves} />;
}

/** The messages for one node can lie on top of each other, so the menu of each leads to the others. */
function MessageMenu({ clicked, ...props }: MoveMenuProps & { readonly clicked: Packet<unknown> }): JSX.Element {
  const { source, opener, close } = props;
  const { presenter } = props.context;
  const [packet, setPacket] = useState<Packet<unknown> | undefined>(clicked);
  const waiting = worldAt(source).packets.filter(({ to }) => to === clicked.to);
  const receiver = presenter.word(clicked.to);
  if (!packet) {
    const items = waiting.map((one) => ({
      title: packetTitle(one, asPictured(presenter)),
      choose: () => setPacket(one),
    }));
    return <Menu label={`Messages for ${receiver}`} {...{ items, opener, close }} />;
  }
  const title = packetTitle(packet, asPictured(presenter));
  const others = {
    title: `${formatCount(waiting.length - 1, "more message")} for ${receiver}…`,
    choose: () => setPacket(undefined),
  };
  const moves = itemsOf(props, movesFor(source, { kind: "packet", packet: packet.id }));
  const obstacle = obstacleOf(source, packet, presenter);
  const details = (
    <div class="state-grid">
      <table class="node-state">
        <tbody>
          {messageFields(packet.message, presenter).map(({ name, value }) => (
            <tr>
              <th scope="row">{name}</th>
              <td>{value}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {obstacle !== undefined && <p>{obstacle}</p>}
    </div>
  );
  const items = waiting.length > 1 ? [...moves, others] : moves;
  return <Menu key={packet.id} label={title} heading={title} {...{ details, items, opener, close }} />;
}
