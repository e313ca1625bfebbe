// Fetches a paper's metadata. Callers must obtain the user's consent first.
import { decodeUnicode } from "#base/unicode";
import type { PaperId } from "#reading/importer/citations/identifiers";
import { parseMetadataResponse, metadataRequest } from "#reading/importer/formats/metadata";
import type { ScheduleReading } from "#reading/importer/formats/schedule-schema";

/** Far more than any record needs, even with its list of references. */
const replyBytesMax = 5_000_000;

const timeoutMs = 20_000;

export async function fetchPaperMetadata(paper: PaperId, resolver?: string): Promise<ScheduleReading> {
  const request = new AbortController();
  const timer = setTimeout(() => request.abort(), timeoutMs);
  return fetchUntilAborted(paper, resolver, request.signal).finally(() => clearTimeout(timer));
}

async function fetchUntilAborted(
  paper: PaperId,
  resolver: string | undefined,
  signal: AbortSignal,
): Promise<ScheduleReading> {
  const { url, accept } = metadataRequest(paper, resolver);
  const offline = (cause: unknown): never => {
    throw new Error(signal.aborted ? "The service did not answer in time." : "The service could not be reached.", {
      cause,
    });
  };
  const reply = await fetch(url, { signal, redirect: "follow", headers: { accept } }).catch(offline);
  const reader = reply.body?.getReader();
  const chunks: number[][] = [];
  let size = 0;
  for (let part = await reader?.read().catch(offline); part && !part.done; part = await reader?.read().catch(offline)) {
    size += part.value.length;
    if (size > replyBytesMax) {
      void reader?.cancel();
      throw new Error("The reply was too large.");
    }
    chunks.push([...part.value]);
  }
  return parseMetadataResponse(paper, reply.status, decodeUnicode(Uint8Array.from(chunks.flat())));
}
