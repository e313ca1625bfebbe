// Ordinary things that an organiser writes without having read the manual.
import { expect, it } from "vitest";
import { movePrivateText } from "#programs/site/move/move";
import { findDoubts } from "#reading/publishing/gate";
import { season, session } from "./club-folder";
import { website } from "./website";

const inSection = (text: string): string => `PLAIN1\n\n## Details\n\n${text}\n\n## Next\n\nPLAIN2`;

it.each([
  ["a Webex invitation", "Join: https://club.webex.com/meet/SECRET\n\nAccess code: 2634 111 2222"],
  ["a call in a table", "| Where | Link |\n|---|---|\n| SECRET | meet.google.com/abc-defg-hij |"],
  ["a call behind a link's definition", "Come [in][room].\n\n[room]: https://zoom.us/j/5551234567?pwd=SECRET"],
  ["a tag in capitals", "SECRET cannot come. #PRIVATE"],
  ["a comment of several paragraphs", "%%\nSECRET\n\nSECRET\n%%"],
  ["a tagged task", "- [ ] Ask SECRET for a refund #private"],
])("stops at %s, until it has moved", async (_, text) => {
  const site = website(inSection(text));
  expect(await site.doubts()).not.toEqual([]);
  const { words, withheld } = await site.publishAfterMove();
  expect([words, withheld.join()]).toEqual([["PLAIN1", "PLAIN2"], expect.stringContaining("1-a.md")]);
});

it.each([
  ["a gate's code", "The gate code is 9021, says SECRET."],
  ["a heading for members", "### Members only\n\nSECRET"],
  ["minutes in German", "## Protokoll vom 8.10.\n\nAnwesend: SECRET"],
  ["a heading that says “not public” in Japanese", "## 運営メモ（非公開）\n\nSECRET"],
  ["a comment from Word", 'Raft is [Is SECRET ready?]{.comment-start id="0"}simple[]{.comment-end id="0"}.'],
  ["a comment from Google Docs", "[a]I think SECRET got this wrong"],
  ["folded notes", "<details><summary>Notes (do not share)</summary>\n\nSECRET\n\n</details>"],
  ["a passcode in German", "Kennung: SECRET"],
  ["a banner", "INTERNAL - NOT FOR DISTRIBUTION\n\nSECRET"],
  ["a request", "SECRET's scores. Please do not share."],
  ["an aside for the organisers", "Note to organisers (not for the website): SECRET has not paid."],
  ["notes for the chair", "**Facilitator notes (don't share with the group)**\n\n- Let SECRET answer last"],
  ["a column of private notes", "| Week | private_notes |\n|---|---|\n| 1 | SECRET is on leave |"],
  ["a label in brackets", "Chubby is a lock service. [INTERNAL: ours becomes SECRET in Q3] It uses Paxos."],
  ["a note to self", "Note to self: SECRET still owes me."],
  ["a plea", "Do not publish a word of this: SECRET is leaving."],
  ["a reminder", "SECRET still owes me (remove before posting)."],
  ["remarks off the record", "### Off the record\n\nSECRET refused to fix the bug."],
  ["a recording's password", "The recording is at https://video.example.edu/4412 (pw: SECRET)."],
  ["a request to keep a secret", "SECRET is leaving, please keep this within the group."],
  ["a heading for its author", "### For me only\n\nSECRET"],
  ["an internal heading", "### Internal\n\nSECRET"],
  ["a heading that says so", "### Not public\n\nSECRET"],
  ["a heading for the organisers", "### Just for organisers\n\nSECRET"],
  ["an instruction after a plural", "### Budget figures do not publish\n\nSECRET"],
  ["a comment after an answered link", "Private: a key <!-- public -->[b](https://example.org) <!-- SECRET -->"],
  ["an instruction", "Do not put this on the website: SECRET is leaving."],
  ["an internal column", "| Item | Remark (internal) |\n|---|---|\n| Slides | SECRET |"],
  ["a link after a calling service's name", "Jitsi: https://jitsi.uni.example/SECRET"],
  ["a file whose name is a label", "See [the costs](costs-confidential.txt)."],
  ["a fold for the hosts", "<details><summary>For hosts’ eyes only</summary>\n\nSECRET\n\n</details>"],
])("stops at %s", async (_, text) =>
  expect((await website(inSection(text)).doubts()).map(({ line }) => line)).toEqual([13]),
);

it.each([
  ["a paper's words about secrets", "PLAIN3 A password is hashed, and each node keeps a private log."],
  [
    "tools' directives",
    "<!-- markdownlint-disable MD013 -->\n<!-- toc -->\nPLAIN3\n<!-- tocstop -->\n<!-- prettier-ignore -->",
  ],
  ["a percentage and a remainder", "PLAIN3\n\n$$\n99.9% of h % n\n$$"],
  ["a password in a program", '```java\nString password = "hunter2"; // PLAIN3\n```'],
  ["a repository and a metric", "PLAIN3 Clone git@github.com:etcd-io/raft.git, and measure recall@10.5."],
  ["directives with settings", "<!-- cspell:ignore Paxos Zab -->\n<!-- TOC depthFrom:2 -->\nPLAIN3"],
  ["a weak password", "PLAIN3 The most common password is 123456, by far."],
  ["a follower's habit", "PLAIN3 Followers do not publish their logs."],
  ["the group's own address", "PLAIN3 Write to reading-group@example.org."],
  ["a timetable", "| Part | Minutes |\n|---|---|\n| PLAIN3 | 20 |"],
  ["a duration", "PLAIN3\n\nMinutes: 45"],
  ["a private field in code", "```js\nclass PLAIN3 { #private = 1; }\n```"],
  ["a link to an anchor", "PLAIN3 See [members](https://example.org/classes#private)."],
  ["a glossary", "PLAIN3\n\nPassword: a secret that the user memorises"],
  ["a label in a network", "PLAIN3\n\nPrivate subnet"],
  ["a design", "PLAIN3 The nodes do not share memory."],
  ["a protocol's rule", "PLAIN3\n\n- Do not publish a result until it is committed."],
  ["a design's state", "PLAIN3 Each node has state that it does not share with others."],
  ["a protocol's name", "PLAIN3 We read about Off-the-Record Messaging."],
  ["large numbers", "PLAIN3 It serves 1 200 000 000 reads, as of 2013-06-26, on 10.5% of the nodes."],
  ["a talk about a video service", "PLAIN3 How Google Meet and Zoom route video: https://example.org/talk"],
])("publishes %s", async (_, text) =>
  expect((await website(inSection(text)).publish()).words).toEqual(["PLAIN1", "PLAIN2", "PLAIN3"]),
);

it.each([
  ["SECRET is ill. #private", ["--move-private"]],
  ["SECRET %% aside %%", null],
  ["**Meeting minutes**\n\nSECRET", ["<!-- public -->"]],
  ["## Meeting notes\n\nSECRET", ["<!-- public -->"]],
])("at %j, suggests only the remedies that work", async (text, remedies) => {
  const message = await website(inSection(text)).prepare().then(String, String);
  expect(message.match(/--move-private|<!-- public -->/g)).toEqual(remedies);
});

const withField = (field: string, audience = "public") =>
  website("PLAIN1", {
    "season.md": season(`audience: ${audience}`),
    "2-b.md": session(2, "SECRET").replace("title: Boats", `$&\n${field}`),
  });

it.each(["tags: [bft, private-notes]", "tags:\n  - privateNotes", "hidden: true", "visibility: members"])(
  "asks about a session that has %j, and follows either answer",
  async (field) => {
    const [kept, dropped] = [withField(field), withField(field)];
    expect([await kept.answer("public"), await dropped.answer("private")].map(({ length }) => length)).toEqual([1, 1]);
    expect([(await kept.publish()).words, (await dropped.publish()).words]).toEqual([["PLAIN1", "SECRET"], ["PLAIN1"]]);
  },
);

it.each([
  ["tags: [anonymity, private-messaging, private-network, private-key]", "public", ["PLAIN1", "SECRET"]],
  ["audience: internal", "public", ["PLAIN1"]],
  ["audience: internal", "internal", ["PLAIN1", "SECRET"]],
])("with %j, a site whose audience is %s has %j", async (field, audience, words) =>
  expect((await withField(field, audience).publish()).words).toEqual(words),
);

it.each([
  ["an unknown tool's directive", "<!-- boatlint: off -->\nPLAIN3"],
  ["a comment in a formula", "PLAIN3\n\n$$\nx % the unknown\n$$"],
  ["a comment in a diagram", "```mermaid\ngraph TD\n  %% the normal case\n  PLAIN3 --> B\n```"],
  ["a comment in a link's definition", "[//]: # (an aside)\n\nPLAIN3"],
  ["a label in a lesson", "PLAIN3\n\nPrivate: the signing key"],
])("stops at %s, until it is answered as public", async (_, text) => {
  const site = website(inSection(text));
  expect(await site.answer("public")).toHaveLength(1);
  expect((await site.publish()).words).toEqual(["PLAIN1", "PLAIN2", "PLAIN3"]);
});

it.each(["#private-cloud", "#private_beta", "#privateLink"])("only asks about the channel %s", async (channel) => {
  const text = `Read PLAIN3 first. Chat in ${channel}.`;
  const site = website(inSection(text));
  expect(await movePrivateText(site.folder)).toEqual([]);
  // An import or an export cannot ask, and still takes it for a tag.
  expect(findDoubts(text)).toEqual([{ line: 0, kind: "tag" }]);
  expect(await site.answer("public")).toEqual([text]);
  expect((await site.publish()).text).toContain(`Chat in ${channel}.`);
});

it("a public mark clears no tag beside a channel's name", async () =>
  expect(await website("SECRET is in #private-cloud. #private <!-- public -->").doubts()).toHaveLength(1));

it("a script leaves minutes in which a range opens", async () => {
  const site = website("PLAIN1\n\n## Minutes\n\n#private/start\n\n## Next\n\nSECRET");
  expect(await movePrivateText(site.folder)).toEqual([]);
});
