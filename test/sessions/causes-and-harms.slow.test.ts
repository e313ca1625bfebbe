// The built-in guides' pictures draw the cause that their runs have, and the person who is harmed.
import { expect, it } from "vitest";
import { clipPicture } from "#programs/proofs/panels";
import { playGuide } from "#programs/cli/proofs/proof-of";
import { labelsIn } from "#programs/proofs/transcript";
import type { Lab } from "#simulator/lab-kit/lab";
import { type Clip, endingLine } from "#simulator/lab-kit/story/clip";
import { clipOfScene, pairOfSwitch } from "#simulator/lab-kit/scenes/guide-runs";
import { labOf, sceneOfRun } from "#reading/model/scene";
import { shippedSeasons } from "#test/reading/session/shipped-sessions";

const sessions = shippedSeasons.flatMap(({ season }) => season.sessions);

const wordsOf = (clip: Clip): string => labelsIn(clipPicture(clip)).join(" ");

function restingWords(id: string, ruleId: string): readonly string[] {
  const session = sessions.find((each) => each.id === id)!;
  const switches = session.scenes.flatMap((scene) => scene.switches.map((rule) => ({ scene, rule })));
  const placed = switches.find(({ rule }) => rule.id === ruleId)!;
  const { kept, broken } = pairOfSwitch(playGuide(session).lab(placed.rule.lab) as Lab, session.scenes, placed)!;
  return [kept, broken].map(wordsOf);
}

it.each([
  ["s4", "bound", "Ann waits"],
  ["kafka", "clean", "out of sync"],
  ["bayou", "committedFirst", "Log: part committed"],
  ["memcache", "remoteMarker", "out of date"],
])("in %s, both sides of the switch for %s show “%s”", (id, ruleId, words) => {
  for (const picture of restingWords(id, ruleId)) expect(picture).toContain(words);
});

it.each([
  ["paxos-simple", "B3", "east kept", "west east ignored"],
  ["paxos-simple", "promise", "refused after replying", "east after replying"],
  ["gfs", "staleDetection", "read apples, bread", "only apples"],
  ["gfs", "allReplicas", "read apples", "read nothing"],
  ["two-phase-commit", "disk", "read from disk", "Shop: yes Bank: yes Depot: yes"],
  ["locks", "extend", "lock?", "both hold it"],
  ["vmware-ft", "testAndSet", "halted", "bread lost"],
  ["dynamo", "clocks", "ahead on B", "No pen!"],
  ["chain-replication", "tailReads", "Query 1, at C", "Query 1, at A"],
  ["snapshots", "order", "gets token", "missed"],
  ["memcache", "remoteMarker", "got “married”", "got “single”"],
  ["raft", "oneVote", "refused", "two votes"],
  ["raft", "disk", "on disk", "forgot"],
  ["raft", "upToDate", "refused", "granted to a log"],
  ["raft", "match", "refused", "unchecked"],
  ["raft", "serial", "only replies", "promise broken"],
  ["raft", "joint", "1 of old 3", "S3, S4, S5"],
  ["s4", "forward", "Ann's time", "arrives before it was sent"],
  ["s3", "distinctRacks", "3 dead racks, 3 blocks", "3 dead racks, 6 blocks"],
  ["s6", "oneDeadline", "after 200 ms", "130 ms late"],
  ["s5", "alike", "2, wins", "Tokyo: coffee"],
  ["s2", "quorumVoted", "rival leader", "yet counted"],
  ["memcache", "leases", "offers “single”, late", "stores “single”, late"],
  ["memcache", "tokenRate", "1 query", "2 queries"],
  ["memcache", "remoteMarker", "finds marker", "reads “single”"],
  ["kafka", "recorded", "no ack", "dropped B"],
  ["bitcoin", "unspent", "confirmations", "coin spent again"],
  ["cops", "exactVersion", "no post yet", "not found"],
  ["cops", "secondRound", "hidden from Bob", "shown to Bob"],
  ["gfs", "allReplicas", "done on try 2", "done on try 1"],
  ["pbft", "commit", "R2: too late", "paid Ann"],
  ["zab", "epoch", "told: balance €150", "the €50 has gone"],
  ["zab", "sync", "€150 → €350", "€100 → €300"],
  ["crdts", "tombstones", "tombstone", "no trace"],
  ["chain-replication", "missing", "packed, paid", "packed, not paid"],
  ["paxos-simple", "B1", "Proposal 4", "Also #1"],
  ["paxos-simple", "latestVote", "backs C", "Entry 3 chosen"],
  ["bigtable", "tombstones", "not found", "gets 6:00"],
  ["flp", "two", "Must end in tea", "Rule turned off"],
])("in %s, the switch for %s rests on “%s” or on “%s”", (id, ruleId, ...expected) => {
  const pictures = restingWords(id, ruleId);
  expect(expected.map((words) => pictures.map((picture) => picture.includes(words)))).toEqual([
    [true, false],
    [false, true],
  ]);
});

it.each([
  ["two-phase-commit", "Three yes votes, and still an abort", /yes, too late.*yes, too late/, /Bank: yes/],
  ["cap", "A week late, and perfectly available", /London says 1–0/, /Ben/],
  ["dynamo", "The next reader merges them", /still at B, C.*still at B, C/, /keeps v4/],
  ["locks", "One holder at a time", /released/, /renewed.*renewed/],
  ["locks", "“Monday” is still on its way", /“Monday”/, /(?<![\d.])[12](?![\d.])/],
  ["gfs", "One write, safe on three disks", /write it too.*written/, /missing/],
  ["gfs", "What should the master do for Bob?", /primary, down/, /S1's lease/],
  ["gfs", "A restarted master asks who has what", /restarted/, /missing/],
  ["chord", "Who has key 24 now?", /key 24/, /who has 26|skips/],
  ["flp", "Waiting for a vote that never comes", /never sent/, /Must end in/],
])("in %s, “%s” shows %s and not %s", (id, headline, shown, absent) => {
  const session = sessions.find((each) => each.id === id)!;
  const scene = session.scenes.find((each) => each.headline === headline)!;
  const lab = playGuide(session).lab(labOf(scene.cue)) as Lab;
  const words = wordsOf(clipOfScene(lab, session.scenes, scene, scene.prediction !== undefined)!);
  expect(words).toMatch(shown);
  expect(words).not.toMatch(absent);
});

it.each([
  ["s2", "s2.metaphor.2", /Rome wanted coffee, but gets tea chosen\.$/],
  ["s2", "s2.log.1", /Rome recovers “cocoa” as entry 3\.$/],
  ["s4", "s4.ticks.1", /Ben kept catching up, and ended 11\.\d+ ms fast\.$/],
  ["s3", "s3.ux.2", /London.*was for Ann.*both told/],
  ["s3", "s3.ux.6", /16 changes.*backlog of updates/],
  ["s4", "s4.happened-before.2", /Ben asked at 3, and holds the album\. Cleo asked with the same timestamp, and waits/],
])("in %s, point %s rests on the moment that answers it", (id, point, words) => {
  const session = sessions.find((each) => each.id === id)!;
  const scene = sceneOfRun(session.points.find((each) => each.id === point)!.run!);
  const clip = clipOfScene(playGuide(session).lab(labOf(scene.cue)) as Lab, [], scene, false)!;
  expect(`${wordsOf(clip)} ${endingLine(clip)}`).toMatch(words);
});
