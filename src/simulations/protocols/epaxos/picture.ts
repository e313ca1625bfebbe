// EPaxos with a column for each replica, which ends in the order that it has executed. With one or two commands, each
// has a row inside its fast quorum. With more, the dependency graph takes the place of those rows.
import {
  type Board,
  type BoardArrow,
  type BoardClick,
  type BoardFocus,
  type CellMark,
  draw,
  type GridRow,
  joinList,
  type Mark,
  type NodeId,
  type Step,
  type Table,
  type TableCell,
  type View,
  type World,
} from "../lab-kit";
import { executableComponents } from "./execution";
import { siteOf } from "./settings";
import { type Entry, entryOf, type EPaxos, leaderOf, type Message, type Replica, sharedKeys, titleOf } from "./state";

const COMMAND_ROWS_MAX = 2;
const EXCHANGE = { PreAccept: "any conflict?", PreAcceptOK: "none seen" } as const;
/** The graph and the replicas show this many of the latest commands on each key. */
const GRAPH_LENGTH = 4;

const commandCount = (states: World<EPaxos>["states"]): number =>
  new Set(Object.values(states).flatMap(({ log }) => log.map(({ name }) => name))).size;

const entryId = (replica: NodeId, name: string): string => `${name} at ${replica}`;

export function picture(_: World<EPaxos>["states"], view: View<EPaxos>): Board<Message> {
  const commands = knownCommands(view);
  const description = view.nodes
    .map((id) => `${id} has executed ${joinList(view.stateOf(id).done.slice(-GRAPH_LENGTH)) || "nothing"}.`)
    .join(" ");
  const heads = view.nodes.map((id) => draw.server(id, { role: siteOf(id) }));
  const { root, ...rest } =
    view.peak(commandCount) > COMMAND_ROWS_MAX ? graphBoard(commands, heads, view) : quorumBoard(commands, heads, view);
  return draw.board(root, { description, ...rest });
}

const writeButton = (nodes: readonly NodeId[]): BoardClick => ({
  label: `Write at ${joinList(nodes, "or")}`,
  prompt: "Write",
  node: nodes,
  requests: sharedKeys.map((on) => ({ type: "write", on })),
});

type Parts = Omit<Board<Message>, "kind" | "description">;

/** How a command was committed: whom its leader asked first, by which path, and how long that took. */
function historyOf(
  name: string,
  { steps }: View<EPaxos>,
): { quorum: readonly NodeId[]; progress: string; isCommitted: boolean } {
  const sentAbout = ({ sent }: Step<EPaxos>) => sent.filter(({ message }) => message.name === name);
  const firstToSend = (type: Message["type"]): Step<EPaxos> | undefined =>
    steps.find((step) => sentAbout(step).some(({ message }) => message.type === type));
  const start = firstToSend("PreAccept");
  const commit = firstToSend("Commit");
  const quorum = [leaderOf(name), ...(start ? sentAbout(start).map(({ to }) => to) : [])];
  const path = firstToSend("Prepare") ? "recovery" : firstToSend("Accept") ? "2 round trips" : "1 round trip";
  const time = commit && start && path !== "recovery" ? `, ${Math.round(commit.at - start.at)}\u00a0ms` : "";
  return {
    quorum,
    progress: !start && commit ? "no round trip" : commit || path !== "1 round trip" ? `${path}${time}` : "proposed",
    isCommitted: commit !== undefined,
  };
}

function entryStatus(
  replica: NodeId,
  name: string,
  quorum: readonly NodeId[],
  { stateOf, down }: View<EPaxos>,
): string {
  const { after, status } = entryOf(stateOf(replica), name);
  const hasRun = stateOf(replica).done.includes(name);
  if (after.length > 0) return status === "committed" && !hasRun ? "must wait" : "conflict";
  if (!quorum.includes(replica)) return hasRun ? "told later, ran it" : "told later";
  if (replica !== leaderOf(name)) return "no conflict";
  if (quorum.length === 1) return "asked nobody";
  return status === "committed" ? status : down.includes(replica) ? "unfinished" : "proposed";
}

function entryCell(
  replica: NodeId,
  name: string,
  quorum: readonly NodeId[],
  isOrdered: boolean,
  view: View<EPaxos>,
): CellMark {
  const { on, status: phase } = entryOf(view.stateOf(replica), name);
  const id = entryId(replica, name);
  // Between unrelated writes, only the round trips matter.
  const isBystander = !isOrdered && !quorum.includes(replica);
  if (isBystander) return draw.cell(id, { state: "unused" });
  if (phase === "unseen") return draw.cell(id, view.live ? { state: "empty", text: "not seen" } : { state: "unused" });
  const isOwn = replica === leaderOf(name);
  return draw.cell(id, {
    text: on === null ? "no-op" : isOwn ? `write\u00a0${on}` : "copy",
    short: name,
    detail: entryStatus(replica, name, quorum, view),
    sign: isOwn && view.stateOf(replica).done.includes(name) && quorum.length > 1 ? "success" : undefined,
    tint: name,
    state: phase !== "committed" ? "pending" : isOwn ? "final" : "context",
  });
}

/** Returns the mark from which a leader asks. With one replica to ask, the question has its own cell. */
const askerId = (name: string, quorum: readonly NodeId[]): string =>
  quorum.length === 2 ? `${name} question` : entryId(leaderOf(name), name);

/** Moves the leader's cell to a second row, where the answer arrives, and numbers the steps of a single exchange. */
function splitRow({ cells, ...row }: GridRow, name: string, view: View<EPaxos>): readonly GridRow[] {
  const leader = view.nodes.indexOf(leaderOf(name));
  const { quorum } = historyOf(name, view);
  const numbered = cells.map((cell, at) =>
    cell && cell.kind === "cell" && cell.text && quorum.length === 2
      ? { ...cell, text: `${at === leader ? 3 : 2}.\u00a0${cell.text}` }
      : cell,
  );
  const look = { text: `1.\u00a0ask\u00a0${quorum[1]}`, short: "ask", detail: EXCHANGE.PreAccept, tint: name };
  const question = quorum.length === 2 && draw.cell(askerId(name, quorum), { ...look, state: "context" });
  return [
    { ...row, cells: numbered.map((cell, at) => (at === leader ? question : cell)) },
    { size: "medium", cells: numbered.map((cell, at) => at === leader && cell) },
  ];
}

function exchangeRoute(type: keyof typeof EXCHANGE, name: string, from: NodeId, to: NodeId, quorum: readonly NodeId[]) {
  const start = type === "PreAccept" && from === leaderOf(name) ? askerId(name, quorum) : entryId(from, name);
  return { from: start, to: entryId(to, name), route: start === entryId(from, name) ? "elbow" : "around" } as const;
}

/** Draws a leader's question to each member of its fast quorum, and the answer, once they have arrived. */
function exchangeOf(name: string, [leader = "", ...asked]: readonly NodeId[], { steps }: View<EPaxos>): BoardArrow[] {
  const arrived = (type: keyof typeof EXCHANGE, from: NodeId, to: NodeId): BoardArrow[] =>
    steps.some(
      ({ message, node, envelope }) =>
        message?.type === type && message.name === name && node === to && envelope?.from === from,
    )
      ? [
          {
            id: `${name} ${from} ${to}`,
            ...exchangeRoute(type, name, from, to, [leader, ...asked]),
            tint: name,
            text: asked.length === 1 && type === "PreAcceptOK" ? EXCHANGE[type] : undefined,
          },
        ]
      : [];
  return asked.flatMap((id) => [...arrived("PreAccept", leader, id), ...arrived("PreAcceptOK", id, leader)]);
}

/** Points from a command to its dependencies, at the first replica that knows of both. */
const dependencyArrows = ({ name, after }: Entry, { nodes, stateOf }: View<EPaxos>): readonly BoardArrow[] =>
  after.flatMap((other): readonly BoardArrow[] => {
    const knowsBoth = (id: NodeId): boolean =>
      entryOf(stateOf(id), name).after.includes(other) && entryOf(stateOf(id), other).status !== "unseen";
    const at = [leaderOf(other), ...nodes].find(knowsBoth);
    return at === undefined
      ? []
      : [
          {
            id: `${name} after ${other}`,
            from: entryId(at, name),
            to: entryId(at, other),
            tint: name,
            route: "straight",
            text: "depends on",
          },
        ];
  });

/** The command that each replica has executed in this position. */
const executedRow = (at: number, names: readonly string[], view: View<EPaxos>): GridRow => ({
  head: draw.label(
    `position ${at}`,
    !view.live && view.nodes.every((id) => view.stateOf(id).done.length === 0)
      ? ""
      : at === 0
        ? "runs 1st"
        : "runs 2nd",
  ),
  size: "small",
  cells: view.nodes.map((id) => {
    const { done } = view.stateOf(id);
    // Once replicas disagree, the command that one has yet to run can only come second.
    const waiting =
      view.violation?.invariant === "order" && at === done.length && at > 0
        ? names.find((one) => !done.includes(one))
        : undefined;
    const name = done[at] ?? waiting;
    const look =
      name && ({ text: titleOf(name), short: name, tint: name, state: waiting ? "pending" : "context" } as const);
    return draw.cell(`${id} position ${at}`, { ...(look || { state: view.live ? "empty" : "unused" }), size: "small" });
  }),
});

/** Returns the replicas of the two clients, from left to right: those that lead the commands, or else the outermost. */
function clientSites(commands: readonly string[], nodes: readonly NodeId[]): readonly NodeId[] {
  const sites = [...new Set([...commands.map(leaderOf), nodes[0], nodes.at(-1)])].slice(0, 2);
  return nodes.filter((id) => sites.includes(id));
}

function quorumBoard(commands: readonly Entry[], heads: readonly Mark[], view: View<EPaxos>): Parts {
  const { nodes } = view;
  const places = Array.from({ length: COMMAND_ROWS_MAX }, (_, at) => at);
  // Rows follow the whole run, so that a command keeps its row when another one appears.
  const names = knownCommands(view.whole).map(({ name }) => name);
  const shown = places.map((at) => {
    const command = commands.find(({ name }) => name === names[at]);
    return command && { ...command, ...historyOf(command.name, view) };
  });
  // The order of execution matters only between writes to the same key.
  const isOrdered = new Set(knownCommands(view.whole).flatMap(({ on }) => on ?? [])).size < 2;
  const commandRows = shown.map((command, at): GridRow => {
    if (!command) return { head: draw.label(`no command ${at}`, "", { detail: "" }), size: "medium", cells: [] };
    const { name, progress, quorum } = command;
    const cells = nodes.map((id) => entryCell(id, name, quorum, isOrdered, view));
    return {
      head: draw.label(`command ${name}`, titleOf(name), { detail: progress, tint: name }),
      size: "medium",
      cells,
    };
  });
  const clients = clientSites(names, nodes).map((node) => ({
    node,
    command: shown.findLast((command) => command && leaderOf(command.name) === node),
  }));
  const [left, right] = clients.map(({ node, command }, at) => {
    const click = writeButton([node]);
    const role = command?.on ? `writes ${command.on}` : `uses ${node}`;
    return draw.person(`client ${at}`, { name: "Client", role, tint: command?.name, click });
  });

  const callout = draw.callout(calloutOf(commands, view));
  const rows = isOrdered
    ? [commandRows[0], draw.space(1), commandRows[1], callout, ...places.map((at) => executedRow(at, names, view))]
    : [...commandRows.flatMap((row, at) => splitRow(row, shown[at]?.name ?? "", view)), callout];
  const grid = draw.grid(rows, { heads });
  const exchanges = shown.flatMap((command) =>
    command && !isOrdered ? exchangeOf(command.name, command.quorum, view) : [],
  );
  return {
    root: draw.column([draw.row([draw.space(0.8), left, draw.space(1), right]), draw.space(0.5), grid], {
      gap: "tight",
    }),
    capsules: shown.map(
      (command) =>
        command &&
        isOrdered && {
          id: `quorum ${command.name}`,
          cells: command.quorum.map((id) => entryId(id, command.name)),
          tint: command.name,
          pending: !command.isCommitted,
        },
    ),
    arrows: [
      ...exchanges,
      ...(isOrdered ? commands.flatMap((command) => dependencyArrows(command, view)) : []),
      ...clients.map(
        ({ command }, at): BoardArrow | undefined =>
          command && {
            id: `request ${at}`,
            from: `client ${at}`,
            to: leaderOf(command.name),
            tint: command.name,
            route: "flow",
          },
      ),
    ],
    message: ({ type, name }, from, to) => {
      if (type === "Commit") return { quiet: !view.live };
      if (isOrdered || (type !== "PreAccept" && type !== "PreAcceptOK")) return undefined;
      return exchangeRoute(type, name, from, to, historyOf(name, view).quorum);
    },
  };
}

/** Shows the last write that each replica has executed on each key, and how many it has executed in all. */
function valueRows(keys: readonly string[], { nodes, stateOf }: View<EPaxos>): readonly GridRow[] {
  const valueRow = (key: string): GridRow => ({
    head: draw.label(`value ${key}`, `value of ${key}`),
    size: "small",
    cells: nodes.map((id) => {
      const name = stateOf(id).done.findLast((one) => entryOf(stateOf(id), one).on === key);
      return draw.cell(`${id} ${key}`, {
        text: name && titleOf(name),
        short: name,
        tint: name,
        state: name ? "final" : "empty",
        size: "small",
      });
    }),
  });
  const countRow: GridRow = {
    head: draw.label("executed", "executed"),
    size: "small",
    cells: nodes.map((id) => draw.label(`${id} count`, `${stateOf(id).done.length}`, { tone: "strong" })),
  };
  return [...keys.map(valueRow), countRow];
}

function graphBoard(commands: readonly Entry[], heads: readonly Mark[], view: View<EPaxos>): Parts {
  const { nodes, stateOf } = view;
  const used = knownCommands(view.whole).map(({ on }) => on);
  const keys = sharedKeys.filter((key) => used.includes(key) || key === "x");
  const chains = keys.map((key) =>
    tentativeExecutionOrder(commands.filter(({ on }) => on === key))
      .flat()
      .slice(-GRAPH_LENGTH),
  );
  const pins = chains.flatMap((chain, lane) => [
    draw.pin(-0.8, lane, draw.label(`lane ${lane}`, `Key ${keys[lane]}`, { tone: "strong" })),
    ...chain.map(({ name, seq, status: phase }, at) => {
      const state = nodes.some((id) => stateOf(id).done.includes(name))
        ? "final"
        : phase === "committed"
          ? "context"
          : "pending";
      return draw.pin(
        [at - 0.4, at + 0.4],
        lane,
        draw.cell(name, { text: titleOf(name), short: name, detail: `seq ${seq}`, tint: name, state }),
      );
    }),
  ]);
  // A dependency on an earlier command is implied by the chain, unless that command is the previous one.
  const arrows = chains.flatMap((chain) =>
    chain.flatMap(({ name, after }, at) =>
      chain
        .filter((other, position) => after.includes(other.name) && Math.abs(position - at) === 1)
        .map((other): BoardArrow => ({
          id: `${name} after ${other.name}`,
          from: name,
          to: other.name,
          tint: name,
          route: "bow",
        })),
    ),
  );
  const graph = draw.plot("dependencies", pins, {
    x: [-1.2, GRAPH_LENGTH - 0.5],
    y: [-0.5, keys.length - 0.5],
    height: 40 + 55 * keys.length,
  });
  const click = writeButton(nodes);
  const title = "Each write points to one that it depends on";
  return {
    root: draw.column(
      [
        view.live && draw.space(1),
        view.live && draw.row([draw.person("client", { name: "Client", click })]),
        draw.grid(valueRows(keys, view), { heads }),
        draw.column([graph], { title }),
        draw.callout(undefined),
      ],
      { gap: "tight" },
    ),
    arrows,
  };
}

function calloutOf(commands: readonly Entry[], view: View<EPaxos>): BoardFocus | undefined {
  const [one, other] = commands;
  if (!one || !other || commands.some(({ status: phase }) => phase !== "committed")) return undefined;
  const on = [entryId(historyOf(other.name, view).quorum.at(-1) ?? "", other.name)];
  if (one.after.includes(other.name) && other.after.includes(one.name))
    return { on, title: "Each depends on the other", text: "Every replica breaks the cycle in the same way." };
  if (one.on === other.on || one.on === null || other.on === null) return undefined;
  return {
    on,
    title: "No fixed leader",
    text: "Each replica asks nearby, then commits its own write.",
  };
}

// Lists the commands by key, with their dependencies, their execution order and the replicas that executed them.

/** Returns the committed entry if there is one, and otherwise the most advanced. */
const mostAdvanced = (entries: readonly Entry[]): Entry =>
  entries.reduce((a, b) =>
    a.status === "committed" ||
    (b.status !== "committed" && (a.voted > b.voted || (a.voted === b.voted && a.after.length >= b.after.length)))
      ? a
      : b,
  );

/** Returns every command that some replica knows of, sorted by name. */
export function knownCommands(world: World<EPaxos>): readonly Entry[] {
  const states = Object.values(world.states);
  const names = [...new Set(states.flatMap(({ log }) => log.map(({ name }) => name)))].sort();
  return names.map((name) => {
    const entries = states.map((state) => entryOf(state, name));
    const knownEntries = entries.filter(({ status }) => status !== "unseen");
    return mostAdvanced(knownEntries.length > 0 ? knownEntries : entries);
  });
}

/** Treats every command as committed, to preview the order that results if no dependency changes. */
function tentativeExecutionOrder(commands: readonly Entry[]): readonly (readonly Entry[])[] {
  const names = new Set(commands.map(({ name }) => name));
  return executableComponents({
    log: commands.map((entry) => ({
      ...entry,
      after: entry.after.filter((name) => names.has(name)),
      status: "committed",
    })),
    done: [],
  }).map((group) => group.map(({ name }) => entryOf({ log: commands }, name)));
}

export function commandTable(world: World<EPaxos>): Table {
  const commands = knownCommands(world);
  const keys = [...new Set(commands.map(({ on }) => on))].sort();
  const rowsFor = (key: string | null): Table["rows"] => {
    const rivals = commands.filter(({ on }) => on === key);
    return tentativeExecutionOrder(rivals).flatMap((component) =>
      component.map(({ name, after, seq }) => [
        key ?? "no-op",
        { text: name, tint: name },
        `${after.join(", ")}${component.length > 1 ? " (cycle)" : ""}`,
        seq,
        progressOf(name, rivals, world),
      ]),
    );
  };
  return {
    title: "Commands",
    says: "Dependencies are executed first. Within a cycle, sequence numbers decide.",
    none: "No commands yet.",
    columns: ["Key", "Command", "Depends on", "Sequence number", "Executed"],
    rows: keys.flatMap(rowsFor),
  };
}

/** Describes a command's position in each replica's order for its key, or its status if none has executed it. */
function progressOf(name: string, rivals: readonly Entry[], { states }: World<EPaxos>): TableCell {
  const all = Object.entries(states);
  const positionIn = ({ done }: Replica): number =>
    done.filter((other) => rivals.some((rival) => rival.name === other)).indexOf(name) + 1;
  const positions = [...new Set(all.map(([, state]) => positionIn(state)))].filter(Boolean).sort((a, b) => a - b);
  const texts = positions.map((position) => {
    const ids = all.filter(([, state]) => positionIn(state) === position).map(([id]) => id);
    return `${formatOrdinal(position)} ${ids.length === all.length ? "everywhere" : `at ${ids.join(", ")}`}`;
  });
  if (texts.length > 1) return { text: texts.join("; "), mark: "bad", says: "the replicas disagree" };
  const isCommitted = all.some(([, state]) => entryOf(state, name).status === "committed");
  return texts[0] ?? (isCommitted ? "committed, waiting" : "not committed");
}

const formatOrdinal = (position: number): string => ["1st", "2nd", "3rd"][position - 1] ?? `${position}th`;
