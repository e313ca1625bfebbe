// From a file's text to its verdicts, the checker agrees with brute force on every kind of object.
import { expect, it } from "vitest";
import { runToEnd } from "#base/generators";
import { checkApplicableModels } from "#simulator/histories/check-recorded";
import { parseHistory } from "#simulator/histories/formats/parse-history";
import { specificationFor } from "#simulator/histories/initial-values";
import { caseOf, families } from "./cases";

const runs = Number(process.env["FUZZ_RUNS"] ?? 200);
const firstSeed = process.env["FUZZ_RUNS"] === undefined ? 1 : Math.floor(Math.random() * 1e9);

it.each(families)("agrees with the oracle on %j", (family) => {
  const counts = { holds: 0, violated: 0 };
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const { text, truth } = caseOf(family, seed);
    const parsed = parseHistory(text);
    if ("problem" in parsed) throw new Error(`Seed ${seed}: ${parsed.problem}`);
    const specification = specificationFor(parsed, family.type === "lock" ? "mutex" : undefined);
    for (const verdict of runToEnd(checkApplicableModels(parsed.history, { specification }))) {
      const context = `seed ${seed}, ${verdict.model}\n${text}`;
      if (verdict.type === "undecided") expect(verdict.because, context).not.toBe("unconfirmed");
      else if (truth[verdict.model] !== undefined) {
        expect(verdict.type, context).toBe(truth[verdict.model] ? "holds" : "violated");
        counts[verdict.type]++;
      }
    }
  }
  expect(Math.min(counts.holds, counts.violated)).toBeGreaterThan(runs / 20);
});
