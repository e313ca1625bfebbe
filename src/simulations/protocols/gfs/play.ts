// Free play: clients keep writing and reading one chunk, while the user takes its replicas away.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairAmong,
  repairOf,
  requestMove,
  type WinReport,
} from "../lab-kit";
import {
  chunkserversOf,
  clientsOf,
  formatRecords,
  type GfsTypes,
  hasScanned,
  isMutating,
  recordName,
  recordOf,
  type State,
  triesOf,
} from "./state";

type Facts = PlayView<GfsTypes>;
type Request = GfsTypes["request"];

const ask = (node: string, type: Request["type"]): Move<Request> => requestMove(node, { type });
const staleReplicas = (view: Facts): readonly string[] =>
  chunkserversOf(view).filter((id) => {
    const { version } = view.stateOf(id);
    return view.connected(id, id) && version > 0 && version < view.stateOf("Master").version;
  });

/** Says how far a client's mutation has got, going by the messages that will arrive. */
function describePhase(client: string, record: string, view: Facts): string | undefined {
  const { arriving, stateOf } = view;
  if (clientsOf(view).some((id) => id !== client && isMutating(stateOf(id)))) return undefined;
  const isSent = (...types: readonly GfsTypes["message"]["type"][]): boolean =>
    arriving.some(({ message }) => types.includes(message.type));
  if (isSent("Success")) return `The primary is telling ${client} that ${record} is written.`;
  if (isSent("Apply", "Applied")) return `The primary waits for the other replicas to write ${record}.`;
  if (isSent("Write")) return `${client} asks the primary to write ${record}.`;
  if (isSent("Push", "Pushed")) return `${client} hands ${record} to every replica.`;
  if (isSent("FindLease", "Lease")) return `${client} asks the master where to put ${record}.`;
  return undefined;
}

function describeWait(client: string, view: Facts): Outlook<Request> {
  const { stateOf, connected, rules } = view;
  const own = stateOf(client);
  const { primary, expires, replicas, granting } = stateOf("Master");
  const involved = [client, "Master", ...replicas];
  const obstacles = involved.map((id) => describeObstacles(view, id, involved)).find(Boolean) ?? "";
  const live = replicas.filter((id) => connected(id, "Master"));
  const isCutOff = live.some((replica) => [client, ...live].some((other) => !connected(replica, other)));
  const section = !connected(client, "Master") ? "§5.1.3" : live.length === 0 ? "§4.5" : "§3.1";
  const say = (headline: string, reason = ""): Outlook<Request> => ({
    headline,
    detail: (reason + obstacles).trim(),
    offer: repairAmong(view, [client, "Master"]) ?? repairOf(view),
    ...(obstacles && { tone: "warning" }),
    isUnfinished: connected(client, client),
    section,
  });
  if (!isMutating(own))
    return say(
      `${client} is waiting for a read.`,
      connected("Master", "Master") ? "" : "Shadow masters are not simulated.",
    );
  if (!connected(client, "Master") && own.primary === null)
    return say(`${client} cannot ask the master which replica is the primary.`);
  const record = recordOf(client, own.attempt);
  const headline = `${client} is waiting to hear that “${recordName(record)}” is written.`;
  if (live.length === 0) return say(headline, "The master is not in touch with any up-to-date replica.");
  if (granting && !(isCutOff && view.isAtRest))
    return say(headline, "The master is raising the version number before it grants a new lease.");
  if (primary && !connected(primary, "Master") && view.now < expires && rules.leaseExpiry)
    return say(`The master cannot appoint a new primary until ${primary}'s lease runs out.`);
  const retry = triesOf(own.attempt) > 1 ? `This is attempt ${triesOf(own.attempt)}.` : "";
  const holders = replicas.filter((id) => stateOf(id).chunk.includes(record));
  const copies = replicas.filter((id) => stateOf(id).chunk.filter((one) => one === record).length > 1);
  const repeats = copies.length > 0 ? `, and more than once at ${joinList(copies)}` : "";
  const progress = holders.length > 0 ? `${retry} It is on disk at ${joinList(holders)}${repeats}.` : retry;
  const duplicate = copies.length > 0 ? `A retry has stored “${recordName(record)}” more than once.` : undefined;
  return say(
    duplicate ?? describePhase(client, `“${recordName(record)}”`, view) ?? headline,
    isCutOff ? `${retry} The master replaces only the replicas that it cannot reach itself.` : progress,
  );
}

function describeReplicas(view: Facts): string {
  if (view.down.includes("Master"))
    return "The master keeps replica locations only in memory, and relearns them from the chunkservers when it restarts.";
  const { replicas } = view.stateOf("Master");
  const [first, ...others] = replicas;
  if (!first) return "The master knows of no replica.";
  const contents = (id: string): string => formatRecords(view.stateOf(id).chunk) || "nothing";
  const odd = others.find((id) => contents(id) !== contents(first));
  if (odd) return `The replicas differ: ${first} has [${contents(first)}], and ${odd} has [${contents(odd)}].`;
  return others.length > 0 ? `${joinList(replicas)} hold the same data.` : `The master lists only ${first}.`;
}

/** Names the stale replicas that clients are still sent to or, if there are none, all that are running. */
function describeStale(view: Facts): string | undefined {
  const stale = staleReplicas(view);
  const listed = stale.filter((id) => view.stateOf("Master").replicas.includes(id));
  const isAnyListed = listed.length > 0;
  const named = isAnyListed ? listed : stale;
  const effect = isAnyListed ? "but the master still sends" : "so the master no longer sends";
  if (named.length === 0) return undefined;
  return `${joinList(named)} ${named.length > 1 ? "are" : "is"} stale, ${effect} clients there.`;
}

/** Describes the operation that has just returned, if any. */
function describeResult({ recent, stateOf }: Facts): string | undefined {
  const { node, message } =
    recent.findLast((step) => step.message?.type === "Data" || step.message?.type === "Success") ?? {};
  if (!node) return undefined;
  const { reader, attempt, offset } = stateOf(node);
  if (message?.type === "Success")
    return `${node}'s “${recordName(recordOf(node, attempt))}” was written at offset ${offset}.`;
  return reader?.result
    ? `${node} has read [${formatRecords(reader.result.chunk) || "nothing"}] from ${reader.result.from}.`
    : undefined;
}

function describeScan(view: Facts): Outlook<Request> {
  if (hasScanned(view))
    return { headline: `Bob has read ${view.settings.readSize} MB, none of it from the master.`, isOver: true };
  const isReading = view.stateOf("Bob").scan !== undefined;
  return {
    headline: isReading ? "Bob is reading the file." : "Every chunk of the file is on three chunkservers.",
    detail: describeObstacles(view, "Bob", view.nodes).trim(),
    offer: isReading ? repairOf(view) : ask("Bob", "scan"),
    isUnfinished: isReading && view.connected("Bob", "Bob"),
    section: "§2.4",
  };
}

export function situation(view: Facts): Outlook<Request> {
  if (view.settings.wholeFile) return describeScan(view);
  const { stateOf, connected } = view;
  const busy = clientsOf(view).filter((id) => isMutating(stateOf(id)) || stateOf(id).reader?.waiting);
  const client = busy.find((id) => connected(id, id)) ?? busy[0];
  if (client) return describeWait(client, view);
  const stale = describeStale(view);
  const obstacles = describeObstacles(view, "Master", view.nodes).trim();
  const [headline = "", ...rest] = [describeResult(view), stale, obstacles, describeReplicas(view)].filter(Boolean);
  return {
    headline,
    detail: rest.join(" "),
    ...((stale || obstacles) && { tone: "warning" }),
    offer: connected("Ann", "Ann") ? ask("Ann", view.settings.mutation) : repairOf(view),
  };
}

const hasDuplicate = ({ chunk }: State): boolean =>
  chunk.some((record, at) => record !== null && chunk.indexOf(record) < at);

function describeDuplicate(view: Facts): WinReport {
  const holders = chunkserversOf(view).filter((id) => hasDuplicate(view.stateOf(id)));
  const chunk = holders.flatMap((id) => view.stateOf(id).chunk.filter((one, at, all) => all.indexOf(one) < at));
  const record = chunk.find((one) => one !== null);
  const name = record ? `“${recordName(record)}”` : "The record";
  return {
    title: `${name} is stored twice`,
    text: `The client appended ${name} once, but heard no “success” in time and retried. The record is now stored twice at ${joinList(holders)}.`,
  };
}

const droppedReplica = (view: Facts): string | undefined =>
  staleReplicas(view).find((id) => !view.stateOf("Master").replicas.includes(id));

function describeDroppedReplica(view: Facts): WinReport {
  const id = droppedReplica(view) ?? "";
  return {
    title: `${id} is stale`,
    text: `${id} has version ${view.stateOf(id).version} of the chunk, and the master has moved on to ${view.stateOf("Master").version}. It no longer sends clients to ${id}.`,
    on: [id],
  };
}

/** Counts the messages of a type that will arrive, unless a client is already retrying. */
function arrivingFirstTime(type: GfsTypes["message"]["type"], view: Facts): number {
  const isRetry = clientsOf(view).some((id) => isMutating(view.stateOf(id)) && triesOf(view.stateOf(id).attempt) > 1);
  return isRetry ? 0 : view.arriving.filter(({ message }) => message.type === type).length;
}

const hasOnlyPrimaryWritten = (view: Facts): boolean => arrivingFirstTime("Apply", view) > 1;

const isIdle = (view: Facts): boolean =>
  clientsOf(view).every((id) => !isMutating(view.stateOf(id)) && !view.stateOf(id).reader?.waiting);
/** Returns whether a chunk has Ann's first record exactly twice. */
const hasApplesTwice = (chunk: State["chunk"]): boolean => chunk.filter((record) => record === "Ann").length === 2;

const firstMoves: FirstMoves<GfsTypes> = [
  (view) =>
    isIdle(view) &&
    view.stateOf("Ann").attempt === 0 && {
      title: "One shopping list, on three disks",
      text: "The master only tells Ann where the replicas are. She sends them the data herself, and the primary picks its offset in the file.",
      move: repairOf(view) ?? ask("Ann", "append"),
    },
  (view) => {
    const apply = view.arriving.find(
      ({ to, message }) => to === "S3" && message.type === "Apply" && message.client === "Ann",
    );
    return (
      view.stateOf("Ann").attempt === 1 &&
      apply && {
        title: `${apply.from} has written “apples”`,
        text: "It tells the other replicas to use the same offset, and the append succeeds only if they all do. What if S3 never hears?",
        move: { kind: "drop", id: apply.id },
        label: "Lose the message to S3",
      }
    );
  },
  (view) =>
    isIdle(view) &&
    !repairOf(view) &&
    hasApplesTwice(view.stateOf("S1").chunk) && {
      title: "Ann has retried, and succeeded",
      text: `Nobody undid her first attempt, and to the primary a retry is just another record. ${describeReplicas(view)}`,
      move: ask("Bob", "read"),
    },
  (view) => {
    const result = view.stateOf("Bob").reader?.result;
    if (!result || !hasApplesTwice(result.chunk)) return undefined;
    return {
      title: "Appended once, read twice",
      text: `Bob found “apples” twice at ${result.from}. GFS promises only that a record is written at least once. Applications skip duplicates themselves, so writers need no locks or rollback.`,
    };
  },
];

export const play: FreePlay<GfsTypes> = {
  requests: (node, run) => {
    if (!clientsOf(run).includes(node)) return [];
    const state = run.stateOf(node);
    if (run.settings.wholeFile) return node === "Bob" && !state.scan ? [{ type: "scan" }] : [];
    const mutation = isMutating(state) ? [] : [{ type: run.settings.mutation }];
    const others = state.reader?.cached?.replicas.slice(1) ?? [];
    const reads = [{ type: "read" } as const, ...others.map((from) => ({ type: "read", from }) as const)];
    return state.reader?.waiting ? mutation : [...mutation, ...reads];
  },
  from: "concurrent#0",
  settings: ["mutation"],
  countdown: (timer) => (timer === "retry" ? timer : undefined),
  firstMoves,
  challenges: {
    duplicate: {
      title: "Append once, and store the record twice",
      hint: "Once the primary has written the record, hold one of its “write it too” messages, so that the client retries.",
      settings: { mutation: "append" },
      pausesAt: hasOnlyPrimaryWritten,
      reached: ({ states }) => Object.values(states).some(hasDuplicate),
      opening: [ask("Ann", "append")],
      won: describeDuplicate,
      showMe: [
        ({ inFlight }) => {
          const apply = inFlight.findLast(({ message }) => message.type === "Apply");
          return apply && { kind: "hold", id: apply.id };
        },
      ],
    },
    everywhere: {
      title: "Store a record twice on every replica",
      hint: "Let all three replicas write the record, and then hold an “applied” or the “success”, so that the client retries.",
      settings: { mutation: "append" },
      pausesAt: (view) => hasOnlyPrimaryWritten(view) || arrivingFirstTime("Success", view) > 0,
      reached: ({ stateOf }) => {
        const { replicas } = stateOf("Master");
        return replicas.length > 0 && replicas.every((id) => hasDuplicate(stateOf(id)));
      },
      opening: [ask("Ann", "append")],
      won: describeDuplicate,
      showMe: [
        ({ inFlight }) => {
          const success = inFlight.find(({ message }) => message.type === "Success");
          return success && { kind: "hold", id: success.id };
        },
      ],
    },
    stale: {
      title: "Make the master drop a stale replica",
      hint: "Crash S1, let Bob append, and restart S1 once he has succeeded.",
      reached: (view) => droppedReplica(view) !== undefined,
      opening: [ask("Ann", "append")],
      won: describeDroppedReplica,
      showMe: [{ kind: "crash", node: "S1" }, ask("Bob", "append"), { kind: "restart", node: "S1" }],
    },
  },
};
