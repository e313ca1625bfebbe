// Reads the drafted runs that 0.14.0 stored. A run's cue could name the remark above it, to be shown under that title:
//
//   > [Why seal the old log?](lab:delos/late#bought "joins: to-seal-the-current-chain; keep: rejected")
//
// Its departures from the paper also ended in the model's claim about safety, as if that had been tested.
import { departureLabels, withAttributedOpinion } from "../../model/departures";
import { type Remark, simulationsIn } from "../remark";

const joinsOption = /^\s*joins:\s*([^\s;]+)\s*(?:;|$)/;

/** Splits a cue's title into the id of the remark that it joined, and the scene's options. */
export const splitJoins = (title: string): readonly [id: string | undefined, options: string] => [
  joinsOption.exec(title)?.[1],
  title.replace(joinsOption, ""),
];

/** Returns whether a run whose cue names the remark `id` was shown as part of the remark above it. */
export const wasJoined = (id: string | undefined, above: Remark | undefined): id is string =>
  above !== undefined && above.id === id && above.scene.cue.kind !== "run" && !above.scene.phrases;

const departureLine = new RegExp(String.raw`^\*\*(?:${Object.values(departureLabels).join("|")})\*\* .*`, "gm");

/** Labels each bare claim about safety as the model's. Every line keeps its number. */
export const withAttributedClaims = (source: string): string =>
  simulationsIn(source).length > 0 ? source.replaceAll(departureLine, withAttributedOpinion) : source;
