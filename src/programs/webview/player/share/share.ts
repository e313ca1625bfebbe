// Shares the run as a link, code block or file, and exports its diagrams and traces.
import { h, type JSX } from "preact";
import type { SavedRun } from "#simulator/lab-kit/runs/run";
import { shortRun, type DisplayedRun, wholeRun } from "#simulator/lab-kit/runs/write-run";
import { traceJson } from "#simulator/views/export/export-json";
import { verdictsOf } from "#simulator/views/verdicts";
import { ComparisonPicture, type ComparisonProps, comparisonSize } from "#simulator/views/export/export-comparison.tsx";
import { diagramExportSize, exportedStepRange, DiagramExport } from "#simulator/views/export/export-picture.tsx";
import { DiagramPicture, diagramPictureSize, exportedDiagramSize } from "#simulator/views/export/export-diagram.tsx";
import type { Size } from "#simulator/views/draw/geometry";
import { type ExportMetadata, settingLabels } from "#simulator/views/export/export-metadata";
import { shivizExpression, shivizLog } from "#simulator/views/export/export-shiviz";
import { labTarget } from "#programs/wire/run";
import { comparedRunOf, comparedRunState } from "../compare/comparing";
import { comparisonOf, runIndexOf, presenterWithVocabulary } from "../state/selectors";
import { type PlayerState, recordingOf, isTurn, turnIn } from "../state/player-state";
import type { NotesPort } from "../linked-notes";
import { stillAt } from "../story/keyframe-at";
import { enabledLayers } from "../layer-switches";
import { svgToPng, renderToSvg } from "./draw-picture";
import { saveTurn } from "#simulator/lab-kit/play/saved-turn";
import { movesOf } from "#simulator/lab-kit/play/turn";
import { moveLabel } from "#simulator/lab-kit/moves/moves";

export type ShareFormat = "link" | "fence" | "file";
export type ExportFormat = "svg" | "png" | "json" | "shiviz";
/** The diagram at the current step. Plain "svg" and "png" export the space-time diagram. */
export type DiagramExportFormat = "scene svg" | "scene png";

/**
 * The extension's clipboard, dialog and file operations. Each returns a status message, which is empty if the user
 * cancelled.
 */
export interface SharePort extends Partial<NotesPort> {
  readonly share: (params: {
    readonly how: ShareFormat;
    readonly run: SharedRun;
    readonly title: string;
  }) => Promise<{ readonly said: string }>;
  readonly exportAs: (params: {
    readonly kind: ExportFormat | "csv";
    readonly data: string;
    readonly name: string;
  }) => Promise<{ readonly said: string }>;
}

type SharedRun = ReturnType<typeof labTarget.parse>;

/** Returns the displayed run in its shortest form, for a link or a code block. */
export const runForLink = (state: PlayerState): SharedRun => toWire(shortRun(displayedRunOf(state)));

export async function shareOrExport(
  state: PlayerState,
  what: ShareFormat | ExportFormat | DiagramExportFormat,
  port: SharePort,
): Promise<string> {
  switch (what) {
    case "link":
    case "fence":
      return (await port.share({ how: what, run: runForLink(state), title: linkCaption(state) })).said;
    case "file":
      return (await port.share({ how: what, run: toWire(runForFile(state)), title: exportFileName(state) })).said;
    case "scene svg":
      return sendDiagram(state, "svg", port);
    case "scene png":
      return sendDiagram(state, "png", port);
    case "svg":
    case "png":
    case "json":
      return sendExport(state, what, port);
    case "shiviz": {
      const status = await sendExport(state, what, port);
      return status === "" ? "" : `${status} In ShiViz, use the standard parser expression: ${shivizExpression}`;
    }
  }
}

async function sendExport(state: PlayerState, kind: ExportFormat, port: SharePort): Promise<string> {
  const both = state.compared && (kind === "svg" || kind === "png") ? "-compared" : "";
  return (
    await port.exportAs({ kind, data: await serializeExport(state, kind), name: `${exportFileName(state)}${both}` })
  ).said;
}

async function sendDiagram(state: PlayerState, kind: "svg" | "png", port: SharePort): Promise<string> {
  const recording = recordingOf(state);
  const metadata = exportMetadataOf(state);
  const picture: JSX.Element = h(DiagramPicture, {
    diagram: stillAt(state, {
      presenter: presenterWithVocabulary(state.lab, state.vocabulary),
      size: exportedDiagramSize,
    }),
    tints: runIndexOf(recording, state.lab.presenter).extend(recording).tints,
    title: metadata.title,
    source: [`step ${state.cursor} of ${state.length}`, ...settingLabels({ ...metadata, axis: "physical" })].join(
      " · ",
    ),
  });
  const svg = renderToSvg(picture);
  const data = kind === "svg" ? svg : await svgToPng(svg, diagramPictureSize);
  return (await port.exportAs({ kind, data, name: `${exportFileName(state)}-step-${state.cursor}` })).said;
}

async function serializeExport(state: PlayerState, kind: ExportFormat): Promise<string> {
  const recording = recordingOf(state);
  const presenter = presenterWithVocabulary(state.lab, state.vocabulary);
  switch (kind) {
    case "json":
      return traceJson(recording, presenter, shortRun(displayedRunOf(state)), verdictsOf(recording));
    case "shiviz":
      return shivizLog(recording, presenter);
    case "svg":
      return renderToSvg(pictureOf(state).picture);
    case "png": {
      const { picture, size } = pictureOf(state);
      return svgToPng(renderToSvg(picture), size);
    }
  }
}

const displayedRunOf = (state: PlayerState): DisplayedRun => ({
  lab: state.lab,
  scenario: state.scenario,
  setup: state.setup,
  recording: recordingOf(state),
  step: state.cursor,
  turn: isTurn(state) ? saveTurn(state.mode.turn) : undefined,
});

/** Returns every step of the run, and the unknown fields of the file that it came from. */
const runForFile = (state: PlayerState): SavedRun => ({
  ...wholeRun(displayedRunOf(state)),
  more: state.unknownFields,
});

/** Copies the run through the schema, so that invalid data is never sent. */
const toWire = (run: SavedRun): SharedRun => labTarget.parse(run);

interface SizedPicture {
  readonly picture: JSX.Element;
  readonly size: Size;
}

/** Returns the diagram of the current run, or of both runs in a comparison. */
function pictureOf(state: PlayerState): SizedPicture {
  const presenter = presenterWithVocabulary(state.lab, state.vocabulary);
  const metadata = exportMetadataOf(state);
  const other = comparedRunOf(state);
  if (!other) {
    const props = { trace: recordingOf(state), presenter, metadata };
    return { picture: h(DiagramExport, props), size: diagramExportSize(props) };
  }
  const props: ComparisonProps = {
    comparison: comparisonOf(recordingOf(state), other.recording, state.lab.presenter),
    presenter,
    metadata,
    here: { trace: recordingOf(state), title: state.title, layers: enabledLayers(state) },
    there: { trace: other.recording, title: other.title, layers: enabledLayers(comparedRunState(state, other)) },
  };
  return { picture: h(ComparisonPicture, props), size: comparisonSize(props) };
}

/** Returns the title and settings that annotate an exported picture. */
export function exportMetadataOf(state: PlayerState): ExportMetadata {
  const { lab, scenario, setup, length, cursor, selected, axis } = state;
  return {
    title: `${lab.title}: ${scenario.title}`,
    seed: setup.seed,
    off: setup.off,
    length,
    step: cursor,
    span: exportedStepRange(length, cursor),
    axis,
    selected: selected?.kind === "event" ? selected.event : undefined,
    layers: enabledLayers(state),
    settings: lab.parameters
      .filter(({ id, initial }) => setup.parameters[id] !== initial)
      .map(({ id, title }) => `${title.toLowerCase()}: ${String(setup.parameters[id])}`),
  };
}

/** Returns a link's caption, which includes the user's changes: "…, Crash A, after step 7". */
export function linkCaption(state: PlayerState): string {
  const { lab, scenario, setup, cursor, length } = state;
  const turn = turnIn(state);
  const last = turn && movesOf(turn).at(-1);
  const variant =
    turn && last ? `${moveLabel({ ...turn, cursor: last.before }, last.move)}, after step ${last.before}` : state.title;
  const off = setup.off.length === 0 ? "" : `, without ${setup.off.join(", ")}`;
  const suffix = variant === scenario.title ? "" : `. ${variant}`;
  if (suffix !== "") return `${lab.title}: ${scenario.title}${off}${suffix}`;
  return `${lab.title}: ${scenario.title}${off}${cursor === 0 || cursor === length ? "" : `, at step ${cursor}`}`;
}

export const exportFileName = ({ lab, scenario, setup }: PlayerState): string =>
  [lab.id, scenario.id, ...setup.off.map((id) => `without-${id}`)]
    .join("-")
    .replace(/[^\w-]+/g, "-")
    .slice(0, 80);
