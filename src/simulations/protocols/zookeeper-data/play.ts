// Free play: the clients read and write, while the user cuts links and expires Ann's session.
import {
  describeObstacles,
  type FreePlay,
  type Outlook,
  type PlayView,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import { readingText } from "./narration";
import {
  annsServer,
  bensServer,
  clientOf,
  type DataTypes,
  followers,
  hasOldValue,
  leader,
  type Request,
  treeAt,
} from "./state";

/** Reports a move that concerned Ann's session, once it has taken effect. */
function describeSession({ recent: [move], stateOf }: PlayView<DataTypes>): Outlook<Request> | undefined {
  const { request, node = leader } = move ?? {};
  const { master } = treeAt(stateOf(leader));
  if (request?.type === "expire" && master === null)
    return {
      headline: "Ann's session has expired, so /master is gone.",
      offer: requestMove(bensServer, { type: "create" }),
    };
  if (request?.type === "create")
    return stateOf(node).result?.isError
      ? { headline: "Ben could not create /master, because it already existed." }
      : { headline: "Ben has created /master.", tone: "good" };
  return request && stateOf(node).result?.isError
    ? { headline: "Ann's call was refused, because her session has expired.", tone: "good" }
    : undefined;
}

function describeStage({ inFlight, down }: PlayView<DataTypes>): string {
  const isSent = (type: DataTypes["message"]["type"]): boolean =>
    !down.includes(leader) && inFlight.some(({ message }) => message.type === type);
  if (isSent("Commit")) return `${leader} is announcing a commit.`;
  return isSent("Propose") || isSent("Ack")
    ? `${leader} is collecting acknowledgements.`
    : `Writes and sync go through ${leader}.`;
}

function describeConfiguration(view: PlayView<DataTypes>): Outlook<Request> {
  const { reading } = view.stateOf(bensServer);
  const change =
    view.stateOf(annsServer).calls === 0 ? requestMove(annsServer, { type: "reconfigure" } as const) : undefined;
  const read = requestMove(bensServer, { type: reading?.a && !reading.b ? "readB" : "readA" } as const);
  return {
    headline: reading ? `Ben ${readingText(reading)}.` : "Ben has not read the settings.",
    offer: repairOf(view) ?? change ?? read,
  };
}

export function situation(view: PlayView<DataTypes>): Outlook<Request> {
  const { stateOf, nodes } = view;
  if (view.settings.znodes === "ready") return describeConfiguration(view);
  const waiting = followers.find((node) => stateOf(node).waiting);
  if (waiting)
    return {
      headline: `${clientOf(waiting)} is waiting for the leader.`,
      detail: `${describeStage(view)}${describeObstacles(view, waiting, nodes)}${view.connected(waiting, leader) ? "" : view.down.includes(leader) ? " ZooKeeper would elect another leader." : " A real client would move to another server."}`,
      isUnfinished: true,
      section: "§4.4",
      offer: repairOf(view),
    };
  if (view.down.includes(leader))
    return { headline: "The leader is down, so writes and sync must wait.", tone: "warning", offer: repairOf(view) };
  const session = describeSession(view);
  if (session) return session;
  const { x } = treeAt(stateOf(leader));
  const reader = followers.find((node) => hasOldValue(view, node));
  if (reader)
    return {
      headline: `${clientOf(reader)} last read ${stateOf(reader).result?.value}, but the leader has ${x}.`,
      detail: "A read returns whatever the client's own server has applied.",
      tone: "warning",
      offer: repairOf(view) ?? requestMove(reader, { type: "sync" }),
    };
  const behind = followers.find((node) => stateOf(node).zxid < stateOf(leader).zxid);
  if (behind)
    return {
      headline: `${behind} is behind the leader.`,
      offer: requestMove(behind, { type: "read" }),
    };
  return { headline: `Every server has /x = ${x}.`, tone: "good", offer: repairOf(view) ?? write(x + 1) };
}

const write = (value: number) => requestMove(annsServer, { type: "write", value });

const verbs: Readonly<Record<Request["type"], string>> = {
  write: "Write",
  read: "Read",
  sync: "Sync and read",
  create: "Create /master",
  expire: "Expire Ann's session",
  reconfigure: "Change a and b",
  readA: "Read a",
  readB: "Read b",
};

const ownsMaster = (node: string, { stateOf }: PlayView<DataTypes>): boolean =>
  treeAt(stateOf(node)).master === clientOf(node);

function describeStaleRead({ stateOf }: PlayView<DataTypes>): WinReport {
  const anns = treeAt(stateOf(annsServer)).x;
  const bens = treeAt(stateOf(bensServer)).x;
  return {
    title: "Ben reads an old value",
    text: `Ann's write of ${anns} is complete, but ${bensServer} has not applied it, and answered Ben from its own copy.`,
    on: [bensServer],
    told: [
      { who: "Ann", face: "long hair", text: `has written /x = ${anns}` },
      { who: "Ben", face: "short hair", text: `then reads /x = ${bens}`, isWrong: true },
    ],
  };
}

export const play: FreePlay<DataTypes> = {
  from: "write#0",
  values: { calls: 99 },
  settings: [],
  faults: ["crash", "isolate", "cut", "delay"],
  client: (node) => (node === leader ? undefined : clientOf(node)),
  label: (move) => (move.kind === "request" ? `${verbs[move.request.type]} at ${move.node}` : undefined),
  challenges: {
    stale: {
      title: "Make Ben miss a completed write",
      hint: "Cut the line from S1 to S3. Let Ann write, and then let Ben read.",
      opening: [write(1)],
      reached: ({ played }) =>
        played.some(({ node, request, stateOf }) => {
          const isBensRead = node === bensServer && request?.type === "read";
          return isBensRead && treeAt(stateOf(bensServer)).x < treeAt(stateOf(annsServer)).x;
        }),
      won: describeStaleRead,
      showMe: [{ kind: "cut", links: [[leader, bensServer]] }, write(2), requestMove(bensServer, { type: "read" })],
    },
    "two-masters": {
      title: "Show each client that it owns /master",
      hint: "Cut the line from S1 to S2. Expire Ann's session at S1, and then let Ben create /master.",
      opening: [write(1)],
      reached: (view) => followers.every((node) => ownsMaster(node, view)),
      won: () => ({
        title: "Two owners of /master",
        text: `Ben has created /master through the leader. ${annsServer} has not applied the end of Ann's session, so its copy still names her.`,
        on: [annsServer],
        told: [
          { who: "Ben", face: "short hair", text: "owns /master" },
          { who: "Ann", face: "long hair", text: "would read that she owns it", isWrong: true },
        ],
      }),
      showMe: [
        { kind: "cut", links: [[leader, annsServer]] },
        requestMove(leader, { type: "expire" }),
        requestMove(bensServer, { type: "create" }),
      ],
    },
    refused: {
      title: "Have one of Ann's writes refused",
      hint: "Expire Ann's session at S1, and then let her write.",
      opening: [write(1)],
      reached: ({ stateOf }) =>
        stateOf(annsServer).result?.isError === true && stateOf(annsServer).result?.type === "write",
      won: ({ stateOf }) => ({
        title: "Ann's write is refused",
        text: `The leader had ended Ann's session before her write reached it, so /x is still ${treeAt(stateOf(leader)).x}.`,
        on: [annsServer],
      }),
      showMe: [requestMove(leader, { type: "expire" }), write(2)],
    },
  },
};
