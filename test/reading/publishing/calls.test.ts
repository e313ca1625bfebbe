// What looks like a call, and where a location's room ends and its call begins.
import { expect, it } from "vitest";
import { callTest, definiteCallTest } from "#reading/publishing/calls";
import { callOf, joinLocation, splitLocation } from "#reading/publishing/location";

const link = "https://us02web.zoom.us/j/81234567890?pwd=abcDEF";
const map = "https://www.google.com/maps/place/Library/data=1234567890";

it.each([
  link,
  `[Here](https://safelinks.example/?url=${encodeURIComponent(link)}&data=05)`,
  link.replace("zoom.", "zoom&period;").replace(/\?.*/, ""),
  "Zoom passcode 441788",
  "The Zoom passcode is lamp.",
  "Meeting ID and passcode:",
  "[Dial](tel:+442079460000)",
  "+1 301 715 8592,,583920174",
  "Phone conference ID: 583 920 174#",
  "Video ID: 128 473 655 1",
  "PIN: \u202A618 204 937\u202C#",
  "Watch https://video.example/rec/1?pwd=lamp",
])("is sure that %j is a call", (text) => {
  expect([definiteCallTest([], [])(text), callTest([], [])(text)]).toEqual([true, true]);
});

it.each([
  "Chat with us at https://discord.gg/abcdefg between meetings.",
  "Join the call at https://talk.example/club.",
  "You can also attend remotely, through [our server](https://talk.example/club).",
  "Join us at https://talk.example/club",
  "We meet online at https://talk.example/club",
  "**Call:** https://talk.example/club",
  "Door code: 4471.",
  "The door code is 4471 at the side entrance.",
  "Password: x",
  "- **Password:** two words",
  "Ring twice (password: lamp), and wait.",
])("only suspects %j", (text) => {
  expect([definiteCallTest([], [])(text), callTest([], [])(text)]).toEqual([false, true]);
});

it.each([
  "The video ID is 64 bits, and the shard is its low byte.",
  "Video ID: dQw4w9WgXcQ",
  "2021,,17,3",
  "1600000000,,1600000050",
  "Each replica's password is hashed.",
  "The password is 1024 bits long.",
  "The attack on the password: hashing is too cheap.",
  "Hardware guards the passcode: a separate chip counts the attempts.",
  "See the PIN: 2005 paper on instrumentation.",
  "  password: string;",
  "Nodes join via [gossip](https://papers.example/swim).",
  "A join is one remote procedure call (https://papers.example/chord).",
  "Join the call a little early.",
  `We meet at ${map}`,
  "Read https://talk.example/papers and https://zoom.us/rec/talk first.",
])("finds no call in %j", (text) => expect(callTest([`Library, ${map}`, "talk.example/club"], [])(text)).toBe(false));

it.each([
  ["https://meet.google.com/qrs-tuvw-xyz", "Type the code qrs-tuvw-xyz into Meet."],
  [link, "Dial 812 3456 7890."],
  ["https://talk.example/club?key=lamp", "Open talk.example/club"],
  ["passcode 441788", "Type 441788."],
])("recognises the call %j in %j", (call, text) => {
  expect([callTest([], [])(text), definiteCallTest([call], [])(text)]).toEqual([false, true]);
});

it.each([
  ["Room 4", "Room 4", undefined],
  [`Library ([map](${map}))`, `Library ([map](${map}))`, undefined],
  [`Library, ${map}, or ${link}`, `Library, ${map}`, link],
  ["https://google.com.calls.example/maps/1", "Online", "https://google.com.calls.example/maps/1"],
  [`${link} Passcode lamp`, "Online", `${link} Passcode lamp`],
  [`Room 4 (${link})`, "Room 4", link],
  [`Room 4 or [Zoom](${link})`, "Room 4", `[Zoom](${link})`],
  ["Zoom 812 3456 7890, code lamp", "Zoom", "812 3456 7890, code lamp"],
  ["Attic, door code 4471", "Attic", "door code 4471"],
])("splits %j into %j and %j", (location, where, call) => {
  expect(splitLocation(location)).toEqual({ where, call });
  expect(splitLocation(joinLocation(where, call))).toEqual({ where, call });
});

it.each([
  [{ call: "A" }, { where: "Attic" }, "A"],
  [{ call: "A" }, { call: "B" }, "B"],
  [{ call: "A" }, { where: `Attic, ${link}` }, link],
  [{ where: link }, {}, link],
  [{ where: link }, { where: "Attic" }, undefined],
])("takes the call of the season %j and the session %j to be %j", (season, session, call) => {
  expect(callOf(season, session)).toBe(call);
});
