// Does what a question needs of the simulator before each request: describes a simulation and the run on screen, and
// plays the script that the model has just written.
import { getOrInsert } from "#base/maps";
import type { DirectorRequest, DirectorResult } from "#simulator/lab-kit/direct/direct";
import {
  type Description,
  type Direction,
  type SimulationParts,
  subjectOf,
  withDescription,
  withReport,
} from "#reading/ask/directing";
import { directedCaption, type SimulationOffer } from "#reading/ask/simulation-offers";
import type { Casts } from "#reading/model/scene";
import { hasPrivateMarks } from "#reading/publishing/privacy";
import { ignoring } from "#programs/wire/failures";
import type { LabTarget } from "#programs/wire/run";
import { withoutPrivateLabs } from "./private-labs";
import { readFence, writeFence } from "./run-fence";

/** Rejects if the simulation cannot be loaded, throws or takes too long. */
export type Director = (lab: string, request: DirectorRequest) => Promise<DirectorResult>;

interface Subject {
  /** The fence of the run that the question is about. */
  readonly fence: string | undefined;
  /** Takes the simulation of that run. */
  readonly offers: (onScreen: string | undefined) => Promise<readonly SimulationOffer[]>;
  /** The names that the paper's guide uses. */
  readonly casts: Casts;
}

interface Consulted {
  readonly simulations: SimulationParts;
  readonly direction: Direction;
}

export class Simulator {
  /** Every round of a conversation repeats the first request. */
  readonly #results = new Map<string, Promise<DirectorResult>>();

  constructor(
    readonly director: Director,
    /** Whether a simulation's source is tagged as private. */
    readonly isPrivate: (lab: string) => Promise<boolean>,
  ) {}

  async consult({ fence, offers: offersFor, casts: guideCasts }: Subject, direction: Direction): Promise<Consulted> {
    const run = fence === undefined ? undefined : readFence(fence)?.target;
    const offers = await withoutPrivateLabs(this.isPrivate, await offersFor(run?.lab), ({ lab }) => [lab]);
    const castsOf = (lab: string): Casts => (lab === run?.lab ? (run.casts ?? {}) : guideCasts);
    const described = offers.find(({ isDescribed }) => isDescribed);
    const [description, onScreen] = await Promise.all([
      described && this.#describe(described.lab, castsOf(described.lab)),
      run && this.#tell(run),
    ]);
    const simulations = { offers: offers.filter((each) => each !== described || description), description, onScreen };
    const { order } = direction;
    const { offer, isKnown } = subjectOf(direction, simulations);
    if (!order || !offer) return { simulations, direction: { rounds: direction.rounds, order: undefined } };
    const { lab } = offer;
    const casts = castsOf(lab);
    const known = await this.#describe(lab, casts);
    if (order.script === undefined || !isKnown)
      return { simulations, direction: withDescription(direction, offer, known) };
    // A model that was refused a private simulation's description must not learn of it from a run.
    if (!known)
      return { simulations, direction: withReport(direction, lab, "That simulation is not available.", undefined) };
    const continued = onScreen && lab === run?.lab ? { ...run, step: onScreen.step } : undefined;
    const request = { kind: "play", script: order.script, onScreen: continued, casts } as const;
    const result = await this.director(lab, request).catch(ignoring("words can answer without a run"));
    // A script's own mistakes are in the result, so the model is not asked to repair this one.
    if (!result) return { simulations, direction: withDescription(direction, offer, undefined) };
    const { title, text, run: played, stepCount = 0 } = result;
    const fenced = played && { fence: writeFence(played, directedCaption(title, offer.isPlain), casts), stepCount };
    return { simulations, direction: withReport(direction, lab, text, fenced) };
  }

  #cached(lab: string, request: DirectorRequest): Promise<DirectorResult> {
    const key = JSON.stringify([lab, request]);
    return getOrInsert(this.#results, key, () =>
      this.director(lab, request).catch((error: unknown) => {
        this.#results.delete(key);
        throw error;
      }),
    );
  }

  #rawDescription(lab: string, casts: Casts): Promise<DirectorResult | undefined> {
    return this.#cached(lab, { kind: "describe", casts }).catch(ignoring("words can answer without a run"));
  }

  /** The text that a user's simulation produces may be marked as private, even if its source has no tag. */
  async #describe(lab: string, casts: Casts): Promise<Description | undefined> {
    const result = await this.#rawDescription(lab, casts);
    return result && !hasPrivateMarks(result.text) ? { rules: result.rules ?? "", text: result.text } : undefined;
  }

  /** Returns undefined if the run cannot be described, so that the question is sent without it. */
  async #tell(target: LabTarget): Promise<SimulationParts["onScreen"]> {
    const { lab, casts = {} } = target;
    const [told, description] = await Promise.all([
      this.#cached(lab, { kind: "tell", run: target, casts }).catch(ignoring("words can answer without a run")),
      this.#rawDescription(lab, casts),
    ]);
    const { text = "", run, stepCount = 0 } = told ?? {};
    if ((await this.isPrivate(lab)) || hasPrivateMarks(`${text}\n${description?.text ?? ""}`))
      throw new Error("This simulation is marked as private, so its run is not sent to a model.");
    return told && { text, stepCount, step: run?.step ?? stepCount };
  }
}
