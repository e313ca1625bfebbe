// The parts of the album's story, each of which is about certain servers and requests. The picture, the ending and free
// play all follow the run's part.
import type { NodeId, Run, Step } from "../lab-kit";
import type { Request, SpannerTypes } from "./state";

type AlbumPart = Exclude<SpannerTypes["settings"]["shows"], "groups">;
type Config = Pick<Run<SpannerTypes>, "nodes" | "settings">;

interface Cast {
  readonly nodes: string;
  readonly requests: readonly string[];
}

const casts: Readonly<Record<AlbumPart, Cast>> = {
  privacy: { nodes: "A1,B1", requests: ["A1 write A", "B1 write B"] },
  move: { nodes: "A1,B1", requests: ["A1 write A and B", "B1 read"] },
  replicas: { nodes: "A1,A2,A3", requests: ["A1 write A"] },
};

/** The true time at which Ann makes the album private, in the guide and in free play. */
export const STORY_START = 100;

/** Names a request by who makes it and what it touches, as in "A1 write A and B". */
export function requestName({ node, request }: Pick<Step<SpannerTypes>, "node" | "request">): string {
  if (!request) return "";
  return request.type === "write" ? `${node} write ${request.groups}` : `${node} ${request.type}`;
}

export const belongsTo = (part: AlbumPart, node: NodeId | undefined, request: Request | undefined): boolean =>
  request === undefined || casts[part].requests.includes(requestName({ node, request }));

/** The folders have no way to show a failure, and the replicated write has no way to show another leader. */
export const showsCrash = (part: AlbumPart, node: NodeId | undefined): boolean =>
  part === "privacy" || (part === "replicas" && node !== "A1");

/** Returns the part that the settings name, unless it cannot show the run's servers, requests or crashes. */
export function albumPartOf(
  { nodes, settings: { shows, ownCounter } }: Config,
  steps: readonly Step<SpannerTypes>[] = [],
): AlbumPart | undefined {
  if (shows === "groups" || ownCounter || nodes.join() !== casts[shows].nodes) return undefined;
  const fits = steps.every(({ kind, node, request }) =>
    kind === "crash" ? showsCrash(shows, node) : belongsTo(shows, node, request),
  );
  return fits ? shows : undefined;
}

/** Returns whether Ann makes the album private, and she and Ben only read it. Free play does not offer those reads. */
export const isAlbumRead = (config: Config, steps: readonly Step<SpannerTypes>[]): boolean =>
  albumPartOf(config) === "privacy" &&
  steps.every((step) => !step.request || ["A1 write A", "A1 read", "B1 read"].includes(requestName(step)));

/** Returns whether Ben adds the photo and makes the album private in one transaction, and Ann only reads it. */
export function isJointWrite(config: Config, steps: readonly Step<SpannerTypes>[]): boolean {
  const [first, ...later] = steps.map(requestName).filter(Boolean);
  return albumPartOf(config) === "privacy" && first === "B1 write A and B" && later.every((one) => one === "A1 read");
}

/** Returns what a read has found. Row A is the privacy setting, and row B the photo. */
export function albumFound(versions: Readonly<Record<string, number>>): "public" | "private" | "exposed" {
  if (versions["A"] !== 0) return "private";
  return versions["B"] === 0 ? "public" : "exposed";
}
