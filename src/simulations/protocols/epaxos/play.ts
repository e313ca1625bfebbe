// The free play of EPaxos: its challenges, and a sentence for any state, which is about the latest write that still has
// something to wait for.
import {
  describeObstacles,
  type FirstMoves,
  formatCount,
  type FreePlay,
  joinList,
  majority,
  type Move,
  type NodeId,
  type Outlook,
  type PlayView,
  reachableFrom,
  repairOf,
  requestMove,
  runningNodes,
  type WinReport,
} from "../lab-kit";
import { knownCommands } from "./picture";
import { canRecover } from "./protocol";
import { entryOf, type EPaxos, leaderOf, type Request, titleOf } from "./state";

type EPaxosView = PlayView<EPaxos>;
type Case = Outlook<Request> | undefined;

const writeAt = (node: NodeId, on = "x"): Move<Request> => requestMove(node, { type: "write", on });

const hasMajority = (id: NodeId, view: EPaxosView): boolean =>
  reachableFrom(view, id, view.nodes).length >= majority(view.nodes);

/** Returns a command that the replica has committed but not executed, and an uncommitted dependency of it. */
function blockedAt(id: NodeId, { stateOf }: EPaxosView) {
  const replica = stateOf(id);
  for (const { name, status, after } of replica.log) {
    if (status !== "committed" || replica.done.includes(name)) continue;
    const dependency = after.find((other) => entryOf(replica, other).status !== "committed");
    if (dependency !== undefined) return { name, dependency };
  }
  return undefined;
}

function leading(id: NodeId, view: EPaxosView): Case {
  const task = view.stateOf(id).tasks.at(-1);
  if (!task) return undefined;
  const title = titleOf(task.name);
  const obstacles = describeObstacles(view, id, view.nodes);
  if (!hasMajority(id, view))
    return {
      headline: `${id} cannot reach a majority to finish ${title}.`,
      detail: obstacles.trim(),
      tone: "warning",
      offer: repairOf(view),
    };
  if (!view.inFlight.some(({ message }) => message.name === task.name))
    return {
      headline: `${id} has had too few replies about ${title}.`,
      detail: `${view.settings.patient ? "After a timeout, it asks everyone." : "Automatic recovery is off, so it does not ask again."}${obstacles}`,
      tone: "warning",
      offer: repairOf(view),
    };
  if (task.ballot > 0)
    return {
      headline: `${id} is recovering ${title}.`,
      detail: "It asks a majority what they know, and finishes just this one write.",
    };
  return task.phase === "accept"
    ? {
        headline: `${title} needs a second round trip.`,
        detail: `${task.isWidened ? "The nearest replicas did not all reply" : "The replies differed"}, so a majority must accept its dependencies.`,
      }
    : {
        headline: `${title} is being checked for conflicts.`,
        detail: `${id} ${task.isWidened ? "now asks all the" : "asks only the nearest"} replicas.${obstacles}`,
      };
}

function blocked(id: NodeId, view: EPaxosView): Case {
  const found = blockedAt(id, view);
  if (!found) return undefined;
  const isStuck =
    !canRecover(found.dependency, id, view) && (view.isAtRest || !view.connected(id, leaderOf(found.dependency)));
  return {
    headline: `${titleOf(found.name)} is committed, but ${id} cannot execute it yet.`,
    detail: `${id} must first learn the outcome of ${titleOf(found.dependency)}.${isStuck ? " This simulation can recover it only with the larger fast quorum." : ""}`,
    tone: "warning",
    offer: repairOf(view),
  };
}

function latestCommit(view: EPaxosView, offer: Move<Request> | undefined): Case {
  const step = view.recent.findLast(({ sent }) => sent[0]?.message.type === "Commit");
  const commit = step?.sent[0]?.message;
  if (!step || commit?.type !== "Commit") return undefined;
  const { name, ballot, on, after } = commit;
  if (on === null)
    return {
      headline: `${titleOf(name)} has been replaced by a no-op.`,
      detail: "Nobody in the recovering majority had seen it.",
      tone: "warning",
      offer,
    };
  const trips = !step.message
    ? "without a round trip"
    : step.message.type === "AcceptOK"
      ? "in two round trips"
      : "in one round trip";
  const executors = view.nodes.filter((id) => view.stateOf(id).done.includes(name));
  return {
    headline: ballot > 0 ? `${step.node} has recovered ${titleOf(name)}.` : `${titleOf(name)} was committed ${trips}.`,
    detail: `It depends on ${after.length === 0 ? "no other write" : formatCount(after.length, "other write")} to ${on}, and has been executed by ${joinList(executors) || "nobody yet"}.`,
    tone: "good",
    offer,
  };
}

function idle(view: EPaxosView, writer: NodeId | undefined): Outlook<Request> {
  const { nodes, stateOf } = view;
  if (writer === undefined)
    return {
      headline: "No replica can reach a majority.",
      detail: `That takes ${majority(nodes)} of the ${nodes.length} replicas in contact.`,
      tone: "warning",
      offer: repairOf(view),
    };
  for (const { name, on } of knownCommands(view)) {
    const behind = nodes.find((id) => hasMajority(id, view) && !stateOf(id).done.includes(name));
    if (behind !== undefined && on !== null)
      return {
        headline: `${behind} has not learnt the outcome of ${titleOf(name)}.`,
        detail: `It needs the outcome only when another write to ${on} depends on that one.`,
        offer: writeAt(behind, on),
      };
  }
  return {
    headline: "Any replica that can reach a majority can lead a write.",
    detail: `There is no leader to elect or to lose.${describeObstacles(view, writer, nodes)}`,
    tone: "good",
    offer: writeAt(writer),
  };
}

/** Says whether a replica that lacks a command could still execute it. */
function executionWait(view: EPaxosView): Partial<Outlook<Request>> {
  const live = runningNodes(view);
  const executed = live.flatMap(([, { done }]) => done);
  const [id] =
    live.find(([, { log, done }]) =>
      [...log.map(({ name }) => name), ...executed].some((name) => !done.includes(name)),
    ) ?? [];
  if (id === undefined) return {};
  if (!hasMajority(id, view)) return { isUnfinished: true, section: "§4" };
  const needsLargerQuorum = live.some(([other]) => {
    const found = blockedAt(other, view);
    return found && !canRecover(found.dependency, other, view);
  });
  const settings: Outlook["settings"] = needsLargerQuorum
    ? { quorum: "large", patient: true }
    : view.settings.patient
      ? undefined
      : { patient: true };
  return { isUnfinished: true, section: "§4.6", settings };
}

export function situation(view: EPaxosView): Outlook<Request> {
  const running = runningNodes(view).map(([id]) => id);
  const viable = running.filter((id) => hasMajority(id, view));
  const busy = (ids: readonly NodeId[]): Case =>
    ids.map((id) => leading(id, view)).find(Boolean) ?? ids.map((id) => blocked(id, view)).find(Boolean);
  const writer = viable.at(-1);
  const outlook =
    busy(viable) ?? latestCommit(view, repairOf(view) ?? writeAt(writer ?? "A")) ?? busy(running) ?? idle(view, writer);
  return { ...outlook, ...executionWait(view) };
}

/** Returns the commands committed since the user took over, each with the step that announced it. */
const commitsIn = ({ played }: PlayView<EPaxos>) =>
  played.flatMap((step) => {
    const commit = step.sent.find(({ message }) => message.type === "Commit")?.message;
    return commit?.type === "Commit" ? { ...commit, step } : [];
  });

/** A recovery may merely rediscover a commit, so only a write's first commit counts. */
function commitWithoutLeader(view: PlayView<EPaxos>) {
  return commitsIn(view).find(
    ({ name, on, step: { previous, down } }) =>
      on !== null &&
      down.includes(leaderOf(name)) &&
      view.nodes.every((id) => entryOf(previous.stateOf(id), name).status !== "committed"),
  );
}

function describeWait(view: EPaxosView): WinReport | undefined {
  const id = view.nodes.find((one) => blockedAt(one, view));
  const found = id === undefined ? undefined : blockedAt(id, view);
  if (id === undefined || !found) return undefined;
  return {
    title: "Committed, but waiting",
    text: `${titleOf(found.name)} is committed at ${id}, but depends on ${titleOf(found.dependency)}, whose outcome ${id} does not know yet.`,
    on: [id],
  };
}

function describeRecovery(view: EPaxosView): WinReport | undefined {
  const commit = commitWithoutLeader(view);
  return (
    commit && {
      title: `${commit.step.node} commits ${titleOf(commit.name)}`,
      text: `${leaderOf(commit.name)} crashed before its write was committed. ${commit.step.node} recovered that one write, and has committed it.`,
    }
  );
}

const knows = (id: NodeId, name: string, { stateOf }: EPaxosView): boolean =>
  stateOf(id).log.some((entry) => entry.name === name);

/** Returns whether one write is in progress, and only its leader knows of it. */
function isWriteUnannounced(view: EPaxosView): boolean {
  const [task, other] = runningNodes(view).flatMap(([, { tasks }]) => tasks);
  return task !== undefined && !other && view.nodes.filter((id) => knows(id, task.name, view)).length === 1;
}

const firstMoves: FirstMoves<EPaxos> = [
  (view) =>
    knownCommands(view).length === 0 && {
      title: "Two clients, and no leader",
      text: "The replica that takes a write leads that write alone. It asks its nearest neighbour whether it knows of another write to the same key.",
      move: writeAt("A"),
      label: "Write x in California",
    },
  (view) =>
    knownCommands(view).length === 1 &&
    entryOf(view.stateOf("A"), "A1").on === "x" &&
    isWriteUnannounced(view) && {
      title: "A is checking for conflicts",
      text: "Its question is on the way to Virginia, and Ireland has heard nothing. What if the client there writes x too?",
      move: writeAt("C"),
      label: "Write x in Ireland",
    },
  (view) => {
    const [first, second] = view.stateOf("A").done;
    return (
      first !== undefined &&
      second !== undefined &&
      leaderOf(first) !== leaderOf(second) &&
      entryOf(view.stateOf("A"), second).after.includes(first) &&
      view.nodes.every((id) => view.stateOf(id).done.join() === [first, second].join()) && {
        title: "Each write had its own leader, yet all agree",
        text: `Any two quorums share a replica, which notices the conflict. So ${titleOf(second)} depends on ${titleOf(first)}, and every replica executes them in the same order.`,
      }
    );
  },
];

export const play: FreePlay<EPaxos> = {
  from: "no-leader#0",
  values: ({ nodes }) => ({ commands: 99, ballotMax: 9999, leaders: nodes.length }),
  settings: ["replicas", "quorum", "patient"],
  losesMessages: true,
  firstMoves,
  challenges: {
    twoOrders: {
      title: "Get two writes applied in different orders",
      hint: "Hold the “commit” on its way to C, and then press the second client's Write, so that C leads a write of its own.",
      guards: ["union", "order", "fastQuorum"],
      opening: [writeAt("A")],
      pausesAt: (view) =>
        view.arriving.some(({ to, message }) => message.type === "Commit" && !knows(to, message.name, view)),
      reached: ({ violated }) => violated.includes("order"),
      showMe: [
        ({ inFlight }) => {
          const news = inFlight.find(({ to, message }) => to === "C" && message.type === "Commit");
          return news && { kind: "hold", id: news.id };
        },
        () => writeAt("C"),
      ],
    },
    waiting: {
      title: "Make a committed write wait",
      hint: "Write the same key at two replicas, in quick succession.",
      pausesAt: isWriteUnannounced,
      reached: (view) => view.nodes.some((id) => blockedAt(id, view) !== undefined),
      won: describeWait,
      showMe: [writeAt("A"), () => writeAt("C")],
    },
    recovered: {
      title: "Commit a write after its replica crashes",
      hint: "Crash it mid-write, then write the same key at another replica.",
      pausesAt: (view) => view.down.length === 0 && isWriteUnannounced(view),
      reached: (view) => commitWithoutLeader(view) !== undefined,
      won: describeRecovery,
      showMe: [writeAt("A"), () => ({ kind: "crash", node: "A" }), writeAt("C")],
    },
  },
};
