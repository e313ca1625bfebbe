// A call in the text stops publishing until it is moved. The room is published whole, and the `call` field is not.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { season } from "./club-folder";
import { website } from "./website";

const link = "https://us02web.zoom.us/j/81234567890?pwd=abcDEF";
const inSection = (text: string): string => `PLAIN1\n\n## Joining\n\n${text}\n\n## After\n\nPLAIN2`;

async function wordsAfterMove(site: ReturnType<typeof website>): Promise<readonly string[]> {
  expect(await site.doubts()).not.toEqual([]);
  await site.move();
  return (await site.publish()).words;
}

it.each([
  `Say SECRET, and join at ${link}`,
  "Zoom passcode 441788\nSECRET",
  "The Zoom passcode is SECRET.",
  "Meeting ID and passcode:\n\nSECRET",
  `[SECRET](https://safelinks.example/?url=${encodeURIComponent(link)}&data=05)`,
  `SECRET ${link.replace("zoom.", "zoom&period;")}`,
  `- SECRET\n- Join ${link}\n- Password SECRET`,
  `| Day | Call |\n|---|---|\n| Monday | ${link} |\n| Passcode | SECRET |`,
  `> Join ${link}\n\nSECRET`,
  `\`\`\`sh\nopen ${link}\n\`\`\`\n\nSECRET`,
  `### Join ${link}\n\nSECRET`,
  "[+44 20 7946 0000](tel:+442079460000,,583920174)\n\nTenant key: SECRET@m.example.com",
  "SECRET\nPhone conference ID: 583 920 174#",
  "SECRET\nVideo ID: 128 473 655 1",
  "SECRET, or dial in. PIN: \u202A618 204 937\u202C#",
  "More phone numbers: https://tel.meet/abc-defg-hij?pin=SECRET",
  "Watch https://video.example/rec/1?pwd=SECRET",
  "Join (call link not published)\n\nPassword SECRET",
])("stops at %j, and moves it", async (text) => {
  expect(await wordsAfterMove(website(inSection(text)))).toEqual(["PLAIN1", "PLAIN2"]);
});

it.each([
  ["https://meet.google.com/qrs-tuvw-xyz", "Type the code qrs-tuvw-xyz into Meet."],
  [link, "Dial 812 3456 7890."],
  ["Room 4, or dial 812 3456 7890", "The number is 81234567890."],
  ["https://talk.example/club?key=lamp", "Join talk.example/club"],
  ["Attic, passcode 441788", "Type 441788."],
])("if the group meets at %j, moves the line that says %j", async (where, text) => {
  const site = website(inSection(`${text} SECRET`), { "season.md": season(`where: ${where}`) });
  expect(await wordsAfterMove(site)).toEqual(["PLAIN1", "PLAIN2"]);
});

it("doubts no ordinary sentence in a season that has a call", async () => {
  const sentences = [
    "The attack on the password: hashing is too cheap.",
    "Hardware guards the passcode: a separate chip counts the attempts.",
    "See the PIN: 2005 paper on instrumentation.",
    "Read https://talk.example/papers and https://zoom.us/rec/talk first.",
  ];
  const site = website(sentences.join("\n\n"), { "season.md": season("call: https://talk.example/club") });
  await site.publish();
  for (const sentence of sentences)
    expect(site.read("sessions/club/s1.html").replace(/<[^>]*>/g, "")).toContain(sentence);
});

it("moves a link's definition that is a call", async () => {
  const site = website(`${inSection("Join [here][room].")}\n\n## Links\n\n[room]: ${link}SECRET`);
  expect(await wordsAfterMove(site)).toEqual(["PLAIN1", "PLAIN2"]);
});

const room = "PLAIN1 library, https://maps.app.goo.gl/PLAIN2";
const call = "https://talk.example/SECRET";

it.each([
  ["", ["PLAIN1", "PLAIN2"]],
  ["publish: [call-links]", ["PLAIN1", "PLAIN2", "SECRET"]],
])("with %j, a room with a map and a call give %j", async (fields, words) => {
  const site = website("", { "season.md": season(`where: ${room}\ncall: ${call}\n${fields}`) });
  expect((await site.publish()).words).toEqual(words);
});

it("asks about a call in the room, and Make private gives it its own field", async () => {
  const site = website("", { "season.md": season(`where: ${room}, or ${call}`) });
  expect(await site.answer("private")).toHaveLength(1);
  expect((await site.publish()).words).toEqual(["PLAIN1", "PLAIN2"]);
  expect(readFileSync(join(site.folder, "season.md"), "utf8")).toContain(`call: "${call}"`);
});
