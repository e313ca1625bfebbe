// The account of every protocol under faults. `PLAY_SESSIONS=200` plays more random sessions.
import { describe, expect, it } from "vitest";
import { escapeRegExp } from "#base/text";
import { Dice } from "#simulator/kernel/dice";
import { nodeStatus } from "#simulator/kernel/world";
import type { Lab } from "#simulator/lab-kit/lab";
import { accountOf } from "#simulator/lab-kit/play/account";
import { allMoves } from "#simulator/lab-kit/moves/offers";
import { startTurn } from "#simulator/lab-kit/play/start";
import { suggestedMove } from "#simulator/lab-kit/play/suggestion";
import { act, isCutShort, movesOf, outlookOf, rewind, settle, type Turn } from "#simulator/lab-kit/play/turn";
import type { Move } from "#simulator/lab-kit/contract/contract";
import { accountText } from "#simulator/lab-kit/story/describe-state";
import { fullStart } from "../play/random-session";
import { testedLabs } from "../selection";

const SESSIONS = Number(process.env["PLAY_SESSIONS"] ?? 4);
const FAULTS_PER_SESSION = 3;
const STEPS_AFTER_FAULT = 40;

const faultWords: Partial<Record<Move["kind"], RegExp>> = {
  crash: /^Crash /,
  pause: /^Pause /,
  isolate: /^Isolate | offline$/,
  cut: /^(?:Cut|Split|Separate) /,
  drop: /^Drop /,
  delay: /^Delay /,
  duplicate: /^Duplicate /,
};

/** Makes the suggested request, and then some faults while it is under way. The first is a crash, if one is offered. */
function faultySession(lab: Lab, seed: number): Turn {
  const dice = new Dice(seed);
  const start = startTurn(lab, {}, fullStart(lab));
  const request = suggestedMove(start);
  let turn = request ? act(start, request) : start;
  for (let made = 0; made < FAULTS_PER_SESSION; made++) {
    turn = settle(turn, dice.below(8));
    const faults = allMoves(turn).filter(({ kind }) => kind in faultWords);
    const crashes = faults.filter(({ kind }) => kind === "crash");
    const fault = dice.pick(made === 0 && crashes.length > 0 ? crashes : faults);
    if (fault) turn = act(turn, fault);
  }
  return settle(turn, STEPS_AFTER_FAULT);
}

const downAt = ({ run }: Turn, cursor: number): readonly string[] =>
  run.model.nodes.filter((node) => nodeStatus(run.worlds[cursor], node) === "down");

/** Returns a pattern for the node's name in a sentence. */
function nameOf({ lab }: Turn, node: string): string {
  const name = lab.presenter.word(node);
  const spellings = name.length > 1 ? [name, name.toLowerCase(), node] : [name];
  return `\\b(?:${spellings.map(escapeRegExp).join("|")})\\b`;
}

/** Returns whether a clause has the node among its subjects, followed by `verb`. */
function isSubject(turn: Turn, node: string, verb: string, text: string): boolean {
  const opening = "(?:^|[.,] |\\b(?:and|but|so|of) )(?:[Tt]he )?";
  return new RegExp(`${opening}${nameOf(turn, node)}(?:(?:, | and )[A-Z][\\w-]*)* (?:${verb})\\b`).test(text);
}

/** A step's sentence reports an action, so any verb in the present tense counts. */
const STEP_VERB = "(?!is down|has (?:failed|crashed))[a-z]+s";
/** A situation may say what a crashed node has on disk or has done, but not that it is doing anything. */
const ONGOING_VERB =
  "(?:is|are) (?:still )?(?!missing)[a-z]+ing|(?:still )?(?:leads|waits|accepts|asks|sends|answers|thinks|believes)|may|can|will";

function actingProblems(turn: Turn): readonly string[] {
  const steps = accountOf(turn, turn.lab.presenter)
    .filter(({ kind }) => kind === "effect")
    .filter(({ at, text }) =>
      downAt(turn, at).some((node) => isSubject(turn, node, STEP_VERB, text.split(/, (?:and|but|so) /)[0]!)),
    )
    .map(({ text }) => text);
  const situations = [...new Set([...turn.journal.map(({ cursor }) => cursor), turn.cursor])].flatMap((cursor) => {
    const text = accountText(outlookOf(rewind(turn, cursor)));
    return downAt(turn, cursor).some((node) => isSubject(turn, node, ONGOING_VERB, text)) ? text : [];
  });
  return [...steps, ...situations];
}

function untoldFaults(turn: Turn): readonly string[] {
  const lines = accountOf(turn, turn.lab.presenter);
  const untold = movesOf(turn).filter(({ move, cursor }) => {
    const name = "node" in move ? new RegExp(nameOf(turn, move.node)) : /./;
    const words = faultWords[move.kind];
    return words && !lines.some(({ at, text }) => at === cursor && words.test(text) && name.test(text));
  });
  const outlook = outlookOf(turn);
  const isNamed = (node: string): boolean => new RegExp(nameOf(turn, node)).test(accountText(outlook));
  const unnamed = outlook.source === "violation" ? [] : downAt(turn, turn.cursor).filter((node) => !isNamed(node));
  return [
    ...untold.map(({ move }) => `The account omits ${JSON.stringify(move)}.`),
    ...unnamed.map((node) => `${node} is down, but is missing from “${accountText(outlook)}”`),
  ];
}

describe.each(testedLabs.map((lab) => [lab.id, lab] as const))("the account of %s", (_, lab) => {
  it("tells each fault, and never says that a crashed node is acting", () => {
    for (let seed = 0; seed < SESSIONS; seed++) {
      const turn = faultySession(lab, seed);
      expect([...untoldFaults(turn), ...actingProblems(turn)], `seed ${seed}`).toEqual([]);
    }
  });

  it.skipIf(lab.play.manual)("follows the suggested request to a rest with nothing wrong", () => {
    let start = startTurn(lab);
    // A lesson may begin with a fault.
    if (suggestedMove(start)?.kind === "crash") start = act(start, suggestedMove(start)!);
    // A derived lesson makes some requests by itself, and one of those may bring a conflict to light.
    const move = suggestedMove(start);
    const end = settle(move ? act(start, move) : start);
    const requests = end.run.steps.slice(start.cursor, end.cursor).filter(({ action }) => action.type === "input");
    expect(requests.length + movesOf(end).length).toBeGreaterThan(0);
    const wrongTones = !lab.play.firstMoves && requests.length > 1 ? ["bad"] : ["bad", "warning"];
    const effects = accountOf(end, lab.presenter).filter(({ kind }) => kind !== "move");
    expect([isCutShort(end), wrongTones.includes(outlookOf(end).tone ?? "")]).toEqual([false, false]);
    expect(new Set(effects.map(({ kind }) => kind))).toEqual(new Set(["effect"]));
  });
});
