// Kafka's consumers keep their own place in the log, and so can rewind.
import { defineStudy, parseGuide, sum } from "../chart-kit";
import { batchOffset, countRepeated, openingConsumers } from "./log";
import { bookmarksPicture } from "./picture";

export default defineStudy<{ readonly rewind: number }>({
  id: "consumer-offsets",
  title: "Consumer offsets",
  session: "kafka",
  paper: "Kreps, Narkhede and Rao, “Kafka: a Distributed Messaging System for Log Processing”, NetDB 2011",
  summary: "Drag a consumer's bookmark along a log, to read on or to rewind.",
  simplifications: [
    "Offsets count messages, as in today's Kafka. In the paper, they count bytes.",
    "There is one partition, and no message is added or expires.",
  ],
  parameters: {
    rewind: {
      kind: "integer",
      title: "Messages rewound",
      help: "How far the batch job has gone back before you start.",
      min: 0,
      max: batchOffset,
      initial: 2,
    },
  },
  measures: {
    repeated: {
      title: "Messages read again",
      unit: "messages",
      exact: true,
      of: ({ rewind }) => sum(openingConsumers(rewind).map(countRepeated)),
    },
  },
  findings: {
    bookmarks: {
      title: "Each reader keeps its own bookmark",
      claim:
        "Reading removes nothing from the log, so one consumer can rewind and read again without affecting another.",
      picture: bookmarksPicture,
      controls: [],
      holds: (of) => of("repeated") === 2 && of("repeated", { rewind: 0 }) === 0,
    },
  },
  guide: parseGuide(`
# The broker keeps no bookmarks
A consumer asks for whatever follows the offset that it has reached. To [read messages again](bookmarks), it simply asks
for an earlier one.
`),
});
