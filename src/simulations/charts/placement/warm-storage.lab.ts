// The arithmetic of f4's paper: when data is cool enough to move, and how much disk the move saves.
import { choiceOptions, defineStudy, parseGuide } from "../chart-kit";
import { designOptions, factorOf, factorPicture, type FactorSettings, savingOf } from "./factor-picture";
import { DAYS_MAX, disksNeeded, limitOfDisk, loadPicture, type LoadSettings } from "./load-picture";
import { monthsToCool, probedLoad, probedTypes } from "./load-picture";

/** With all designs in view, the measures describe the final one. */
const measuredDesign = ({ design }: FactorSettings) => (design === "all" ? "xor" : design);

export default defineStudy<Readonly<LoadSettings & FactorSettings>>({
  id: "warm-storage",
  partOf: "placement",
  title: "Warm storage in numbers",
  session: "s3",
  paper: "Muralidhar et al., “f4: Facebook’s Warm BLOB Storage System”, OSDI 2014, §3, §5 and §6.5",
  summary: "See when a full disk can keep up with its photos, and where the factors 3.6, 2.8 and 2.1 come from.",
  simplifications: [
    "The curves are read off Figure 4, for six of its nine types, and are good for about two digits.",
    "The disk holds data of one type, and of at most two ages. A disk in f4 holds a wider mixture, and some parity.",
  ],
  parameters: {
    days: {
      kind: "integer",
      title: "Age",
      unit: "days",
      help: "The time since the BLOBs were created.",
      min: 1,
      max: DAYS_MAX,
      initial: 7,
    },
    type: {
      kind: "choice",
      title: "Type of BLOB",
      help: "The curve that is read.",
      initial: "photo",
      options: choiceOptions(probedTypes),
    },
    terabytes: {
      kind: "integer",
      title: "Disk size",
      unit: "TB",
      help: "A disk serves 80 reads a second, whatever its size.",
      min: 1,
      max: 16,
      initial: 4,
    },
    older: {
      kind: "integer",
      title: "Year-old data on the disk",
      unit: "TB",
      help: "The part of the disk that holds year-old BLOBs of the same type instead.",
      min: 0,
      max: 15,
      initial: 0,
      most: ({ terabytes }) => Number(terabytes) - 1,
    },
    design: {
      kind: "choice",
      title: "Design",
      help: "The design that is highlighted.",
      initial: "all",
      options: designOptions,
    },
    petabytes: {
      kind: "integer",
      title: "Data stored",
      unit: "PB",
      help: "At 0, the picture shows the blocks of a single stripe.",
      min: 0,
      max: 100,
      initial: 0,
    },
  },
  measures: {
    load: { title: "Peak read load", unit: "reads/s per TB", exact: true, of: probedLoad },
    limit: { title: "Limit of a full disk", unit: "reads/s per TB", exact: true, of: limitOfDisk },
    disks: { title: "Disks needed for one disk's reads", unit: "disks", exact: true, of: disksNeeded },
    months: { title: "Age at which the load fits", unit: "months", exact: true, of: monthsToCool },
    factor: {
      title: "Effective replication factor",
      unit: "bytes per byte",
      exact: true,
      of: (settings) => factorOf(measuredDesign(settings)),
    },
    saving: {
      title: "Disk saved",
      unit: "PB",
      exact: true,
      of: (settings) => savingOf(measuredDesign(settings), settings.petabytes),
    },
  },
  findings: {
    load: {
      title: "When is one disk enough?",
      claim:
        "A full disk of week-old photos would need over four disks' worth of reads. At three months, it needs one.",
      picture: loadPicture,
      controls: [],
      holds: (of) => of("disks") > 4 && of("disks", { days: 60 }) > 1 && of("disks", { days: 90 }) <= 1,
    },
    factor: {
      title: "From 3.6 to 2.1",
      claim: "Three copies on RAID-6 cost 3.6, two coded cells 2.8, and one cell with half of an XOR 2.1.",
      picture: factorPicture,
      controls: [],
      holds: (of) =>
        of("factor", { design: "haystack" }) === 3.6 &&
        of("factor", { design: "double" }) === 2.8 &&
        of("factor") === 2.1,
    },
    savings: {
      title: "How much disk does f4 save?",
      claim: "On 65 PB of data, two cells save over 39 PB of disk, and the XOR over 87 PB.",
      at: { petabytes: 65 },
      picture: factorPicture,
      controls: ["petabytes"],
      holds: (of) => Math.floor(of("saving", { design: "double" })) === 39 && Math.floor(of("saving")) === 87,
    },
  },
  guide: parseGuide(`
# Reads first, then space
Data can move to f4 once [a full disk can serve its reads](load). There it needs [fewer bytes of disk](factor), which
[adds up to petabytes](savings).
`),
});
