// Sends a reading from the reader's computer to an editor that runs in a browser: a PDF, or saved pages and their
// pictures. A browser's dialog offers either files or a folder, so pictures in a folder take a second choice.
import { decodeUnicode } from "#base/unicode";
import { articleExtensions, articleLimits, isArticleFile } from "#programs/wire/article";
import type { paperEditorContract } from "#programs/wire/paper";
import type { RpcParams } from "#programs/wire/rpc";
import { chooseFolder, choosePdf, readPdfFile } from "../../platform/choose-pdf";
import { announce, announceFailure } from "../../ui/status";

type Send = (upload: Omit<RpcParams<typeof paperEditorContract, "uploadPaper">, "reading">) => Promise<unknown>;

const pictureExtensions = ["png", "jpg", "jpeg", "gif", "svg", "webp", "avif"];
const isPicture = ({ name }: File): boolean =>
  pictureExtensions.some((each) => name.toLowerCase().endsWith(`.${each}`));
/** Matches a picture with a relative address. */
const localPicture = /<img\s[^<>]*?\bsrc=["']?(?![a-z]+:|["'/])/i;

export function askForUpload(takesSeveral: boolean, send: Send): void {
  const extensions = [...articleExtensions, ...(takesSeveral ? pictureExtensions : [])];
  choosePdf((...chosen) => announceFailure(upload(chosen, send)), extensions, takesSeveral);
}

async function upload(chosen: readonly File[], send: Send): Promise<void> {
  const documents = chosen.filter((file) => !isPicture(file));
  const files = await Promise.all(documents.map(readDocument));
  const pages = files.flatMap(({ name, bytes }) => (isArticleFile(name) ? decodeUnicode(bytes) : []));
  const pictures = await readPictures(chosen, pages);
  await send({ files, pictures });
  if (pictures.length > 0 || !pages.some((page) => localPicture.test(page))) return;
  const addPictures = async (inFolder: readonly File[]): Promise<void> => {
    const found = await readPictures(inFolder, pages);
    if (found.length === 0) return offerFolder("That folder has none of the pictures.");
    announce("Adding the pictures…");
    await send({ files, pictures: found });
  };
  const offerFolder = (reason: string): void =>
    announce(
      `${reason} To keep them, choose the folder that you saved the page in.`,
      { name: "Choose the folder…", act: () => chooseFolder((inFolder) => announceFailure(addPictures(inFolder))) },
      offerMs,
    );
  offerFolder("The pictures are in separate files.");
}

/** Long enough to open the article and miss its pictures. */
const offerMs = 60_000;

async function readDocument(file: File) {
  // The host refuses a saved page that exceeds the limit, so it needs no more than that.
  const content = isArticleFile(file.name)
    ? file.slice(0, articleLimits.pageBytes + 1).arrayBuffer()
    : readPdfFile(file);
  return { name: file.name, bytes: new Uint8Array(await content) };
}

/** Reads only the pictures that the pages name, because a folder may hold much else. */
function readPictures(files: readonly File[], pages: readonly string[]) {
  const isNamed = ({ name }: File): boolean =>
    pages.some((page) => page.includes(name) || page.includes(encodeURI(name)));
  let totalBytes = 0;
  const wanted = files
    .filter((file) => isPicture(file) && file.size <= articleLimits.pictureBytes && isNamed(file))
    .filter(({ size }, at) => at < articleLimits.pictures && (totalBytes += size) <= articleLimits.allPicturesBytes);
  return Promise.all(
    wanted.map(async (file) => ({
      name: file.webkitRelativePath || file.name,
      bytes: new Uint8Array(await file.arrayBuffer()),
    })),
  );
}
