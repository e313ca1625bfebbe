// Why each handler in protocol.ts acts as it does. Nothing here changes a run.
import { allRulesOn, phrase, ruleRef, valueRef } from "../lab-kit";
import {
  type Answered,
  type Attributes,
  type CommandBallot,
  commandList,
  commandPhrase,
  type Here,
  type LeaderTask,
  type Replica,
} from "./state";

const unionIsOff = phrase`${ruleRef("union")} is off, so the dependencies that the others reported are ignored.`;

export const why = {
  commitsAlone: (here: Here) =>
    here.explain(
      () => phrase`${ruleRef("fastQuorum")} is off, so ${here.self} commits without asking any other replica.`,
      { section: "§4.3.1", rule: "fastQuorum" },
    ),
  preAccepts({ name }: CommandBallot, first: Attributes | Answered, here: Here) {
    if (!("from" in first))
      return here.explain(
        () =>
          phrase`${here.self} asks the rest of its fast quorum for any other writes to ${valueRef(first.on ?? "")}.`,
        { section: "§4.3.1" },
      );
    here.explain(
      () =>
        !here.rules.twoBallots && first.voted > 0
          ? phrase`${ruleRef("twoBallots")} is off, so ${first.from}'s old reply appears to come from ballot ${first.voted}.`
          : !allRulesOn(here.rules)
            ? phrase`The replies show no sign that ${commandPhrase(name)} was committed on the fast path.`
            : phrase`The replies show that ${commandPhrase(name)} cannot have been committed on the fast path.`,
      { section: "§4.6" },
    );
  },
  isAccepted: (here: Here) =>
    here.explain(() => phrase`A majority has accepted the write and its dependencies.`, { section: "§4.3.1" }),
  takesFastPath(replies: number, here: Here) {
    here.cite("fastQuorum");
    here.explain(
      () =>
        here.rules.union
          ? phrase`A fast quorum, ${replies} of ${here.nodes.length} replicas, has pre-accepted the write${replies > 2 ? ", and the replies match" : ""}.${here.rules.fastQuorum ? " Any two such quorums overlap." : ""}`
          : unionIsOff,
      { rule: "union" },
    );
  },
  takesSlowPath: ({ ballot, isWidened }: LeaderTask, here: Here) =>
    here.explain(
      () =>
        here.rules.union
          ? phrase`${ballot > 0 ? "Recovery never uses the fast path" : isWidened ? "The fast quorum did not reply in time" : "The replies differ"}, so a majority must accept the union of the dependencies.`
          : unionIsOff,
      { rule: "union" },
    ),
  executes(name: string, { after }: Attributes, before: Replica, done: readonly string[], here: Here) {
    const missing = after.filter((other) => !done.includes(other));
    const section = "§4.3.2";
    if (after.length > 0) here.cite("order");
    if (!done.includes(name))
      here.explain(() => phrase`${commandPhrase(name)} must wait for ${commandList(missing)}.`, { section });
    else if (done.length > before.done.length + 1)
      here.explain("Dependencies are executed first, and sequence numbers break any cycle.", { section });
    else if (missing.length > 0)
      here.explain(
        () => phrase`${ruleRef("order")} is off, so ${here.self} does not wait for ${commandList(missing)}.`,
        { rule: "order" },
      );
  },
  startsRecovery: (name: string, here: Here) =>
    here.explain(
      () =>
        phrase`${commandPhrase(name)} may have been committed elsewhere, so ${here.self} first asks what the others know about it.`,
      { section: "§4.6" },
    ),
  findsCommitted: (committed: Answered, here: Here) =>
    here.explain(() => phrase`${committed.from} reported that the write was already committed.`, { section: "§4.3.1" }),
  findsAccepted: (accepted: Answered, here: Here) =>
    here.explain(
      () =>
        phrase`The latest reported vote is ${accepted.from}'s, from ballot ${accepted.voted}, so its dependencies are kept.${
          here.rules.twoBallots ? "" : phrase` But ${ruleRef("twoBallots")} is off, so the vote may really be older.`
        }`,
      { section: "§4.3.1", rule: "twoBallots" },
    ),
  findsNothing: (name: string, here: Here) =>
    here.explain(
      () =>
        phrase`No replica in the quorum has seen ${commandPhrase(name)}${allRulesOn(here.rules) ? ", so it cannot have been committed" : ""}.`,
      { section: "§4.3.1" },
    ),
  suspectsFastPath: (name: string, here: Here) =>
    here.explain(
      () =>
        phrase`${commandPhrase(name)} may have been committed on the fast path, so its dependencies must not change.`,
      { section: "§4.3.1" },
    ),
  widens: (here: Here) =>
    here.explain("Any majority will do for the slow path, so a failed replica causes no election and no recovery.", {
      section: "§4.3.1",
    }),
  reportsConflicts: (content: Attributes, here: Here) =>
    here.explain(
      () =>
        content.after.length === 0
          ? phrase`${here.self} has seen no other write to ${valueRef(content.on ?? "")}.`
          : phrase`Writes to the same key, ${valueRef(content.on ?? "")}, conflict and must be ordered.`,
      { section: "§4.3.1" },
    ),
};
