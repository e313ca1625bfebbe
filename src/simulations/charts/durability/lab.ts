// Durability under replication, erasure coding and geo-replication, from an exactly solved Markov chain of failures and
// rebuilds. After f4 (Muralidhar et al., OSDI 2014), §2, §5 and §7.
import { choiceOptions, defineStudy, parseGuide } from "../chart-kit";
import { durabilityCsvHeaders } from "../csv-headers";
import { dataBlocks, parityBlocks } from "../stripe-parameters";
import { findings } from "./findings";
import {
  dataOrKeyLossProbability,
  lossProbability,
  percentMissingAtLeast,
  redundancySchemes,
  type Settings,
  storageOverhead,
} from "./model";

/** §6.5: of 65 PB, 6.8% is deleted but still takes space. Only Haystack reclaims it (§4.1). */
const storageSaved = (settings: Settings): number =>
  (storageOverhead({ ...settings, scheme: "haystack" }) -
    storageOverhead(settings) / (settings.scheme === "haystack" ? 1 : 1 - 0.068)) *
  65;
const publishedFigure =
  (figures: Readonly<Partial<Record<keyof typeof redundancySchemes, number>>>) =>
  ({ scheme }: Settings): number | undefined =>
    figures[scheme];
const f4Citation = "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014";

export default defineStudy<Settings>({
  id: "durability",
  featured: ["cheaper", "together", "racks", "elsewhere", "keys"],
  csvHeaders: durabilityCsvHeaders,
  title: "Erasure coding",
  session: "s3",
  paper: f4Citation,
  summary:
    "How likely is data loss under replication and erasure coding, when disk failures are independent and when they are correlated?",
  simplifications: [
    "Failures are correlated only within a datacentre. Datacentres fail independently.",
    "The disks of a batch are spread over all racks and fail at the same moment.",
    "Rebuild times are exponentially distributed and do not depend on the amount of data.",
  ],
  parameters: {
    scheme: {
      kind: "choice",
      title: "Storage scheme",
      initial: "coded",
      help: "How data is stored. Three copies and plain erasure coding use one datacentre.",
      options: choiceOptions(redundancySchemes),
    },
    years: {
      kind: "integer",
      title: "Time span",
      unit: "years",
      help: "The period over which losses are counted.",
      min: 1,
      max: 50,
      initial: 10,
    },
    data: dataBlocks,
    parity: parityBlocks,
    life: {
      kind: "integer",
      title: "Average disk lifetime",
      unit: "days",
      min: 100,
      max: 40_000,
      initial: 10_000,
      help: "Mean time to failure: 36,500 days for an annual failure rate of 1 %, or 608 days for 60 %.",
    },
    rebuild: {
      kind: "integer",
      title: "Average rebuild time",
      unit: "days",
      help: "Mean time until a lost block is rebuilt.",
      min: 1,
      max: 100,
      initial: 10,
    },
    repair: {
      kind: "choice",
      title: "Blocks rebuilt at a time",
      help: "Applies when a stripe is missing several blocks.",
      initial: "one",
      options: choiceOptions({ one: "One per stripe", all: "All missing blocks" }),
    },
    shared: {
      kind: "integer",
      title: "Correlated failures",
      unit: "%",
      min: 0,
      max: 100,
      initial: 0,
      help: "The share of disk failures that have a common cause. The average failure rate stays the same.",
    },
    by: {
      kind: "choice",
      title: "Disks that fail together",
      help: "Which disks a common cause affects.",
      initial: "batch",
      options: choiceOptions({ batch: "Disks from one batch", rack: "Disks in one rack" }),
    },
    batch: {
      kind: "integer",
      title: "Batch size",
      unit: "% of all disks",
      help: "The share of disks that were bought together.",
      min: 1,
      max: 50,
      initial: 10,
    },
    keys: {
      kind: "integer",
      title: "Copies of the encryption keys",
      help: "BLOBs are encrypted, and their keys are replicated separately.",
      min: 1,
      max: 5,
      initial: 3,
    },
  },
  measures: {
    loss: {
      title: "Data loss within the time span",
      unit: "probability",
      scale: "log",
      exact: true,
      of: lossProbability,
    },
    overhead: {
      title: "Storage overhead",
      unit: "bytes per byte",
      exact: true,
      of: storageOverhead,
      paper: {
        figure: "3.6, 2.8 and 2.1",
        source: "f4, §5.4",
        value: publishedFigure({ haystack: 3.6, double: 2.8, xor: 2.1 }),
      },
    },
    saved: {
      title: "Disk space saved compared with Haystack, for 65 PB of data",
      unit: "PB",
      exact: true,
      of: storageSaved,
      paper: {
        figure: "39 and 87 PB",
        source: "f4, §6.5",
        value: publishedFigure({ double: 39, xor: 87 }),
        differs: "The paper rounds 1 / (1 − 0.068) to 1.07.",
      },
    },
    several: {
      title: "Damaged stripes with three or more blocks missing",
      unit: "%",
      scale: "log",
      exact: true,
      of: (settings) => percentMissingAtLeast(settings, 3),
    },
    unreadable: {
      title: "Loss of data or keys within the time span",
      unit: "probability",
      scale: "log",
      exact: true,
      of: dataOrKeyLossProbability,
    },
  },
  findings,
  guide: parseGuide(`
# How the codes work
Parity is [extra points on a line](line), and between datacentres f4 uses [an XOR](xor).

# Independent failures
As long as disks are reliable, ten data blocks with four parity blocks [use less space and lose less data](cheaper) than
three copies. But a stripe has more blocks that can fail, so it [becomes the riskier choice](short-lived) when disks are
short-lived.

Data loss takes five overlapping failures. [Sixty times as many failures](sixty-times) therefore cause far more than
sixty times the loss, and [faster repair](faster) pays off steeply.

# Correlated failures
If just [one failure in a hundred](together) takes out a whole batch of disks, the average failure rate is unchanged but
losses soar. Whole [racks](racks) can fail without adding risk, because no stripe has two blocks on one rack.

For the same space, extra parity does about as well as [an XOR elsewhere](elsewhere), until the whole datacentre fails.
[The damage in a real cluster](production) suggests that failures really are correlated (Rashmi et al., “A Solution to
the Network Challenges of Data Recovery in Erasure-coded Distributed Storage Systems”, §2.2).

# Encryption keys
Encrypted data is only as durable as [its keys](keys).
`),
});
