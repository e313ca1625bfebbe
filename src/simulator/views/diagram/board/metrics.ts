// The lengths used to lay out a diagram, in pixels. There is one set for a wide panel and one for a narrow one.

const roomy = {
  /** Font sizes. */
  title: 17,
  body: 15,
  small: 13,
  /** The margin on each side of the board, through which messages pass around the nodes. */
  gutter: 36,
  padding: 12,
  corner: 11,
  /** Between nodes, between the cells of a row, and between the cells of a column. */
  nodeGap: 32,
  cellGap: 32,
  stackGap: 7,
  space: 110,
  /** The height of the title band at the top of an enclosure, a card or a store. */
  band: 26,
  /** The height that is left above the heads of columns, for the arches between them. */
  sky: 26 * 1.2,
  /** The width of the name column at the left of a card. */
  nameWidth: 118,
  figure: 42,
  disc: 44,
  personWidth: 150,
  cellWidth: 62,
  smallCell: 24,
  mediumCell: 48,
  largeCell: 66,
  thinLane: 18,
  calloutWidth: 205,
  calloutHeight: 68,
  pill: 25,
  /** The distance that an arrow keeps from the elements that it passes. */
  clearance: 17,
  stroke: 1.5,
  /** The horizontal and vertical factors applied to the preferred size of a plot, a ring or lanes. */
  across: 1,
  down: 1,
  /** The height of a line for the role below a card's name, or 0 if the role goes beside the name. */
  roleLine: 0,
  /** Whether phones are compact, spare room goes to the gaps through which messages travel, and labels avoid cards. */
  favoursMessages: false,
};

export type Metrics = Readonly<typeof roomy>;

export const roomyMetrics: Metrics = roomy;

export const narrowMetrics: Metrics = {
  title: 14,
  body: 13,
  small: 12,
  gutter: 16,
  padding: 6,
  corner: 8,
  nodeGap: 27,
  cellGap: 12,
  stackGap: 4,
  space: 30,
  band: 21,
  sky: 21 * 1.2,
  nameWidth: 68,
  figure: 26,
  disc: 33,
  personWidth: 84,
  cellWidth: 30,
  smallCell: 20,
  mediumCell: 38,
  largeCell: 46,
  thinLane: 16,
  calloutWidth: 200,
  calloutHeight: 58,
  pill: 21,
  clearance: 13,
  stroke: 1.25,
  across: 0.55,
  down: 0.8,
  roleLine: 0,
  favoursMessages: false,
};

/** The lengths that are only ever horizontal, and make room for words. */
const WIDTHS: ReadonlySet<string> = new Set<keyof Metrics>(["nameWidth", "personWidth", "cellWidth", "calloutWidth"]);

export const zoomMetrics = (metrics: Metrics, zoom: number, widthZoom = zoom): Metrics =>
  Object.fromEntries(
    Object.entries(metrics).map(([name, length]) => [
      name,
      typeof length === "number" ? length * (WIDTHS.has(name) ? widthZoom : zoom) : length,
    ]),
  ) as Metrics;

export const LEGIBLE_SIZE = 12;

export const withLegibleText = (metrics: Metrics): Metrics => ({
  ...metrics,
  title: Math.max(metrics.title, LEGIBLE_SIZE + 1),
  body: Math.max(metrics.body, LEGIBLE_SIZE),
  small: Math.max(metrics.small, LEGIBLE_SIZE),
  pill: Math.max(metrics.pill, LEGIBLE_SIZE * 1.6),
});
