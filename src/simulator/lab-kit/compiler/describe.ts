// Extracts a simulation's title and scenarios from the literals in its source, without running it.
import type { RuleSentence } from "../contract/contract";
import { type StatedRule, statedRulesOf } from "../rule-sentences";
import { tokenizeSource, type Token } from "./tokens";
import { bracketDepthChange } from "./counters";

interface Named {
  readonly id: string;
  readonly title: string;
}

export interface SimulationDescription {
  readonly title: string;
  readonly summary: string;
  readonly paper: string;
  readonly session: string;
  readonly scenarios: readonly (Named & { readonly watch: string; readonly moments: readonly Named[] })[];
  /** The ids of the rules; absent if some are computed. */
  readonly declaredRules?: readonly string[];
  readonly statedRules: readonly StatedRule[];
  /** Set if some scenarios, or their named steps (moments), are not literals, so the lists may be incomplete. */
  readonly partial?: true;
}

/** Undefined represents a computed value. */
type PlainValue = string | Fields | undefined;
interface Fields {
  readonly fields: ReadonlyMap<string, PlainValue>;
  /** Whether the object also spreads in other fields. */
  readonly partial: boolean;
}

const noFields: Fields = { fields: new Map(), partial: false };

/** Throws a `SourceError` on a syntax error. `name` is the fallback title. */
export function extractDescription(path: string, text: string, name: string): SimulationDescription {
  const tokens = tokenizeSource(path, text).tokens.filter(({ isType }) => !isType);
  const call = tokens.findIndex((token, at) => token.text === "protocol" && tokens[at + 1]?.text === "(");
  const of = call < 0 ? noFields : fieldsOf(new DataReader(tokens, call + 2).value());
  const scenarios = of.fields.has("scenarios") ? fieldsOf(of.fields.get("scenarios")) : startOf(of, name);
  const described = [...scenarios.fields].map(([id, scenario]) => {
    const { fields, partial } = fieldsOf(scenario);
    const moments = fields.has("moments") ? fieldsOf(fields.get("moments")) : noFields;
    return {
      id,
      title: stringField(fields, "title", id),
      watch: stringField(fields, "watch"),
      moments: [...moments.fields].map(([moment, definition]) => ({
        id: moment,
        title: stringField(fieldsOf(definition).fields, "title", moment),
      })),
      partial: partial || moments.partial,
    };
  });
  const rules = of.fields.has("rules") ? fieldsOf(of.fields.get("rules")) : noFields;
  const paper = stringField(of.fields, "paper");
  return {
    title: stringField(of.fields, "title", name),
    summary: stringField(of.fields, "summary"),
    paper,
    statedRules: statedRulesOf({ id: name, paper, rules: [...rules.fields].flatMap(describeRule) }),
    session: stringField(of.fields, "session"),
    scenarios: described.map(({ partial: _, ...scenario }) => scenario),
    ...(call >= 0 && !of.partial && !rules.partial && { declaredRules: [...rules.fields.keys()] }),
    ...((of.partial || scenarios.partial || described.some(({ partial }) => partial)) && { partial: true }),
  };
}

const fieldsOf = (plain: PlainValue): Fields => (typeof plain === "object" ? plain : { ...noFields, partial: true });

/** A proposal has no switch. */
function describeRule([id, rule]: readonly [string, PlainValue]) {
  const { fields } = fieldsOf(rule);
  if (fields.has("proposal")) return [];
  const others = [...fieldsOf(fields.get("inOtherPapers")).fields].flatMap(([paper, value]) => {
    const sentence = sentenceOf(value);
    return sentence ? [[paper, sentence] as const] : [];
  });
  const inPaper = sentenceOf(fields.get("inPaper"));
  const section = stringField(fields, "section");
  return {
    id,
    title: stringField(fields, "title", id),
    statement: stringField(fields, "statement"),
    withoutIt: stringField(fields, "withoutIt") || undefined,
    inPaper: inPaper && { ...inPaper, ...(section && { section }) },
    inOtherPapers: Object.fromEntries(others),
  };
}

function sentenceOf(plain: PlainValue): RuleSentence | undefined {
  const { fields } = fieldsOf(plain);
  const phrase = stringField(fields, "phrase");
  const texts = (["clause", "after", "before", "restated", "caveat", "title", "vocabulary"] as const)
    .map((name) => [name, stringField(fields, name)] as const)
    .filter(([, text]) => text !== "");
  const fit = (["implied", "differs", "opposite"] as const).find((each) => each === fields.get("fit"));
  return phrase ? { phrase, ...Object.fromEntries(texts), ...(fit && { fit }) } : undefined;
}

/** The default scenario (see `lab-kit/public/definition-scenarios.ts`). */
const startOf = ({ fields }: Fields, name: string): Fields => ({
  fields: new Map([["start", { ...noFields, fields: new Map([["title", stringField(fields, "title", name)]]) }]]),
  partial: false,
});

function stringField(fields: Fields["fields"], name: string, otherwise = ""): string {
  const found = fields.get(name);
  return typeof found === "string" ? found : otherwise;
}

class DataReader {
  constructor(
    readonly tokens: readonly Token[],
    private at: number,
  ) {}

  /** Reads one expression, up to the comma or bracket that ends it. */
  value(): PlainValue {
    const { text } = this;
    const found = text === "{" ? this.#object() : /^["']/.test(text) ? this.#text() : undefined;
    const isWhole = this.#isEnd();
    this.#skip();
    return isWhole ? found : undefined;
  }

  private get text(): string {
    return this.tokens[this.at]?.text ?? "";
  }

  #object(): Fields {
    const fields = new Map<string, PlainValue>();
    let partial = false;
    this.at++;
    while (this.at < this.tokens.length && this.text !== "}") {
      const key = this.#text();
      if (this.text === ":") {
        this.at++;
        fields.set(key, this.value());
      } else {
        // A method, a shorthand property or a spread.
        if (key === "...") partial = true;
        else fields.set(key, undefined);
        this.#skip();
      }
      if (this.text === ",") this.at++;
    }
    this.at++;
    return { fields, partial };
  }

  /** Reads an identifier or a string literal, and returns its value. */
  #text(): string {
    const { text } = this;
    this.at++;
    return /^["']/.test(text)
      ? text
          .slice(1, -1)
          .replaceAll(/\\(.)/g, "$1")
          .replaceAll(/\p{Cc}/gu, " ")
      : text;
  }

  #isEnd(): boolean {
    return this.text === "," || bracketDepthChange(this.text) < 0 || this.at >= this.tokens.length;
  }

  #skip(): void {
    for (let depth = 0; this.at < this.tokens.length && (depth > 0 || !this.#isEnd()); this.at++)
      depth += bracketDepthChange(this.text);
  }
}
