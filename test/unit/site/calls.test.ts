// A call's address, number and passcode stay off a website, wherever they are written.
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import {
  callFilter,
  callLinkPattern,
  callUrlsOf,
  parseMovedCalls,
  publicPart,
  hasCalls,
  redactCallParagraphs,
  redactLocations,
} from "../../../src/site/call-links";
import { folderWith, publishable } from "./publishable";

const withheld = "(call link not published)";
const link = "https://us02web.zoom.us/j/81234567890?pwd=abcDEF";

function publishedBody(body: string, where = "Room 4"): string {
  const season = { where, sessions: [], body };
  return callFilter(season).withoutCalls(season).body;
}

it.each([
  [`Join at ${link} (passcode lamp).\nKnock twice.\n\nRead it.`, `${withheld}\n\n\nRead it.`],
  ["Zoom passcode 441788", withheld],
  ["The Zoom passcode is lamp.", withheld],
  [`[Join](https://safelinks.example/?url=${encodeURIComponent(link)}&data=05)`, withheld],
  [`- Read it\n- Join ${link}\n- Password lamp\n- Eat`, `- Read it\n- ${withheld}\n- ${withheld}\n- Eat`],
  ...["&#x2E;", "&#46;", "\\."].map((dot) => [`Join ${link.replace("zoom.", `zoom${dot}`)}`, withheld]),
  [`> Join ${link}\n> and knock`, `> ${withheld}\n>`],
  [`::: point a\nAt ${link}?\n:::`, `::: point a\n${withheld}\n:::`],
  [
    `| Zoom | ${link} |\n|---|---|\n| Passcode | lamp |`,
    `| Zoom | ${withheld} |\n|---|---|\n| Passcode | (not published) |`,
  ],
  [
    `${link}\n\nPasscode: 441788\n\n---\n\nOne tap\n+15550100100,,81234567890#`,
    `${withheld}\n\n${withheld}\n\n---\n\n${withheld}\n`,
  ],
  [`${link}\n\n> | Passcode | lamp |`, `${withheld}\n\n> | Passcode | (not published) |`],
  [`${link}\n\n| Passcode | lamp |`, `${withheld}\n\n| Passcode | (not published) |`],
  ["Zoom passcode: harbour\n\nA harbour.", `${withheld}\n\nA harbour.`],
  ["Zoom passcode: 42\n\nSee page 42.", `${withheld}\n\nSee page 42.`],
  ["Passcode: 441788\n\nRead it.\n\nType 441788.", `${withheld}\n\nRead it.\n\n${withheld}`],
  [`Join [here][a].\n\n[a]: ${link}`, `Join here ${withheld}.\n\n`],
  [`Join [here][call].\n\n [call]: ${link}`, `Join here ${withheld}.\n\n `],
  [`Knock twice, see [a]: ${link}`, withheld],
  ["Zoom passcode: ####", withheld],
  [`${link}\n\n- Password for today lamp.`, `${withheld}\n\n- ${withheld}`],
  [`${link}\n\nPassword lamp | knock`, `${withheld}\n\n${withheld}`],
  [`Password hashing\n\n${link}`, `Password hashing\n\n${withheld}`],
  [`${link}\n\n| Passcode |  | lamp`, `${withheld}\n\n| Passcode |  | (not published) `],
  [`Knock (twice) at ${link}\nlamp->door`, `${withheld}\n`],
  [`> > Join ${link}\n> > and knock`, `> > ${withheld}\n> >`],
  [`Join ${link.replace("zoom.us", "zoom.u%73")}`, withheld],
  [`Join\n${link}\ntoday.\n\nDial 812 3456 7890.`, `${withheld}\n\n\n\n${withheld}`],
  [`${link}\n\n81234567890 is the number.`, `${withheld}\n\n${withheld}`],
  [`${link}\n\nBoats.\n\nPassword hunter22 is weak.`, `${withheld}\n\nBoats.\n\nPassword hunter22 is weak.`],
])("publishes %j as %j", (body, published) => expect(publishedBody(body)).toBe(published));

it.each(["1. ", "10) ", "- [ ] ", "  * [x] ", "[^call]: "])("a withheld passage keeps its opening %j", (opening) =>
  expect(publishedBody(`${opening}Knock twice at ${link}`)).toBe(opening + withheld),
);

it.each([
  ["```sh\nopen CALL now\n```"],
  ["> ~~~\n> open CALL now\n> ~~~"],
  ["- ```\n  make\n  ```"],
  ["````\n```\nopen CALL now\n````"],
  ["```make``` builds it."],
  ["```\nA listing that is never closed."],
  ["A listing starts with ``` or with tildes."],
])("after %j, where a listing loses only its link, a paragraph is still withheld whole", (text) =>
  expect(publishedBody(`${text.replace("CALL", link)}\n\nSay lamp at ${link}`)).toBe(
    `${text.replace("CALL", withheld)}\n\n${withheld}`,
  ),
);

it.each([
  ["## The Zoom passcode is lamp", "## The Zoom passcode …"],
  ["## Join CALL, the passcode for it is now lamp", "## Join CALL, the passcode …"],
  ["| Monday | CALL, password lamp | Boats |", "| Monday | CALL, password … | Boats |"],
  ["| Monday | CALL | password - lamp |", "| Monday | CALL | password … |"],
  ["| Monday | CALL | Zoom passcode lamp |", "| Monday | CALL | Zoom passcode … |"],
  ["| Monday | CALL | Password | lamp |", "| Monday | CALL | Password | … |"],
  ["## Passcode lamp for CALL", "## Passcode …"],
  ["- ```\n  CALL\n  The password is lamp\n  ```", "- ```\n  CALL\n  The password …\n  ```"],
  ["```\nCALL\nMeeting ID and passcode:\n\nlamp\n```", "```\nCALL\nMeeting ID … passcode:\n\n…\n```"],
  ["CALL\n\n| PIN lamp |", "CALL\n\n| PIN … |"],
  ["```\nopen CALL\npasscode lamp\n```", "```\nopen CALL\npasscode …\n```"],
  ["[Note]: join CALL, password lamp", "[Note]: join CALL, password …"],
  ['Boats.\n\n[c]: CALL "Zoom passcode is lamp"', "Boats.\n\n"],
])("a passage that is not withheld whole loses a passcode that has no colon: %j", (text, published) =>
  expect(publishedBody(text.replace("CALL", link))).toBe(
    published.replace("CALL", withheld).replaceAll("…", "(not published)"),
  ),
);

it.each([
  "Join CALL (password lamp).",
  "Join CALL, password 'lamp'",
  "Join CALL. The Zoom password is now lamp.",
  "Join CALL. The password is lamp.",
  "CALL\n\nPassword lamp",
  "Join CALL, password:\n\nlamp",
  "## Join CALL, meeting ID and passcode:\n\nlamp",
  "CALL\n\n1. Passcode lamp",
  "9. CALL\n 10. Passcode lamp",
  "> | Zoom | CALL |\n> | Passcode | oil | lamp |",
  "- Join CALL\n- **Password** lamp",
  "| Zoom | CALL |\n| Passcode | lamp |",
  "## Join CALL with password lamp",
])("a passcode stays off the website after its link has been moved out of %j", (text) => {
  const written = text.replace("CALL", link);
  const stored = redactCallParagraphs(written, callLinkPattern({ sessions: [] }, []));
  expect(publishedBody(written) + publishedBody(stored)).not.toContain("lamp");
});

it("a label that does not follow a call keeps its words", () =>
  expect(publishedBody(`${link}\n\nBoats.\n\nPassword hashing`)).toBe(`${withheld}\n\nBoats.\n\nPassword hashing`));

it.each([
  [`Join ${link}, no passcode needed.`, true],
  [`Join ${withheld}, no passcode needed.`, false],
])("whether a season that says %j has a call: %s", (body, hasCall) => {
  const season = { sessions: [], body };
  expect(hasCalls(season, [])).toBe(hasCall);
});

it("the password below a link's definition is withheld too", () =>
  expect(publishedBody(`[call]: ${link}\nPassword lamp`)).toBe("\nPassword (not published)"));

it("a title loses only its call, and a field that links to the call is dropped", () => {
  const session = { title: `Boats at ${link}`, short: "Boats, passcode 441788", slides: link };
  expect(callFilter({ sessions: [] }).withoutCalls(session)).toStrictEqual({
    title: `Boats at ${withheld}`,
    short: "Boats, passcode (not published)",
  });
});

it.each([
  ["Room 4", "hunter2"],
  [link, "(not published)"],
  [`Online ${withheld}`, "(not published)"],
])("if the group meets at %j, a labelled password is published as %j", (where, password) =>
  expect(publishedBody("It is true. Password: hunter2", where)).toBe(`It is true. Password: ${password}`),
);

it("takes the addresses in `where` fields for calls, and the labelled ones in the file of moved links", () => {
  const [ours, theirs] = ["https://talk.example/club", "https://talk.example/guests"];
  const sessions = [{ where: "Room 4" }, {}, { where: `Attic or ${theirs}.` }, { where: ours }];
  const moved = `Call link: ${ours}\r\nCall link: lost\nRead https://papers.example/tides\nCall link: ${theirs}`;
  expect(callUrlsOf({ where: ours, sessions })).toEqual([ours, theirs]);
  expect(parseMovedCalls(moved)).toEqual([ours, theirs]);
});

it.each([
  { where: link, body: "" },
  { where: "Room 4, or dial 812 3456 7890", body: "" },
  { where: "Room 4", body: `Join at ${link}` },
])("knows the number of the call in %j wherever else it is written", (fields) => {
  const { revealsCall, withoutCalls } = callFilter({ ...fields, sessions: [] });
  const note = "Dial 812 3456 7890.";
  expect([revealsCall(note), withoutCalls([note]), revealsCall("Dial 999 3456 7890.")]).toEqual([
    true,
    [withheld],
    false,
  ]);
});

it.each([
  ["Room 4", "Room 4"],
  [`Room 4 and ${link}`, `Room 4 ${withheld}`],
  [`[Our call](${link}), then Room 4`, `Our call ${withheld}`],
  [`[${link}](${link})`, `Online ${withheld}`],
  [`[Passcode lamp](${link})`, `Online ${withheld}`],
  ["[Room 4](#map), passcode lamp", `[Room 4](#map) ${withheld}`],
  [`[Room 4](#map)${link}`, `[Room 4](#map) ${withheld}`],
  ["Dial +1 555 010 0100", `Dial ${withheld}`],
])("publishes the place %j as %j", (where, published) => expect(publicPart(where)).toBe(published));

it("removes the number of the season's own call", () =>
  expect(publishedBody("Dial 812 3456 7890.", link)).toBe(withheld));

it.each([
  "Password managers pin 3 replicas, and teams share a password.",
  "A phone's passcode is hashed 10000 times. See https://zoom.us/rec/talk.",
])("leaves %j alone", (body) => expect(publishedBody(`${link}\n\n${body}`)).toBe(`${withheld}\n\n${body}`));

it.each([
  ["notes", false],
  ["notes, call-links", true],
])("with “publish: [%s]”, a call in a note or an attached file is published: %s", async (choices, isPublished) => {
  const root = folderWith({
    "sessions/club/season.md": `---\nid: club\ntitle: Club\npublish: [${choices}]\n---\n`,
    "sessions/club/1-a.md": "---\nid: s1\nnumber: 1\ntitle: A\nwhen: soon\nreadings: []\n---\nWords.",
    "sessions/club/invite.ics": `BEGIN:VCALENDAR\r\nLOCATION:${link.replace("zo", "zo\r\n ")}\r\n`,
    "notes/club/1-a.bo.md": `## Note ^n-a\n\nA thought.\n\nLet us talk at ${link}\n`,
  });
  const { text, content } = await publishable(join(root, "sessions/club"));
  expect(text).toContain("A thought.");
  expect([text.includes("81234567890"), content.files.publish("invite.ics") !== undefined]).toEqual([
    isPublished,
    isPublished,
  ]);
});

it.each([
  "https://talk.example/club\nPassword: tulip",
  "Join at https://talk.example/club\nPassword: tulip",
  "https://talk.example/club\n\nPassword: tulip",
])("a password goes with the call's link, wherever that stands: %j", (call) => {
  const other = "The server's password: hunter2";
  const redacted = redactCallParagraphs(`Words.\n\n${call}\n\n${other}`, /https:\/\/talk\.example\/\S+/g);
  expect([redacted.includes("tulip"), redacted.includes(other)]).toEqual([false, true]);
});

describe("in a file for a public repository", () => {
  const calls = callLinkPattern({ sessions: [] }, []);

  it.each([
    [`[${link}](${link})`, withheld],
    [`Join https://safelinks.example/?url=${encodeURIComponent(link)} today`, `Join ${withheld} today`],
    ["|Zoom|https://zoom&#46;us/j/1|Boats|", `|Zoom|${withheld}|Boats|`],
    ["Password: tulip\n\nWords.", "Password: (not published)\n\nWords."],
    [`> ${link}\n>\n> The password: tulip`, `> ${withheld}\n>\n> The password: (not published)`],
    [
      `${link}\nKnock twice. \nWait.\nThe password: tulip`,
      `${withheld}\nKnock twice. \nWait.\nThe password: (not published)`,
    ],
  ])("%j becomes %j", (text, redacted) => expect(redactCallParagraphs(text, calls)).toBe(redacted));

  it.each([
    "Some teams share a password manager.",
    "Some teams say that the password is dead.",
    "The iPhone passcode is entangled with the device key.",
    "Join LINK, no passcode needed.",
    "1. Password hashing\n2. Why PIN 1234 is so common",
    "Join LINK. The passcode is in the calendar invite.",
    "- Join LINK\n- Password hashing\n- PIN entry",
    "2099-01-08,The Password Thicket,Ada,LINK",
    "2099-01-08\tLINK\tPassword Thicket\tAda",
    "| Mon | Password hashing | LINK |",
    "| Mon | LINK | [Password hashing](https://example.org/p.pdf) |",
    "Join LINK to discuss [Password hashing](https://example.org/p.pdf) and PIN entry.",
  ])("%j loses nothing but its link", (text) => {
    expect(redactCallParagraphs(text.replace("LINK", link), calls)).toBe(text.replace("LINK", withheld));
  });

  it.each([
    ["Attic, passcode lamp", "Attic, passcode lamp shade"],
    ["Attic, passcode lamp shade", "Attic, passcode lamp"],
  ])("the copies of the places %j and %j lose all of their passcodes", (where, other) =>
    expect(redactLocations(`Boats;${where}\nGulls;${other}`, { where, sessions: [{ where: other }] })).toBe(
      `Boats;Attic ${withheld}\nGulls;Attic ${withheld}`,
    ),
  );
});

it.each([
  ["https://talk.example/club", "Join talk.example/club", withheld],
  ["https://talk.example/club/", "Join http://talk.example/club", withheld],
  ["https://talk.example/club?key=lamp", "Join https://talk.example/club", withheld],
  ["go.example/https://talk.example/club", "Join go.example/https://talk.example/club", withheld],
  ["https://talk.example/club", "Read https://talk.example/papers", "Read https://talk.example/papers"],
  ["https://", "Boats.", "Boats."],
])("if the group meets at %j, %j is published as %j", (where, body, published) =>
  expect(publishedBody(body, where)).toBe(published),
);

it("an id or an address for questions is kept, unless it is a text about the call", () => {
  const { withoutCalls } = callFilter({ where: link, sessions: [] });
  expect(withoutCalls({ id: "81234567890", ask: `Ask at ${link}` })).toEqual({ id: "81234567890", ask: withheld });
});
