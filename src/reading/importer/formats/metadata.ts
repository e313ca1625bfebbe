// Builds the request for a paper's metadata and interprets the reply. doi.org answers content negotiation with CSL
// JSON, and serves preprints too: every one has a DOI, whereas arXiv's own API cannot be called from a browser.
import { isObject } from "#base/json";
import { isAcmListing, type PaperId } from "../citations/identifiers";
import { parseCslReference, referenceToReading } from "./bibliography";
import { tryParseJson } from "./json-ranges";
import type { ScheduleReading } from "./schedule-schema";

/** Throws an error with a message for the user if no service has the paper. */
export function metadataRequest(
  { service, id }: PaperId,
  resolver = "https://doi.org",
): { readonly url: string; readonly accept: string } {
  if (isAcmListing(id))
    throw new Error(`${id} is only ACM's number for this paper, which has no DOI. Paste its BibTeX instead.`);
  // A preprint's DOI names neither its version nor its subject class.
  const doi = service === "doi" ? id : `10.48550/arXiv.${id.replaceAll(/v\d+$|\.[a-z]{2}(?=\/)/gi, "")}`;
  return {
    url: `${resolver}/${doi.split("/").map(encodeURIComponent).join("/")}`,
    accept: "application/vnd.citationstyles.csl+json",
  };
}

/** Throws an error whose message can be shown to the user. */
export function parseMetadataResponse({ name, link }: PaperId, status: number, body: string): ScheduleReading {
  if (status === 429 || status >= 500) throw new Error(`doi.org is busy or unavailable (status ${status}).`);
  if (status === 400 || status === 404) throw new Error(`doi.org does not know ${name}.`);
  const { data } = tryParseJson(body);
  const reference = status === 200 && isObject(data) ? parseCslReference(data) : undefined;
  if (reference === undefined || reference.title === "") throw new Error(`doi.org has no details for ${name}.`);
  return { ...referenceToReading(reference), link };
}
