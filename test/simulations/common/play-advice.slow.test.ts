// With several faults in force, free play names the one that matters, and offers to repair that one.
import { expect, it } from "vitest";
import { moveLabel } from "#simulator/lab-kit/moves/moves";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { startTurn } from "#simulator/lab-kit/play/start";
import { act, outlookOf, settle, type Turn } from "#simulator/lab-kit/play/turn";
import { labs } from "#simulations/index";
import { fullStart } from "../play/random-session";
import { testedRows } from "../selection";

const paid = "Let Attacker pay; Let A find a block";

/** Makes the moves with these labels, and lets the run come to rest after each. */
function play(id: string, labels: string): Turn {
  const lab = labs.find((one) => one.id === id)!;
  let turn = startTurn(lab, {}, fullStart(lab));
  for (const label of labels.split("; ")) {
    const move = allMoves(turn).find((one) => moveLabel(turn, one) === label);
    expect(move, label).toBeDefined();
    turn = settle(act(turn, move!));
  }
  return turn;
}

it.each(
  testedRows([
    ["fast-paxos", "Crash A; Isolate Ann; Isolate Lead", "Reconnect Lead"],
    ["fast-paxos", "Isolate Ann; Pause A; Pause B; Pause C", "Resume A"],
    ["chain-replication", "Query C", "Send the update “buy tea” to A"],
    ["chain-replication", "Isolate B; Query C", "Reconnect B"],
    ["gfs", "Crash S2; Isolate Master; Let Ann append a record", "Reconnect Master"],
    ["kafka", "Crash A; Isolate B; Pause C", "Resume C"],
    ["locks", "Crash B; Isolate A", "Reconnect A"],
    ["locks", "Crash B; Pause Master", "Resume Master"],
    ["memcache", "Isolate Cache; Let Ann write; Let Bob read", "Reconnect Cache"],
    ["cops", "Crash E2; Pause W1; Let Alice read photo", "Resume W1"],
    ["consistency", "Crash R3; Let Ann write", "Restart R3"],
    ["physical-clocks", "Set P0's clock an hour ahead", "Let P0 call P1"],
  ]),
)("%s, after “%s”, offers “%s”", (id, labels, expected) => {
  const turn = play(id, labels);
  const { offer } = outlookOf(turn);
  expect(offer && moveLabel(turn, offer)).toBe(expected);
});

it.each(
  testedRows([
    ["fast-paxos", "Crash Lead", "Nobody is counting the votes. Lead is down."],
    ["kafka", "Crash Controller; Crash A", "Only the controller can replace it."],
    ["mapreduce", "Crash W1; Isolate W2; Pause W3", "W1 is down, W3 is paused, and W2 is cut off"],
    ["fast-paxos", "Crash A; Crash B; Pause C", "at least 3 voters. A and B are down, and C is paused."],
    ["bitcoin", `${paid}; Let Attacker forge blocks`, "can start a new secret branch"],
    ["bitcoin", `${paid}; Let Attacker spend again`, "can start a new secret branch"],
    [
      "bitcoin",
      // The lesson has the first block found by itself.
      "Let Attacker pay; Isolate Shop; Let B find a block",
      "As far as the shop knows, the payment has 1 confirmation",
    ],
    ["physical-clocks", "Isolate P0; Let P0 call P1", "P0's call did not get through."],
    [
      "physical-clocks",
      "Set P0's clock an hour ahead; Isolate P2; Set P2's clock an hour ahead",
      "P2 is furthest ahead",
    ],
    ["consistency", "Pause R2; Let Ben read from R2; Let Ann write; Resume R2", "That reply is now out of date."],
    ["chord", "Crash N56; Restart N56; Run stabilize at N51", "N56 has restarted with no pointers"],
    ["chord", "Crash N56; Restart N56; Look up key 54 from N8", "N56 has restarted with no pointers"],
    ["cops", "Isolate E1; Let Alice upload “coast”; Let Bob read photo", "Bob read “not found”"],
    ["gfs", "Crash Master", "The master keeps replica locations only in memory"],
    ["gfs", "Isolate S1; Isolate S2; Let Ann append a record", "S1 and S2 are stale"],
    ["spark", "Isolate W2; Collect times; Reconnect W2; Crash W1; Crash W3", "The driver has given up on W2"],
    ["rollout", "Add the field “gift”", "both programs still run the old code"],
    ["spanner", "Crash B1", "B1 is down, and its lease has run out."],
    ["spanner", "Crash A2; Crash A3; Start a read-only transaction at B3", "read via B3 is still waiting (§2.1)."],
  ]),
)("%s, after “%s”, says “%s”", (id, labels, expected) => {
  const { headline, detail } = outlookOf(play(id, labels));
  expect(`${headline} ${detail}`).toContain(expected);
});

it("kafka does not say that a crashed follower is in sync", () => {
  const turn = act(startTurn(labs.find((lab) => lab.id === "kafka")!), { kind: "crash", node: "B" });
  expect(outlookOf(turn).detail).toBe("A still counts B among the in-sync replicas. B is down.");
});
