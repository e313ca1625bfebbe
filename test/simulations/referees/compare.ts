// Compares a simulation's verdicts with its referees'.
import { writeFileSync } from "node:fs";
import { bisect } from "#base/binary-search";
import type { RunSetup } from "#simulator/kernel/model";
import type { Recording } from "#simulator/kernel/recording";
import type { Lab } from "#simulator/lab-kit/lab";
import { wholeRun } from "#simulator/lab-kit/runs/write-run";
import { verdictsOf } from "#simulator/views/verdicts";
import { writeRunFile } from "#programs/wire/run-text";
import { outPath } from "#test/editor/paths";
import { observe } from "./observe";
import type { AnyReferee, AnyRun } from "./referee";
import type { PlayedRun } from "./runs";

/** The runs on which the two sides disagree about one invariant. */
export interface Disagreement {
  readonly count: number;
  /** The shortest such run, which is the first `length` steps of `played`. */
  readonly played: PlayedRun;
  readonly length: number;
}

export interface Comparison {
  /** The invariants whose referees objected to some run. */
  readonly fired: ReadonlySet<string>;
  /** By invariant: the referee objects, but the simulation says that it holds. */
  readonly missed: ReadonlyMap<string, Disagreement>;
  /** By invariant: the simulation reports a violation, but the referee has no objection. */
  readonly unconfirmed: ReadonlyMap<string, Disagreement>;
}

function refereeFor(referee: AnyReferee, { parameters, off }: RunSetup): ((run: AnyRun) => boolean) | undefined {
  if (typeof referee === "function") return referee as (run: AnyRun) => boolean;
  const { settings = {}, with: needed, without } = referee.only;
  const applies =
    Object.entries(settings).every(([id, value]) => parameters[id] === value) &&
    (needed === undefined || !off.includes(needed)) &&
    (without === undefined || off.includes(without));
  return applies ? (referee.objects as (run: AnyRun) => boolean) : undefined;
}

function note(all: Map<string, Disagreement>, id: string, played: PlayedRun, length: number): void {
  const known = all.get(id);
  all.set(id, { ...(known && known.length <= length ? known : { played, length }), count: (known?.count ?? 0) + 1 });
}

const verdictOf = (recording: Recording, id: string) => verdictsOf(recording).find(({ property }) => property === id);

/** `fired` grows as the runs are judged, so that their generator can stop early. */
export function compare(
  referees: Readonly<Record<string, AnyReferee>>,
  runs: Iterable<PlayedRun>,
  fired = new Set<string>(),
): Comparison {
  const missed = new Map<string, Disagreement>();
  const unconfirmed = new Map<string, Disagreement>();
  for (const played of runs) {
    const { recording, setup } = played;
    const prefix = observe(recording);
    const whole = prefix(recording.length);
    for (const { property: id, status, step } of verdictsOf(recording)) {
      const objects = referees[id] && refereeFor(referees[id], setup);
      if (!objects || (status === "unchecked" && step === undefined)) continue;
      if (!objects(whole)) {
        if (status === "violated") note(unconfirmed, id, played, step!);
        continue;
      }
      if (status !== "unchecked") fired.add(id);
      // Every prefix is a run too, so a violation that is reported late has been missed.
      const lastDoubtful = step === undefined ? recording.length : step - 1;
      if (lastDoubtful < 0 || !objects(prefix(lastDoubtful))) continue;
      const length = bisect(0, lastDoubtful, (shorter) => objects(prefix(shorter)));
      if (verdictOf(recording.fork(length), id)?.status === "holds") note(missed, id, played, length);
    }
  }
  return { fired, missed, unconfirmed };
}

/** Saves the shortest run of each disagreement, and returns a line with the command that replays it. */
export const report = (lab: Lab, name: string, disagreements: ReadonlyMap<string, Disagreement>): readonly string[] =>
  [...disagreements].map(([id, { count, played, length }]) => {
    const path = outPath("referees", `${name}.${id}.labrun.json`);
    const run = wholeRun({ lab, ...played, recording: played.recording.fork(length), step: length });
    writeFileSync(path, writeRunFile(run, "the referees"));
    const rules = played.setup.off.length > 0 ? `without ${played.setup.off.join(", ")}` : "with every rule on";
    return `${id} (${count} runs; the shortest has ${length} steps, ${rules}): node dist/cli.js run ${path}`;
  });
