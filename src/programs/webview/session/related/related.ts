// Asks the host what the guides and the ideas say about a reader's question. The host does the ranking.
import type { Related, RelatedText } from "#reading/search/related-texts";
import type { RelatedRequest } from "#programs/wire/related";
import { announceFailure } from "../../ui/status";
import type { PathHost } from "../step-props";

export const findRelated = (host: Pick<PathHost, "call">, request: RelatedRequest): Promise<Related> =>
  host.call("related", request);

/** Has the host index its texts while the reader is typing, so that the question need not wait for that. */
export const prepareRelated = (host: Pick<PathHost, "call">, reading: string | undefined): Promise<unknown> =>
  findRelated(host, { question: "", selection: "", reading });

export function openRelated(host: Pick<PathHost, "call" | "reveal">, { link }: RelatedText): void {
  if (link?.session !== undefined)
    announceFailure(host.call("openSession", { session: link.session, anchor: link.anchor }));
  else if (link?.anchor !== undefined) host.reveal(link.anchor);
}
