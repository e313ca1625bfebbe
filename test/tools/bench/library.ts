// `npm run bench library`: the extension host's processor time with 30 papers and 300 notes, and with ten times as
// many. It runs on the stand-in for the editor, with the sidebar unfolded. The disk is in memory and nothing is drawn,
// so the costs that do not depend on the library are smaller than in an editor, and the ratios are larger.
import { detailsOfPaper, machineWithPapers, pathOfPaper, showSidebar } from "#test/support/stand-in/large-library";
import { highlight, openPdf, pause, pdfSaying } from "#test/support/stand-in/window";

const sizes = [30, 300] as const;
const rounds = 3;
const repeats = 5;
const pdfBytes = 300_000;
/** Long enough for the views and pages to have caught up with a change. */
const settleMs = 150;

const targets = {
  "start, with the sidebar": 10,
  "open a paper": 1.5,
  "save a highlight": 1.5,
  "view a new PDF": undefined,
  "first search": undefined,
} as const;
type Action = keyof typeof targets;

const times = new Map<string, number[]>();

async function measure<T>(action: Action, size: number, work: () => Promise<T>): Promise<T> {
  const before = process.cpuUsage();
  const result = await work();
  await pause(settleMs);
  const { user, system } = process.cpuUsage(before);
  times.set(`${action} ${size}`, [...(times.get(`${action} ${size}`) ?? []), (user + system) / 1000]);
  return result;
}

async function measureRound(size: number): Promise<void> {
  const machine = await machineWithPapers(size, pdfBytes);
  machine.disk.guides = "all";
  const services = await measure("start, with the sidebar", size, async () => {
    const started = await machine.open();
    await showSidebar(started);
    return started;
  });
  for (let number = 1; number <= repeats; number++) {
    const page = await measure("open a paper", size, () =>
      openPdf(services, pathOfPaper(number), detailsOfPaper(number)),
    );
    await measure("save a highlight", size, () => page.add(highlight("n-new", page.reading, "the hour")));
    page.panel.dispose();
    const path = `/reader/plots/${number}.pdf`;
    machine.disk.put(path, pdfSaying(path).padEnd(pdfBytes));
    const plot = await measure("view a new PDF", size, () => openPdf(services, path, { title: "Loss", authors: [] }));
    plot.panel.dispose();
  }
  await measure("first search", size, async () => (await services.finder.search({} as never))("thought 7x3"));
  machine.close();
}

const median = (values: readonly number[] = []): number =>
  values.toSorted((one, other) => one - other)[values.length >> 1] ?? NaN;

// The first round only warms up the compiler.
await measureRound(sizes[0]);
times.clear();
for (let round = 0; round < rounds; round++) for (const size of sizes) await measureRound(size);

console.log(`${"median processor time, in ms".padEnd(30)}  30 papers  300 papers   ratio`);
for (const [action, target] of Object.entries(targets)) {
  const [small = NaN, large = NaN] = sizes.map((size) => median(times.get(`${action} ${size}`)));
  const figures = [
    small.toFixed(1).padStart(11),
    large.toFixed(1).padStart(12),
    (large / small).toFixed(2).padStart(8),
  ];
  console.log(`${action.padEnd(30)}${figures.join("")}${target === undefined ? "" : `   aim: at most ${target}`}`);
}
