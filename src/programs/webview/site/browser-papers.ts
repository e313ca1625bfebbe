// Serves the viewer on a website, from a member's own copy of a paper or from one that the group has published.
import * as z from "zod/mini";
import { ignoring } from "#programs/wire/failures";
import { type paperCoreContract, paperDescriptionSchema } from "#programs/wire/paper";
import { paperViewportSchema } from "#programs/wire/paper-viewport";
import { pdfResourcePath } from "#programs/wire/paper-file";
import type { readerCoreContract, readerPageContract } from "#programs/wire/reader";
import { backgroundSchema } from "#programs/wire/background";
import type { RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import type { SearchCorpus, SessionData } from "#programs/wire/site";
import { backgroundPath, paperDescriptionsPath, remarksPath, searchCorpusPath } from "#programs/wire/site-links";
import { choosePdf, readPdfFile } from "../platform/choose-pdf";
import { importWithRetry } from "../platform/import-with-retry";
import { storedValue } from "../platform/stored";
import { announce, announceFailure } from "../ui/status";
import { downloadFile, openPaper } from "./browser";
import { paperCopies } from "./paper-copies";
import { titleIdOf } from "#reading/path/progress-scope";
import { noRemarks } from "#reading/remarks/remark";
import { pathCoreContract } from "#programs/wire/path";

type PaperHandlers = Pick<
  RpcHandlers<typeof readerCoreContract>,
  keyof typeof paperCoreContract | "openPaper" | "remarks" | "related"
>;
type CallPage = RpcPeer<typeof readerCoreContract, typeof readerPageContract>["call"];

export function paperHandlers(data: SessionData, call: CallPage): PaperHandlers {
  const site = new URL(data.root, location.href).pathname;
  const copies = paperCopies(site);
  const idOf = (reading: string): string =>
    data.scope.papers.find((paper) => paper.reading === reading)?.id ?? `${data.path} ${reading}`;
  // Chapters whose titles are alike share a file, but each has its own place in it.
  const paperOf = (reading: string): string => titleIdOf(idOf(reading));
  const viewOf = (id: string) => storedValue(`${site} ${id} view`, paperViewportSchema);
  const publishedUrl = (reading: string): string | undefined =>
    [data.paperUrls[`${data.id}/${reading}`]].find((url) => url?.startsWith(data.root));
  const copyOf = async (reading: string): Promise<Blob | undefined> => {
    for (const paper of [paperOf(reading), ...(data.otherChapters?.[reading] ?? [])]) {
      const copy = await copies.get(paper);
      if (copy) return copy;
    }
    return undefined;
  };
  const hasFile = async (reading: string): Promise<boolean> =>
    (publishedUrl(reading) ?? (await copyOf(reading))) !== undefined;
  let revision = 0;
  const attach = async (reading: string, file: File): Promise<void> => {
    const bytes = await readPdfFile(file);
    const isStored = await copies.set(paperOf(reading), bytes);
    revision++;
    await call("paperChanged", { reading });
    if (!isStored) announce("This browser could not store the PDF, so you will have to choose it again next time.");
  };
  acceptDrops(attach);
  const known = storedValue("known ideas", z.array(z.string()));
  const background = async () => backgroundSchema.parse(await (await fetchFromSite(data.root + backgroundPath)).json());
  const loadRelated = async () => {
    const [{ relatedOnSite }, corpus, ideas] = await Promise.all([
      importWithRetry(() => import("./related")),
      fetchFromSite(data.root + searchCorpusPath).then((response) => response.json() as Promise<SearchCorpus>),
      background(),
    ]);
    return relatedOnSite(data.path, corpus, ideas);
  };
  let related: ReturnType<typeof loadRelated> | undefined;
  return {
    background,
    related: async (request) => {
      // After a failed download, the next question tries again.
      related = related?.catch(loadRelated) ?? loadRelated();
      return (await related)(request);
    },
    knownIdeas: () => ({ ids: known.get() ?? [] }),
    knowIdea: ({ id, isKnown }) => {
      const others = (known.get() ?? []).filter((each) => each !== id);
      if (!known.set(isKnown ? [...others, id] : others))
        throw new Error("This was not saved, because this browser's storage is disabled or full.");
    },
    openPaper: async ({ session = data.id, ...target }) => {
      if (session === data.id && (await hasFile(target.reading))) await call("showPaper", target);
      else openPaper(data.paperUrls[`${session}/${target.reading}`], target.place);
    },
    paperInfo: async ({ reading }) => {
      // Without a paper, the page does not download the viewer.
      if (!(await hasFile(reading))) return {};
      const response = await fetchFromSite(data.root + paperDescriptionsPath(data.path));
      const description = z.record(z.string(), paperDescriptionSchema).parse(await response.json())[reading];
      const view = viewOf(idOf(reading)).get() ?? viewOf(paperOf(reading)).get();
      return { paper: description && { ...description, link: null, view, drafts: [] } };
    },
    remarks: async ({ reading }) => {
      const response = await fetchFromSite(data.root + remarksPath(data.path));
      return z.record(z.string(), pathCoreContract.remarks.result).parse(await response.json())[reading] ?? noRemarks;
    },
    paperFile: async ({ reading, session = data.id, cached }) => {
      if (session !== data.id || !(await hasFile(reading))) return { version: "", file: { kind: "none" } };
      const version = `${reading} ${revision}`;
      if (version === cached) return { version };
      const file = (await copyOf(reading)) ?? (await fetchFromSite(publishedUrl(reading) ?? ""));
      return { version, file: { kind: "bytes", bytes: await bytesOf(file) } };
    },
    resource: async (resource) => ({
      bytes: await bytesOf(await fetchFromSite(new URL(pdfResourcePath(resource), import.meta.url))),
    }),
    choosePaper: ({ reading }) => choosePdf((file) => announceFailure(attach(reading, file))),
    movePaper: async ({ reading, to }) => {
      const copy = await copies.get(paperOf(reading));
      if (!copy) return { isMoved: false };
      await attach(to, new File([copy], "paper.pdf"));
      await copies.delete(paperOf(reading));
      await call("paperChanged", { reading });
      return { isMoved: true };
    },
    paperView: ({ reading, view }) => void viewOf(idOf(reading)).set(view),
    saveExport: ({ reading, bytes }) => ({ said: downloadFile(`${reading} (annotated).pdf`, new Uint8Array(bytes)) }),
  };
}

const bytesOf = async (file: Blob | Response): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());

async function fetchFromSite(url: string | URL): Promise<Response> {
  const response = await fetch(url).catch(ignoring("it is reported like a missing file"));
  if (!response?.ok) throw new Error("The paper could not be loaded. Check your connection, and reload the page.");
  return response;
}

/** While a screen asks for a paper, the whole window accepts it, so that a near miss does not leave the page. */
function acceptDrops(attach: (reading: string, file: File) => Promise<void>): void {
  const onDrag = (event: DragEvent): void => {
    const reading = document.querySelector<HTMLElement>("[data-wants-pdf]")?.dataset["wantsPdf"];
    if (reading === undefined || !event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    const [file] = event.dataTransfer.files;
    if (file && event.type === "drop") announceFailure(attach(reading, file));
  };
  addEventListener("dragover", onDrag);
  addEventListener("drop", onDrag);
}
