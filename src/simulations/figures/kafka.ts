// A Kafka topic's partitions (Kreps et al., §3.1), and the consumer groups that read them (§3.2).
import { type Marks, rect, text } from "#simulator/views/draw/marks";
import { card, dashed, inclusiveRange, label, outline, type StaticFigure, step, tile } from "./figure";

/** Each partition's last offset, and the offset that each group will read next. */
const partitions = [
  { last: 5, live: 5, batch: 1 },
  { last: 3, live: 3, batch: 0 },
  { last: 4, live: 3, batch: 2 },
];

const rowAt = (partition: number): number => 72 + 66 * partition;

const groups = { batch: { x: 54, hue: "purple" }, live: { x: 426, hue: "blue" } } as const;

/** Draws a consumer as one box beside all the partitions that it reads, with its offset in each. */
function consumer(name: string, group: keyof typeof groups, first: number, last: number): Marks {
  const { x, hue } = groups[group];
  const top = rowAt(first) - 34;
  return [
    rect({ x: x - 46, y: top, width: 92, height: rowAt(last) + 20 - top }, { ...tile(hue), radius: 4 }),
    text({ x, y: top + 15 }, name, { bold: true, align: "middle" }),
    partitions
      .slice(first, last + 1)
      .map((offsets, nth) => text({ x, y: rowAt(first + nth) }, `at offset ${offsets[group]}`, { align: "middle" })),
  ];
}

export const consumerGroupsFigure: StaticFigure = {
  height: 246,
  altText:
    "A topic of three partitions, each a log of numbered messages. In the group “live”, consumer 1 reads two " +
    "partitions and consumer 2 the third, all near their ends. The group “batch” has one consumer, which reads all " +
    "three and is far behind. Each group has its own offset in each partition.",
  draw: () => [
    label({ x: 54, y: 12 }, "Group “batch”", { bold: true, align: "middle" }),
    label({ x: 240, y: 12 }, "Topic “page views”", { bold: true, align: "middle" }),
    label({ x: 426, y: 12 }, "Group “live”", { bold: true, align: "middle" }),
    rect({ x: 2, y: 26, width: 104, height: 212 }, { ...dashed(outline), radius: 4 }),
    rect({ x: 374, y: 26, width: 104, height: 212 }, { ...dashed(outline), radius: 4 }),
    partitions.map(({ last, live, batch }, partition) => {
      const y = rowAt(partition);
      const hueAt = (offset: number) => (offset === live ? "blue" : offset === batch ? "purple" : undefined);
      return [
        label({ x: 144, y: y - 26 }, `Partition ${partition}`, { colour: "muted" }),
        inclusiveRange(0, last, 1).map((offset) => card({ x: 159 + 32 * offset, y }, 30, [`${offset}`], hueAt(offset))),
        step({ x: 140, y }, { x: 102, y }),
        step({ x: 178 + 32 * last, y }, { x: 378, y }),
      ];
    }),
    consumer("Consumer 1", "live", 0, 1),
    consumer("Consumer 2", "live", 2, 2),
    consumer("Consumer 3", "batch", 0, 2),
  ],
};
