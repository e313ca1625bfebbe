// The only module of the engine that a chart may import. A chart may also import other charts' modules and run a
// protocol.
export { linearScale, niceTicks } from "#simulator/views/draw/scales";
export { bisect } from "#base/binary-search";
export { formatAmount, formatNumber } from "#base/format-number";
export { getOrInsert } from "#base/maps";
export { clamp, mean, sum } from "#base/numbers";
export { formatCount, joinList, plural, spellNumber, upperFirst } from "#base/text";
export { TextHash } from "#simulator/kernel/canonical";
export { seededChoose } from "#simulator/kernel/choice-source";
export { sampleDuration } from "#simulator/kernel/duration";
export type { Choose } from "#simulator/kernel/model";
export { exp, ln, normalQuantile } from "#simulator/kernel/portable-math";
export { keyedRandom, randomPurpose, uniformIndex } from "#simulator/kernel/random";
export { Recording } from "#simulator/kernel/recording";
export { type PlannedAction, zeroFaultRates } from "#simulator/kernel/timing";
export { type HeadlineWriter, tieClause } from "#simulator/lab-kit/charts/chart-reader";
export { clockErrorBound, type ClockReading, dispersionGrowthRate } from "#simulator/lab-kit/charts/clock-reading";
export {
  type CallCapture,
  type GrpcDemoCall,
  grpcDemoCalls,
  grpcMethodPath,
  type Http2Frame,
  streamingKind,
} from "#simulator/lab-kit/charts/grpc-demo-call";
export { parseGuide } from "#simulator/lab-kit/guide";
export { memoizeRecent, memoizeRun } from "#simulator/lab-kit/charts/memoize-run";
export { choiceOptions } from "#simulator/lab-kit/charts/options";
export type { ProgramComparison, ProgramExperiment } from "#simulator/lab-kit/charts/program-experiment";
export { builtInLab } from "#simulator/lab-kit/public/built-in";
export { cloudRegions, crossesContinents, roundTripsMs } from "#simulator/lab-kit/regions";
export { type LessonFrame, lessonFrameOf, type LessonStop } from "#simulator/lab-kit/charts/scripted-lesson";
export { sampleExponential, sampleUniform, sampleUniformFine } from "#simulator/lab-kit/charts/sampling";
export { atMostParameter } from "#simulator/lab-kit/settings";
export { intervalsOverlap, meanWithInterval } from "#simulator/lab-kit/sweeps/estimate";
export {
  defineStudy,
  type Finding,
  type PublishedStudyValue,
  type StudyMeasure,
  type StudySpec,
} from "#simulator/lab-kit/charts/study";
export {
  definePicture,
  type PictureInput,
  type PictureView,
  type StudyPicture,
  type TokenChunk,
  verdictWatch,
} from "#simulator/lab-kit/charts/study-picture";
export { type ChartView, isNarrow, phase } from "#simulator/views/chart/chart-view";
export type { NextMove } from "#simulator/views/chart/drawing";
export { drawAxis, ticksAt } from "#simulator/views/draw/axis";
export { barRows } from "#simulator/views/chart/bar-rows";
export { type Colour, type Hue, pale } from "#simulator/views/draw/colours";
export * from "#simulator/views/draw/marks";
export * from "#simulator/views/chart/parts";
export * from "#simulator/views/draw/rich-text";
export { placeLabel, spaceAmong } from "#simulator/views/draw/labels";
export { type Font, measureText, truncateText } from "#simulator/views/draw/text-metrics";
export { boardMarks, propMarks } from "#simulator/views/chart/board-marks";
export { draw as board } from "#simulator/views/diagram/board/draw";
export { type MapBounds, mapHeight, worldMap, type WorldMap } from "#simulator/views/chart/world-map";
export type { Exhibit, TableCell } from "#simulator/views/exhibits/exhibit";
export type { TableData } from "#simulator/views/exhibits/exhibit-table";
export {
  type Box,
  boxesOverlap,
  centreOf,
  lerp,
  lerpPoint,
  type Point,
  type Size,
} from "#simulator/views/draw/geometry";
export { toBox } from "#simulator/views/draw/rects";
export type { Watch, Watches } from "#simulator/views/diagram/board/contract";
