// Away from the planned route, the situation, the goal and the verdict must still agree with the state.
// `FUZZ_RUNS=20` makes that many attempts with each stepper's end and each rule.
import { describe, expect, it } from "vitest";
import { diagramSourceOf } from "#simulator/lab-kit/story/diagram-of-run";
import { switchChallenge } from "#simulator/lab-kit/play/start";
import { challengeOf, rewind, type Turn } from "#simulator/lab-kit/play/turn";
import { verdictOf, winOf } from "#simulator/lab-kit/play/win";
import { allMarks } from "#simulator/views/diagram/board/tree";
import * as claimsById from "../play";
import { type Claim, falseSentences, falseStatements } from "../play/claims";
import { offRouteVariants, startVariant, wander } from "../play/off-route";
import { journalLines } from "../play/problems";
import { testedLabs } from "../selection";

const RUNS = Number(process.env["FUZZ_RUNS"] ?? 1);

const pictureOf = (turn: Turn) => diagramSourceOf(turn, { live: true }).picture;

/** Checks each state in which the user has moved or the headline has changed, and the last. */
function sentenceProblems(turn: Turn, claims: readonly Claim<never>[]): readonly string[] {
  return [...new Set([...turn.journal.map(({ cursor }) => cursor), turn.cursor])].flatMap((cursor) =>
    falseStatements(rewind(turn, cursor), claims),
  );
}

function winProblems(turn: Turn, claims: readonly Claim<never>[]): readonly string[] {
  const win = winOf(turn);
  if (!win) return [];
  const { at, report, told } = win;
  const verdict = verdictOf(win, turn.lab.presenter);
  const picture = pictureOf(at);
  const ids =
    typeof picture === "object" ? allMarks(picture.root).flatMap((mark) => ("id" in mark ? mark.id : [])) : [];
  const own = [report?.title ?? "", report?.text ?? "", ...told.map(({ who, text }) => `${who} ${text}`.trim())];
  return [
    ...(verdict === "" ? ["The win has no verdict."] : []),
    ...(report?.on ?? []).filter((id) => !ids.includes(id)).map((id) => `The picture has no “${id}” to point at.`),
    ...falseSentences(own, at, claims),
    ...falseSentences([verdict], at),
  ];
}

describe.each(testedLabs.map((lab) => [lab.id, lab] as const))("off the route in %s:", (id, lab) => {
  const claims = (claimsById as unknown as Record<string, readonly Claim<never>[]>)[id] ?? [];

  it("steppers change the picture and outlast a change of goal, and every sentence is true", () => {
    const problems: string[] = [];
    for (let run = 0; run < RUNS; run++)
      for (const [at, variant] of offRouteVariants(lab, run).entries()) {
        const start = startVariant(variant);
        const { parameters } = variant.changes;
        const turn = wander(start, 100 * run + at);
        const found = [...sentenceProblems(turn, claims), ...winProblems(turn, claims)];
        if (parameters) {
          if (JSON.stringify(pictureOf(start)) === JSON.stringify(pictureOf(variant.usual)))
            found.push("The stepper leaves the picture as it was.");
          if (challengeOf(start)!.reached(start)) found.push("The goal is met before any move.");
          expect(switchChallenge(start, start.challenge!).setup.parameters).toMatchObject(parameters);
        }
        const story = [`${start.challenge} with ${JSON.stringify(variant.changes)}`, ...journalLines(turn)];
        if (found.length > 0) problems.push([...new Set(found), ...story].join("\n"));
      }
    expect(problems).toEqual([]);
  });
});
