// Converts the `play` section of a simulation's definition to the form that `Lab` uses.
import type { RunSetup } from "#simulator/kernel/model";
import type { LabChallenge, LabPlay, MoveChooser } from "../lab-play";
import { type AnyTypes, type ConfigOf, resolve, type Settings } from "./any-types";
import { type CallGuard, callWithFallback } from "./call-guard";
import type { Challenge, Envelope, FreePlay, Moves, PerRun, Strategy } from "../contract/contract";
import { adaptApplies } from "./definition-settings";
import { playViewAt } from "./play-view";
import { validMove, validPrompt, validWinReport } from "./validate-play";

/** Returns the strategy for the next move, after `made` moves. */
function strategyOf(moves: Moves<AnyTypes>, made: number): Strategy<AnyTypes> {
  const next = typeof moves === "function" ? moves : moves[made];
  return typeof next === "function" ? next : (_, isAtRest) => (made === 0 || isAtRest ? next : undefined);
}

export const adaptMoves =
  (moves: Moves<AnyTypes>, configOf: ConfigOf, calls: CallGuard): MoveChooser =>
  (at, made, isAtRest) =>
    callWithFallback(
      calls,
      () => validMove(strategyOf(moves, made)(playViewAt(at, configOf, isAtRest), isAtRest)),
      undefined,
    );

export function adaptPlay(play: FreePlay<AnyTypes>, configOf: ConfigOf, calls: CallGuard): LabPlay {
  const { from, settings, alwaysConnected, manual, faults, sliders = {} } = play;
  const guarded = <V>(call: () => V): V | undefined => callWithFallback<V | undefined>(calls, call, undefined);
  const perRun = <V extends object | number | boolean>(field: PerRun<AnyTypes, V> | undefined, setup: RunSetup) =>
    field === undefined ? undefined : guarded(() => resolve(field, configOf(setup)));
  const adaptChallenge = (id: string, challenge: Challenge<AnyTypes>): LabChallenge => ({
    id,
    title: challenge.title,
    hint: challenge.hint,
    premise: challenge.premise?.toString(),
    from: challenge.from,
    parameters: (challenge.settings ?? {}) as Settings,
    off: challenge.without,
    manual: challenge.manual ?? false,
    waives: challenge.waives ?? [],
    isUnlisted: challenge.unlisted,
    ...adaptApplies(challenge, calls),
    guards: challenge.guards,
    opening: challenge.opening && adaptMoves(challenge.opening, configOf, calls),
    pausesAt: (at) => Boolean(guarded(() => challenge.pausesAt?.(playViewAt(at, configOf)))),
    status: (at, isAtRest) =>
      guarded(() => (challenge.status?.(playViewAt(at, configOf, isAtRest)) || undefined)?.toString()),
    allowed: (at) => guarded(() => (challenge.allowed?.(playViewAt(at, configOf)) || undefined)?.toString()),
    reached: (at) => guarded(() => challenge.reached(playViewAt(at, configOf))) ?? false,
    won: (at) => guarded(() => validWinReport(challenge.won?.(playViewAt(at, configOf)))),
    showMe: adaptMoves(challenge.showMe, configOf, calls),
  });
  return {
    from,
    settings,
    alwaysConnected,
    manual,
    gesture: play.gesture,
    firstMoves: play.firstMoves?.map(
      (step) => (at, isAtRest, tried) =>
        guarded(() => validPrompt(step(playViewAt(at, configOf, isAtRest), tried), Object.keys(sliders))),
    ),
    sliders: Object.entries(sliders).map(([setting, slider]) => ({
      ...slider,
      setting,
      parameters: (slider.settings ?? {}) as Settings,
      tell: (at) => guarded(() => slider.tell(playViewAt(at, configOf, true)).toString()) ?? "",
    })),
    remark: (setup) => guarded(() => play.remark?.(configOf(setup))),
    challenges: Object.entries(play.challenges ?? {}).map(([id, challenge]) => adaptChallenge(id, challenge)),
    values: (setup) => (perRun(play.values, setup) ?? {}) as Settings,
    faults: (node, setup) => (typeof faults === "function" ? guarded(() => faults(node, configOf(setup))) : faults),
    losesMessages: (setup) => perRun<boolean>(play.losesMessages, setup) ?? false,
    suspectsAfter: (setup) => perRun(play.suspectsAfter, setup),
    requests: (at, node) => guarded(() => play.requests?.(node, playViewAt(at, configOf))?.map(calls.freeze)),
    moves: (at) => guarded(() => play.moves?.(playViewAt(at, configOf)).flatMap((move) => validMove(move) ?? [])) ?? [],
    button: (request) =>
      guarded(() => {
        const button = play.button?.(request);
        return button && { under: button.under, text: button.text.toString() };
      }),
    client: (node) => guarded(() => play.client?.(node)?.toString()),
    requestTime: (at) => {
      const time = guarded(() => play.requestTime?.(playViewAt(at, configOf)));
      return Number.isFinite(time) ? time : undefined;
    },
    countdown: (at, node, timer) => guarded(() => play.countdown?.(timer, node, playViewAt(at, configOf))?.toString()),
    describeFault: (at, node, request) =>
      guarded(() => play.describeFault?.(request, node, playViewAt(at, configOf))?.toString()),
    isMinor: ({ id, from: sender, to, message }) =>
      Boolean(guarded(() => play.isMinor?.({ id, from: sender, to, message } as Envelope<AnyTypes>))),
    label: (move) => guarded(() => play.label?.(move)?.toString()),
  };
}
