// The table that `check --rules` prints, one row at a time as the results arrive.
import type { Lab, ProtocolRule } from "#simulator/lab-kit/lab";

interface Row {
  /** The length of the counterexample, if there is one. */
  readonly steps: number | undefined;
  /** The property also fails with every rule on. */
  readonly failsAnyway: boolean;
  readonly undecided?: readonly string[];
  readonly states: number;
  readonly complete: boolean;
  readonly seconds: number;
}

const headings = {
  rule: "Without",
  section: "Section",
  broken: "Breaks",
  steps: "Steps",
  states: "States",
  seconds: "Seconds",
} as const;
type Column = keyof typeof headings;
const numericColumns: ReadonlySet<Column> = new Set(["steps", "states", "seconds"]);

export class RulesTable {
  readonly #width: Readonly<Record<Column, number>>;

  constructor(readonly lab: Lab) {
    const widest = (heading: string, texts: readonly string[]): number =>
      Math.max(heading.length, ...texts.map((text) => [...text].length));
    this.#width = {
      rule: widest(
        headings.rule,
        lab.rules.map(({ title }) => title),
      ),
      section: widest(
        headings.section,
        lab.rules.map(({ section }) => section),
      ),
      broken: widest(headings.broken, ["nothing", ...lab.rules.map(({ protects }) => protects)]),
      steps: 5,
      states: 10,
      seconds: 7,
    };
  }

  get header(): string {
    return this.#formatLine(headings);
  }

  row(rule: ProtocolRule, { steps, failsAnyway, undecided, states, complete, seconds }: Row): string {
    const line = this.#formatLine({
      rule: rule.title,
      section: rule.section,
      broken: steps !== undefined ? rule.protects : undecided ? "unknown" : "nothing",
      steps: String(steps ?? ""),
      states: `${states.toLocaleString("en")}${complete || steps !== undefined ? "" : "+"}`,
      seconds: seconds.toFixed(2),
    });
    return failsAnyway ? `${line}  fails with every rule on` : line;
  }

  #formatLine(texts: Readonly<Record<Column, string>>): string {
    return (Object.keys(headings) as Column[])
      .map((column) => {
        const pad = " ".repeat(Math.max(0, this.#width[column] - [...texts[column]].length));
        return numericColumns.has(column) ? pad + texts[column] : texts[column] + pad;
      })
      .join("  ")
      .trimEnd();
  }
}
