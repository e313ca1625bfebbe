// Recognises the parts of the album's story by a run's servers and requests, for both the picture and the ending.
import type { Step, View } from "../lab-kit";
import { recentTransactions, type SpannerTypes } from "./state";

/** Names a request by who makes it and what it touches, as in "A1 write A and B". */
export function requestName({ node, request }: Step<SpannerTypes>): string {
  if (!request) return "";
  return request.type === "write" ? `${node} write ${request.groups}` : `${node} ${request.type}`;
}

export function albumPartOf(
  { nodes, settings }: Pick<View<SpannerTypes>, "nodes" | "settings">,
  steps: readonly Step<SpannerTypes>[],
): "privacy" | "move" | "replicas" | undefined {
  const hasFailed = recentTransactions({ nodes, steps }).some((one) => one.aborted || one.interruptedAt !== undefined);
  if (settings.ownCounter || hasFailed) return undefined;
  const requests = steps.map(requestName).filter(Boolean);
  const isPair = nodes.join() === "A1,B1";
  if (isPair && requests.every((one) => one === "A1 write A" || one === "B1 write B")) return "privacy";
  if (settings.extensions > 0 || steps.some(({ kind }) => kind === "crash")) return undefined;
  if (isPair && requests.join() === "A1 write A and B,B1 read") return "move";
  return nodes.join() === "A1,A2,A3" && requests.join() === "A1 write A" ? "replicas" : undefined;
}
