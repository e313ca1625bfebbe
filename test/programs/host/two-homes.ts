// A reader who is about to choose another personal folder.
import type { Services } from "#programs/host/commands/services";
import { summaryStep } from "#reading/model/note";
import { choosing } from "#test/support/stand-in/prompts";
import { world } from "#test/support/stand-in/vscode";
import { highlight, home, Machine, openPdf, pause, pdfSaying } from "#test/support/stand-in/window";
import { clubFiles, noteSaying, openBoats } from "./club";

export const vault = "/vault/IDSRG Notes";
export const lamps = { title: "Keeping the Harbour Lamps Lit", authors: [] };
export const lampsFile = `pdfs/${lamps.title}.md`;
export const boatsFile = "spring (club)/1-boats.md";
export const picture = "pictures/n-shot.pasted.png";
export const pixels = "THE PIXELS OF A SCREENSHOT";
export const around = { prefix: "when ", suffix: " again", start: 40 };
export const onLamps = (id: string, body: string) => ({
  ...highlight(id, "", "", body),
  citation: { reading: "lamps", page: "1", quotation: "the lamps", around },
});

export async function choose(services: Services, answer: string, path = "/vault"): Promise<void> {
  world.answer = choosing(["another personal folder", answer], { path });
  await services.run("idsrg.chooseNotesLocation", undefined);
  await pause(10_000);
}

/** A reader with a note and a summary on their own PDF, and a note with pictures on a group's session. */
export async function start() {
  const machine = new Machine({
    ...clubFiles,
    "/reader/lamps.pdf": pdfSaying("lamps"),
    [`${home}/${picture}`]: pixels,
    [`${home}/sketch.png`]: "SKETCH",
    [`${home}/Diary.md`]: "Not a notes file.",
  });
  machine.disk.guides = "none";
  const services = await machine.open("/club");
  const page = await openPdf(services, "/reader/lamps.pdf", lamps);
  await page.add(onLamps("n-old", `OLD ![Picture](../${picture})`));
  await page.add({ ...noteSaying("SUMMARY", "n-summary-new"), answers: summaryStep });
  await (await openBoats(services)).change({ kind: "add", note: noteSaying("BOATS ![[sketch.png]]") });
  return { machine, disk: machine.disk, services };
}

/** Leaves the notes behind, and starts a second file on the PDF. */
export async function writeInVault(services: Services): Promise<void> {
  await choose(services, "Leave Them");
  await (await openPdf(services, "/reader/lamps.pdf", lamps)).add(onLamps("n-new", "NEW"));
}

export const visibleFiles = ({ disk }: Machine, folder: string): readonly string[] =>
  Object.keys(disk.textsUnder(folder))
    .filter((path) => !/^\.|\.tmp$|\.lock|^reading-progress/.test(path))
    .toSorted();
const pairs = [lampsFile, boatsFile].flatMap((file) => [file, file.replace(/md$/, "anchors.json")]);
export const moved = [...pairs, picture, "pdfs/papers.json", "sketch.png"].toSorted();
