// Describes each step of the lock recipe in the paper's terms.
import type { MessageLook, Narration, NodeStep } from "../lab-kit";
import { isSuperseded, type LockRecipeTypes, znodeName } from "./state";

type Step = NodeStep<LockRecipeTypes>;

/** Returns `sentence`, unless the caller's session has ended. */
const ifAlive = (from: string, { before }: Step, sentence: string) =>
  before.ended.includes(from) ? `ZK tells ${from} that its session has expired.` : sentence;
/** Returns `sentence`, unless the client has already moved on. */
const unlessStale = ({ self, before, after }: Step, sentence: string) =>
  before.phase === after.phase ? `${self} ignores a message that it no longer needs.` : sentence;

function describeDeletion(client: string, { before, sent }: Step): string {
  const znode = before.znodes.find(({ owner }) => owner === client);
  if (!znode) return `finds no znode of ${client}'s to delete`;
  return `deletes ${znodeName(znode.n)}${sent.length > 0 ? `, which triggers ${sent.map(({ to }) => `${to}'s`).join(" and ")} watch` : ""}`;
}

export const requestWords = {
  lock: { command: "Lock", event: "joins the queue by asking ZK to create a numbered entry, or znode" },
  unlock: { command: "Unlock", event: "unlocks by asking ZK to delete the znode" },
  withdraw: { command: "Give up", event: "gives up waiting, and asks ZK to delete its znode" },
} as const;

const describeRequest = ({ type }: LockRecipeTypes["request"], self: string) => `${self} ${requestWords[type].event}.`;

export const narration: Narration<LockRecipeTypes> = {
  request: (request, self) => ({
    command: requestWords[request.type].command,
    event: describeRequest(request, self),
  }),
  requested: (request, { self }) => describeRequest(request, self),
  delivered: {
    Create: ({ session }, from, step) => {
      if (isSuperseded(step.before, from, session)) return `ZK ignores a create from an earlier session of ${from}'s.`;
      const own = step.after.znodes.filter(({ owner }) => owner === from);
      const name = znodeName(own.at(-1)?.n ?? 0);
      if (step.after.n === step.before.n)
        return ifAlive(from, step, `${from}'s GUID check finds ${name}, so no second znode is created.`);
      return `ZK creates ${own.length > 1 ? `another znode, ${name},` : name} for ${from}.`;
    },
    Created: ({ n }, _, step) =>
      unlessStale(step, `${step.self} is given ${znodeName(n)}, and asks for the other znodes.`),
    GetChildren: (_, from, step) =>
      ifAlive(from, step, `ZK sends ${from} the list: ${step.after.znodes.map(({ n }) => znodeName(n)).join(", ")}.`),
    Children: (_, __, step) =>
      unlessStale(
        step,
        step.after.phase === "holding"
          ? `${step.self} has the lowest znode, and so holds the lock.`
          : `${step.self} is not first, and asks to watch ${znodeName(step.after.p)}.`,
      ),
    Exists: ({ p }, from, step) => {
      const znode = step.before.znodes.find(({ n }) => n === p);
      if (!znode && step.sent.length === 0)
        return `ZK renews ${from}'s session, but ${znodeName(p)} is gone, so there is nothing to watch.`;
      if (!znode) return ifAlive(from, step, `ZK tells ${from} that ${znodeName(p)} no longer exists.`);
      return ifAlive(
        from,
        step,
        znode.watchers.includes(from) ? `ZK renews ${from}'s session.` : `ZK sets ${from}'s watch on ${znodeName(p)}.`,
      );
    },
    Gone: ({ p }, _, step) =>
      unlessStale(
        step,
        `${step.self} learns that ${znodeName(p)} is gone, and ${step.after.phase === "holding" ? "takes the lock" : "lists the znodes again"}.`,
      ),
    Ping: (_, from, step) => ifAlive(from, step, `ZK renews ${from}'s session.`),
    Delete: (_, from, step) => `ZK ${describeDeletion(from, step)}.`,
    Expired: (_, __, step) =>
      unlessStale(step, `${step.self} learns that its session has expired and its znode is gone.`),
  },
  sending: () => "",
  timer: (timer) => (timer === "heartbeat" ? "heartbeat timer" : `session timeout for ${timer}`),
  expired: (timer, step) => {
    if (timer === "heartbeat" && step.before.phase === "create")
      return `${step.self} has had no reply to its create, and tries again.`;
    if (timer === "heartbeat") return `${step.self} sends a heartbeat.`;
    return step.after.ended.includes(timer)
      ? `ZK expires ${timer}'s session and ${describeDeletion(timer, step)}.`
      : `ZK keeps ${timer}'s session open.`;
  },
};

export function messageLabel(message: LockRecipeTypes["message"]): MessageLook {
  switch (message.type) {
    case "Created":
      return { detail: znodeName(message.n), says: znodeName(message.n) };
    case "Children":
      return { detail: message.children.join(" "), says: `in line: ${message.children.map((n) => `#${n}`).join(" ")}` };
    case "Exists":
      return { detail: znodeName(message.p), says: `watch ${znodeName(message.p)}` };
    case "Gone":
      return { detail: znodeName(message.p), says: `${znodeName(message.p)} gone` };
    case "GetChildren":
      return { says: "who is ahead?" };
    default:
      return { says: message.type.toLowerCase() };
  }
}
