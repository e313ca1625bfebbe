// Exports a run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/). Each event takes two lines: its
// description, then its node and vector clock. Network events such as drops have no node, so they are omitted.
import { stepText } from "../narration";
import type { Presenter } from "../presenter";
import type { RunTrace } from "../run-trace";

/** The value for ShiViz's "log parsing regular expression" field. It is also that field's default. */
export const shivizExpression = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

export function shivizLog(trace: RunTrace, presenter: Presenter): string {
  const { nodes } = trace.model;
  const lines = trace.events.flatMap((event, index) => {
    if (event.node === undefined) return [];
    const clock = Object.fromEntries(
      nodes.flatMap((node, at) => (event.vector[at] ? [[hostName(node), event.vector[at]]] : [])),
    );
    const description = stepText(event, trace.worlds, presenter);
    return [`${index + 1}. ${description.replace(/\s+/g, " ")}`, `${hostName(event.node)} ${JSON.stringify(clock)}`];
  });
  return `${lines.join("\n")}\n`;
}

/** ShiViz ends a host's name at the first space. */
const hostName = (node: string): string => node.replace(/\s+/g, "_");
