// The registry of static figures that a session can embed by name.
import { marksToHtml } from "#simulator/views/draw/svg-file";
import { ballotTableFigure } from "./ballots";
import { bayouWriteFigure, tentativeCostFigure } from "./bayou";
import { bigtableClusterFigure, sortedMapFigure, tabletLockFigure, tabletLookupFigure } from "./bigtable";
import { cacheInvalidationFigure, chubbyCallsFigure } from "./chubby";
import { dealtPartitionsFigure, truncatedClockFigure, virtualNodesFigure } from "./dynamo";
import { copyOnWriteFigure, mingledWriteFigure, pipelineFigure } from "./gfs";
import { lastMapTaskFigure, localityFigure, twoExecutionsFigure } from "./mapreduce";
import { islandFigure, threeServersFigure } from "./island";
import { consumerGroupsFigure } from "./kafka";
import { thunderingHerdFigure } from "./memcache";
import {
  iterationAnswerFigure,
  iterationQuestionFigure,
  sortAnswerFigure,
  sortQuestionFigure,
  tabletRatesFigure,
} from "./benchmarks";
import { eitherOrderFigure, flippingStepFigure, pausedProcessFigure } from "./flp";
import { honestOverlapFigure } from "./pbft";
import { capResultsFigure, cheapPairsFigure, delayedTFigure, majoritySideFigure, timeoutFigure } from "./cap";
import { conditionalWriteFigure, fuzzySnapshotFigure } from "./zookeeper";
import { sequenceFigure } from "./sequence";
import { twoCallsFigure } from "./two-calls";
import { deadlineFigure, requestBytesFigure, deadlinePropagationFigure } from "./grpc";
import { erasureCodeFigure, stripesFigure } from "./erasure-codes";
import { learningRateFigure } from "./learning-rate";
import { requestQueuesFigure } from "./queues";
import { filteringBiasFigure } from "./filtering-bias";
import { modelContextFigure } from "./model-context";
import { othelloFigure } from "./othello";
import { grpcCallFigure } from "./one-call";
import { singleBallotFigure } from "./one-ballot";
import { requestAgeFigure } from "./request-age";
import { queueCycleFigure, twoQueuesFigure, undecidedQueueFigure } from "./linearizability";
import {
  oneAcceptorFigure,
  paxosConditionsFigure,
  splitAcceptorsFigure,
  unawareAcceptorFigure,
} from "./paxos-derivation";
import {
  chubbyLayersFigure,
  chubbyThroughputFigure,
  emptyDiskFigure,
  healthyCellFigure,
  masterEpochsFigure,
  misspeltReplicaFigure,
  paxosAdditionsFigure,
  snapshotHandleFigure,
  testModesFigure,
} from "./paxos-live";
import { paxosCostsFigure } from "./paxos-costs";
import type { FigureName } from "./names";
import { temperatureFigure } from "./temperature";
import { figureWidth, type StaticFigure } from "./figure";
import { autopilotFigure } from "./autopilot";
import { visibilityLatencyFigure } from "./visibility";
import { errorBoundFigure, commitWaitFigure } from "./truetime";

export const figures: Readonly<Record<FigureName, StaticFigure>> = {
  sharpening: temperatureFigure,
  ballots: ballotTableFigure,
  stripes: stripesFigure,
  queues: requestQueuesFigure,
  sawtooth: errorBoundFigure,
  forgetting: learningRateFigure,
  greeting: requestBytesFigure,
  deadline: deadlineFigure,
  savings: paxosCostsFigure,
  "any-two": erasureCodeFigure,
  "telephone-call": commitWaitFigure,
  context: modelContextFigure,
  "lost-voices": filteringBiasFigure,
  "two-queues": twoQueuesFigure,
  "queue-cycle": queueCycleFigure,
  "undecided-queue": undecidedQueueFigure,
  "one-acceptor": oneAcceptorFigure,
  "split-acceptors": splitAcceptorsFigure,
  "unaware-acceptor": unawareAcceptorFigure,
  "paxos-conditions": paxosConditionsFigure,
  "chubby-layers": chubbyLayersFigure,
  "empty-disk": emptyDiskFigure,
  "master-epochs": masterEpochsFigure,
  "snapshot-handle": snapshotHandleFigure,
  "test-modes": testModesFigure,
  "healthy-cell": healthyCellFigure,
  "misspelt-replica": misspeltReplicaFigure,
  "chubby-throughput": chubbyThroughputFigure,
  "paxos-additions": paxosAdditionsFigure,
  "one-ballot": singleBallotFigure,
  "one-call": grpcCallFigure,
  "request-age": requestAgeFigure,
  autopilot: autopilotFigure,
  visibility: visibilityLatencyFigure,
  "deadline-handed-on": deadlinePropagationFigure,
  "two-calls": twoCallsFigure,
  "sort-time": sortQuestionFigure,
  "sort-times": sortAnswerFigure,
  "iteration-time": iterationQuestionFigure,
  "iteration-times": iterationAnswerFigure,
  "majority-side": majoritySideFigure,
  "answer-on-timeout": timeoutFigure,
  "cap-results": capResultsFigure,
  "delayed-t": delayedTFigure,
  "cheap-pairs": cheapPairsFigure,
  "conditional-write": conditionalWriteFigure,
  "fuzzy-snapshot": fuzzySnapshotFigure,
  "two-insertions": sequenceFigure,
  "sorted-map": sortedMapFigure,
  "tablet-rates": tabletRatesFigure,
  "bigtable-cluster": bigtableClusterFigure,
  "tablet-lookup": tabletLookupFigure,
  "tablet-lock": tabletLockFigure,
  "cache-invalidation": cacheInvalidationFigure,
  "chubby-calls": chubbyCallsFigure,
  "honest-overlap": honestOverlapFigure,
  "flipping-step": flippingStepFigure,
  "either-order": eitherOrderFigure,
  "paused-process": pausedProcessFigure,
  "bayou-write": bayouWriteFigure,
  "tentative-cost": tentativeCostFigure,
  "consumer-groups": consumerGroupsFigure,
  "thundering-herd": thunderingHerdFigure,
  othello: othelloFigure,
  island: islandFigure,
  "three-servers": threeServersFigure,
  "virtual-nodes": virtualNodesFigure,
  "truncated-clock": truncatedClockFigure,
  "dealt-partitions": dealtPartitionsFigure,
  "mingled-write": mingledWriteFigure,
  pipeline: pipelineFigure,
  "copy-on-write": copyOnWriteFigure,
  "last-map-task": lastMapTaskFigure,
  locality: localityFigure,
  "two-executions": twoExecutionsFigure,
};

export function findFigure(name: string): StaticFigure | undefined {
  return Object.hasOwn(figures, name) ? figures[name as FigureName] : undefined;
}

/** Returns the SVG of a figure, or an empty string for an unknown name. */
export function figureSvg(name: string): string {
  const figure = findFigure(name);
  if (figure === undefined) return "";
  const size = { width: figureWidth, height: figure.height };
  return marksToHtml(figure.draw(), { size, label: figure.altText, className: "drawing" });
}
