// What the reader found with a query, in a story about a bicycle: the bicycle, or an empty shelf.
import { draw, ellipse, type IllustrationPart, type Mark, type NodeId, roundedRect } from "../lab-kit";

interface Finding {
  /** Counts the run's queries from 1. */
  readonly number: number;
  readonly server: NodeId;
  readonly hasOrder: boolean;
}

const SIZE = { across: 96, down: 92, width: 115, height: 110 };
const WHEELS = `${ellipse(25, 62, 15)}${ellipse(71, 62, 15)}`;
const FRAME = "M25 62l13-22h26L46 62zM46 62L36 34m-5 0h11M71 62l-9-30h8";

function partsOf({ number, server, hasOrder }: Finding): readonly IllustrationPart[] {
  const x = SIZE.across / 2;
  const contents: readonly IllustrationPart[] = hasOrder
    ? [
        { d: WHEELS, hue: "ink", weight: 2 },
        { d: FRAME, tint: "update", weight: 2.5 },
      ]
    : [{ x, y: 54, text: "no order", short: "none", size: 14, light: true }];
  return [
    { d: roundedRect(0, 0, SIZE.across, SIZE.down, 8), hue: "grey", share: 0.12 },
    { x, y: 14, text: `Query ${number}, at ${server}`, short: `${number}: at ${server}`, size: 12 },
    { d: roundedRect(5, 78, SIZE.across - 10, 6, 2), colour: "#b98a55" },
    ...contents,
  ];
}

/** Without a finding, it only keeps its place. */
export const shelf = (id: string, finding: Finding | undefined): Mark =>
  draw.illustration(id, {
    ...SIZE,
    parts: finding ? partsOf(finding) : [],
    description: finding
      ? `Query ${finding.number}, at ${finding.server}, finds ${finding.hasOrder ? "the bicycle" : "no order"}.`
      : "",
  });
