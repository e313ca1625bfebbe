// Formats the published numbers next to the simulated ones.
import { figures } from "#test/simulations/published-figures/index";
import { isWithin } from "#test/simulations/published-figures/figure";

const number = (of: number): string => (Math.abs(of) >= 1000 ? of.toFixed(0) : String(Number(of.toPrecision(4))));

export function figuresTable(only: readonly string[]): string {
  return Object.entries(figures)
    .filter(([lab]) => only.length === 0 || only.includes(lab))
    .flatMap(([lab, all]) => [
      "",
      lab,
      ...all.map((figure) => {
        const ours = figure.ours();
        const off =
          figure.published === 0 ? "" : ` (${((100 * (ours - figure.published)) / figure.published).toFixed(1)} %)`;
        return [
          `  ${isWithin(figure, ours) ? " " : "!"} ${figure.what}: published ${number(figure.published)}, ours ${number(ours)}${off}`,
          `      ${figure.source}. ${figure.differs}`,
        ].join("\n");
      }),
    ])
    .join("\n");
}
