// Free play: the user starts a step, chooses its microbatches, and may pause or crash a GPU.
import {
  describeObstacles,
  type FirstMoves,
  type FreePlay,
  joinList,
  type Move,
  type Outlook,
  type PlayView,
  repairAmong,
  requestMove,
  type Strategy,
  sum,
  type WinReport,
} from "../lab-kit";
import { isDone } from "./properties";
import {
  cachingGpu,
  gpu,
  gpuName,
  gpus,
  isPipelined,
  type Request,
  timingOf,
  type TrainingTypes,
  valuesOf,
  workersIn,
} from "./state";

type Facts = PlayView<TrainingTypes>;

const ask = (request: Request): Move<Request> => requestMove(gpu(0), request);
const start = ask({ type: "start" });
const train = (microbatches: number): Move<Request> => ask({ type: "batch", microbatches });

function outcomeOf({ settings: { mode }, stateOf, steps }: Facts): Outlook<Request> {
  const first = stateOf(gpu(0));
  if (isPipelined(mode)) {
    const { took, idle } = timingOf(steps, first.completed - 1);
    const headline = `The step took ${Math.round(took)} ms, and the GPUs were idle for ${idle}% of it.`;
    const isOver = mode === "layers" || first.completed > 1;
    return { headline, offer: isOver ? undefined : train(4), isOver };
  }
  if (mode === "cache") {
    const cached = sum(stateOf(cachingGpu).work);
    const all = sum(first.work);
    return { headline: `The text took ${cached} entries with a cache, and ${all} without.`, isOver: true };
  }
  const results = new Set(
    gpus.map((node) => (mode === "data" ? stateOf(node).vector : valuesOf(stateOf(node))).join(", ")),
  );
  if (results.size > 1)
    return { headline: "The GPUs have ended with different numbers.", tone: "warning", isOver: true };
  const what = mode === "data" ? "weights" : mode === "ring" ? "sums" : "output";
  return { headline: `Every GPU has the same ${what}: ${[...results].join()}.`, tone: "good", isOver: true };
}

/** Counts a pipeline's finished passes. Free play stops if the headline stays the same for several passes. */
function progressOf({ steps, stateOf }: Facts): string {
  const latest = steps.slice(steps.findLastIndex(({ request }) => request));
  const request = latest[0]?.request;
  if (request?.type !== "batch")
    return gpus.some((node) => stateOf(node).isExchanging)
      ? "The GPUs are passing their sums round the ring."
      : "The GPUs are working.";
  const finishedAt = (node: string, isBackward: boolean): number =>
    latest.filter((step) => step.timer && step.node === node && step.before[node]?.queue[0]?.isBackward === isBackward)
      .length;
  const forward = finishedAt(gpu(-1), false);
  const backward = finishedAt(gpu(0), true);
  const isForward = forward < request.microbatches;
  const direction = isForward ? "forward" : "backward";
  const done = isForward ? forward : backward;
  return request.microbatches === 1
    ? `The ${direction} pass is under way.`
    : `The ${direction} pass is over for ${done} of ${request.microbatches} microbatches.`;
}

const isStuck = ({ arriving }: Facts): boolean => arriving.length === 0;

export function situation(view: Facts): Outlook<Request> {
  const { stateOf } = view;
  const { mode } = view.settings;
  const { started } = stateOf(gpu(0));
  const workers = workersIn(mode);
  if (started > 0 && workers.every((node) => isDone(stateOf(node), mode, started))) return outcomeOf(view);
  const obstacles = describeObstacles(view, gpu(0), workers)
    .trim()
    .replace(/\bG\d\b/g, gpuName);
  const repair = repairAmong(view, workers);
  if (started === 0) {
    const offer = view.connected(gpu(0), gpu(0)) ? (isPipelined(mode) ? train(1) : start) : repair;
    return {
      headline: "The GPUs have not started.",
      detail: obstacles || "They share the work of one training step, and must combine their results.",
      offer,
    };
  }
  const updated = updatedIn(view);
  if (mode === "data" && updated.length > 0 && isStuck(view))
    return {
      headline: `Only ${joinList(updated.map(gpuName))} ${updated.length > 1 ? "have" : "has"} the new model.`,
      detail: `The step cannot finish without every GPU. ${obstacles}`.trim(),
      tone: "warning",
      offer: repair,
      isUnfinished: true,
    };
  if (obstacles === "" && view.held.length > 0 && isStuck(view) && gpus.every((node) => stateOf(node).isExchanging))
    return { headline: "All four GPUs are waiting, each for the one before it.", tone: "warning" };
  if (obstacles === "") return { headline: progressOf(view), offer: repair };
  const reason =
    mode === "cache"
      ? "A crash empties the cache, which is then rebuilt."
      : "No GPU can do another's share of the work.";
  return {
    headline: "The step cannot finish without every GPU.",
    detail: `${obstacles} ${reason}`,
    tone: "warning",
    offer: repair,
    isUnfinished: true,
  };
}

const updatedIn = ({ stateOf }: Facts): readonly string[] => gpus.filter((node) => stateOf(node).completed > 0);

const holdAtGpu2: Strategy<TrainingTypes> = ({ inFlight }) => {
  const chunk = inFlight.find(({ to, message }) => to === gpu(1) && message.type === "Chunk");
  return chunk && { kind: "hold", id: chunk.id };
};

const describeHoldUp = ({ held }: Facts): string =>
  held.length > 0 ? "a number is being held on its way" : "a GPU has stopped passing numbers on";

function describeTornStep(view: Facts): WinReport {
  const updated = updatedIn(view);
  const behind = gpus.filter((node) => !updated.includes(node));
  return {
    title: "The models differ",
    text: `${joinList(updated.map(gpuName))} got all four sums and updated the model. ${joinList(behind.map(gpuName))} did not, because ${describeHoldUp(view)}.`,
    on: updated,
  };
}

/** Returns a test for the moment at which every GPU has received `count` numbers, and the next are on their way. */
const afterRound =
  (count: number) =>
  ({ stateOf, arriving }: Facts): boolean =>
    arriving.length === gpus.length && gpus.every((node) => stateOf(node).received === count);

const firstMoves: FirstMoves<TrainingTypes> = [
  (view) =>
    view.stateOf(gpu(0)).started === 0 &&
    !repairAmong(view, gpus) && {
      title: "Four copies of one model",
      text: "Each GPU computes a gradient from a different example. To keep the copies alike, all four must add up those gradients and take the same step.",
      move: start,
    },
  (view) => {
    const [next] = view.arriving;
    return (
      next &&
      afterRound(gpus.length - 1)(view) && {
        title: "Each GPU has one finished sum",
        text: "The numbers have gone three hops round the ring, and each GPU has added its own share. In three more hops, everybody can copy the four sums.",
        move: { kind: "deliver", id: next.id },
        label: "Pass the sums on",
      }
    );
  },
  (view) =>
    updatedIn(view).length === gpus.length &&
    new Set(gpus.map((node) => view.stateOf(node).vector.join())).size === 1 && {
      title: "The four copies are still alike",
      text: "This is a ring all-reduce. No server had to collect the gradients, but every sum passed through every GPU, so the slowest one sets the pace.",
    },
];

export const play: FreePlay<TrainingTypes> = {
  from: "data#0",
  settings: ["mode"],
  faults: ["crash", "pause"],
  firstMoves,
  challenges: {
    torn: {
      title: "Update the model on only some GPUs",
      hint: "Each GPU has one finished sum, and updates once it has four. Hold a number, or crash a GPU.",
      opening: [start],
      applies: ({ mode }) => mode === "data",
      pausesAt: afterRound(gpus.length - 1),
      reached: (view) => isStuck(view) && updatedIn(view).length % gpus.length > 0,
      won: describeTornStep,
      showMe: [
        (view) => (gpus.every((node) => view.stateOf(node).received >= 3) ? holdAtGpu2(view, false) : undefined),
      ],
    },
    straggler: {
      title: "Stall all four GPUs without a crash",
      hint: "Click one number on its way to the next GPU, early on, to hold it.",
      opening: [start],
      applies: ({ mode }) => mode === "data" || mode === "ring",
      pausesAt: afterRound(1),
      reached: (view) =>
        isStuck(view) && view.down.length === 0 && gpus.every((node) => view.stateOf(node).isExchanging),
      won: (view) => ({
        title: "All four are waiting",
        text: `No GPU is down, but each needs a number from the one before it, and ${describeHoldUp(view)}.`,
      }),
      showMe: [holdAtGpu2],
    },
    bubble: {
      title: "Get the GPUs' idle time below 30%",
      hint: "Split the batch in 8. The smaller the pieces, the sooner the last GPU has work.",
      from: "pipeline#0",
      opening: [train(1)],
      applies: ({ mode }) => mode === "data" || isPipelined(mode),
      reached: ({ steps, stateOf }) => stateOf(gpu(0)).completed > 1 && timingOf(steps, 1).idle < 30,
      won: ({ steps }) => ({
        title: `Idle for ${timingOf(steps, 1).idle}%`,
        text: `In smaller pieces, the step took ${Math.round(timingOf(steps, 1).took)} ms and the GPUs were idle for ${timingOf(steps, 1).idle}% of it. In one piece, they were idle for ${timingOf(steps, 0).idle}%.`,
      }),
      showMe: [train(8)],
    },
  },
};
