import { expect, it } from "vitest";
import { resolveStudySettings } from "#simulator/lab-kit/charts/evaluate-study";
import durabilityStudy from "#simulations/charts/durability/lab";
import { evaluateStudy } from "#test/support/evaluate-study";

const lifetimes = [100, 120, 150, 200, 300, 500, 1000, 10_000];

it.each(["copies", "coded", "haystack", "double", "xor"])("longer-lived disks never lose more data (%s)", (scheme) => {
  for (const others of [{}, { years: 50, rebuild: 100 }, { parity: 0 }]) {
    const losses = lifetimes.map((life) =>
      evaluateStudy(durabilityStudy, "loss", resolveStudySettings(durabilityStudy, { scheme, life, ...others })),
    );
    for (const [at, loss] of losses.entries())
      expect(loss, `${lifetimes[at]} days, ${JSON.stringify(others)}`).toBeLessThanOrEqual(losses[at - 1] ?? 1);
  }
});

it.each(["racks", "faster"])("%s labels the safe curve as independent failures, with a rack for each block", (id) => {
  const { chart, at } = durabilityStudy.findings.find((finding) => finding.id === id)!;
  expect(chart?.name?.("rack", resolveStudySettings(durabilityStudy, at))).toMatch(/^Independent.*rack per block/);
});
