// The legend of an exported diagram's overlays. It is needed because an image has no switches that name them.
import type { JSX } from "preact";
import { measureText } from "../draw/text-metrics";
import type { DiagramLayer } from "../space-time/layers";
import type { ExportMetadata } from "./export-metadata";

interface LegendEntry {
  readonly sample: DiagramLayer["line"] | "past" | "future";
  readonly text: string;
}

export const legendRowHeight = 20;
const SAMPLE_WIDTH = 30;
const ENTRY_GAP = 20;

export function legendEntries({ selected, layers }: ExportMetadata): readonly LegendEntry[] {
  return [
    ...layers.map(({ layer: { title, sign, line } }) => ({ sample: line, text: `${title} (${sign})` })),
    ...(selected === undefined
      ? []
      : [
          { sample: "past", text: `before step ${selected + 1}` } as const,
          { sample: "future", text: `after step ${selected + 1}` } as const,
        ]),
  ];
}

/** Wraps the entries into rows. */
export function legendRows(entries: readonly LegendEntry[], width: number): readonly (readonly LegendEntry[])[] {
  const rows: LegendEntry[][] = [];
  let free = 0;
  for (const entry of entries) {
    const entryWidth = legendEntryWidth(entry);
    if (rows.length === 0 || entryWidth > free) {
      rows.push([]);
      free = width;
    }
    rows.at(-1)?.push(entry);
    free -= entryWidth + ENTRY_GAP;
  }
  return rows;
}

export const legendEntryWidth = ({ text }: LegendEntry): number => SAMPLE_WIDTH + 8 + measureText(text, { size: 12 });

export const LegendView = ({ rows }: { readonly rows: readonly (readonly LegendEntry[])[] }): JSX.Element => (
  <>
    {rows.flatMap((row, line) =>
      row.map((entry, at) => {
        const x = row.slice(0, at).reduce((sum, before) => sum + legendEntryWidth(before) + ENTRY_GAP, 0);
        return (
          <g class="picture-key" transform={`translate(${x} ${line * legendRowHeight})`}>
            <Sample sample={entry.sample} />
            <text class="picture-source" x={SAMPLE_WIDTH + 8} y={14}>
              {entry.text}
            </text>
          </g>
        );
      }),
    )}
  </>
);

function Sample({ sample }: Pick<LegendEntry, "sample">): JSX.Element {
  if (sample === "past" || sample === "future")
    return <path class={`cone ${sample}`} d={`M0 3H${SAMPLE_WIDTH}V17H0Z`} />;
  const line =
    sample === "dashed" ? `M1 13Q12 4 ${SAMPLE_WIDTH - 7} 9` : `M${sample === "thick" ? 6 : 1} 10H${SAMPLE_WIDTH - 7}`;
  return (
    <g class={`layer ${sample}`}>
      <path class="layer-lines" d={line} />
      <path class="layer-heads" d={`M${SAMPLE_WIDTH} 10l-8 4v-8z`} />
    </g>
  );
}
