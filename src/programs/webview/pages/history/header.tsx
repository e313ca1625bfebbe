// The page header: a summary of the file, and controls for the model, the initial value and the key to check.
import type { JSX } from "preact";
import { describeAssumptions, summarizeHistory } from "#simulator/histories/assumptions";
import type { ParseHistoryResult } from "#simulator/histories/formats/parse-history";
import type { Specification } from "#simulator/histories/specification";
import type { Verdict } from "#simulator/histories/verdict";
import { modelDefinitions } from "#simulator/views/history/history-text";
import type { HistoryFile, HistoryState } from "#programs/wire/history";
import { Select } from "../../ui/select";
import type { ModelChoice } from "./check-request";

interface HeaderProps {
  readonly file: HistoryFile;
  readonly parsed: Exclude<ParseHistoryResult, { readonly problem: string }>;
  readonly keys: readonly string[];
  readonly keyChosen: string | undefined;
  readonly choices: readonly ModelChoice[];
  readonly choice: ModelChoice | undefined;
  readonly specification: Specification;
  readonly asked: HistoryState;
  readonly change: (what: Partial<HistoryState>) => void;
  readonly byKey: ReadonlyMap<string, Verdict["type"]> | undefined;
}

const formatNames = { edn: "EDN", json: "JSON", log: "a Jepsen log" } as const;

export function HistoryHeader({
  file,
  parsed,
  keys,
  keyChosen,
  choices,
  choice,
  specification,
  asked,
  change,
  byKey,
}: HeaderProps): JSX.Element {
  const selectModel = (id: string): void => {
    const { model, specification } = choices.find((one) => one.id === id) ?? {};
    if (model !== undefined) change({ model, specification });
  };
  const keyOptions = keys.map((id) => ({ id, title: `${id}${verdictSuffix(byKey?.get(id))}` }));
  return (
    <header class="history-head">
      <div>
        <h1>{file.name}</h1>
        <p class="quiet-text">{`${summarizeHistory(parsed.history)}; read as ${formatNames[parsed.format]}.`}</p>
        {describeAssumptions(parsed, specification, choice?.model).map((one) => (
          <p class="quiet-text">{one}</p>
        ))}
      </div>
      <div class="questions">
        <label>
          Model{" "}
          <select value={choice?.id} onChange={({ currentTarget }) => selectModel(currentTarget.value)}>
            {choices.map(({ id, title, possible }) => (
              <option value={id} disabled={!possible} selected={id === choice?.id}>
                {title}
              </option>
            ))}
          </select>
        </label>
        <label>
          Initial value{" "}
          <input
            type="text"
            size={9}
            value={asked.initial ?? ""}
            placeholder={JSON.stringify(parsed.initial ?? null)}
            list="first-values"
            onChange={({ currentTarget }) => change({ initial: currentTarget.value })}
          />
          <datalist id="first-values">
            <option value="unknown" />
            <option value="0" />
            <option value="null" />
          </datalist>
        </label>
        {keys.length > 0 && (
          <label>
            Key{" "}
            <Select
              value={keyChosen ?? ""}
              options={[{ id: "", title: `all ${keys.length}` }, ...keyOptions]}
              choose={(key) => change({ key: key === "" ? undefined : key })}
            />
          </label>
        )}
      </div>
      <p class="asks">
        {choice ? modelDefinitions[choice.model] : ""} {keysSentence(byKey)}
      </p>
    </header>
  );
}

const verdictSuffix = (type: Verdict["type"] | undefined): string =>
  type === undefined
    ? ""
    : type === "holds"
      ? ": linearizable"
      : type === "violated"
        ? ": not linearizable"
        : ": unknown";

function keysSentence(byKey: ReadonlyMap<string, Verdict["type"]> | undefined): string {
  if (byKey === undefined) return "";
  const violatedKeys = [...byKey].filter(([, type]) => type === "violated").map(([key]) => key);
  const holding = [...byKey.values()].filter((type) => type === "holds").length;
  if (violatedKeys.length === 0 && holding < byKey.size)
    return `${holding} of ${byKey.size} keys are linearizable on their own, and the rest are undecided.`;
  if (violatedKeys.length === 0) return `Each of the ${byKey.size} keys is linearizable on its own.`;
  const keyList = `${violatedKeys.slice(0, 6).join(", ")}${violatedKeys.length > 6 ? ` and ${violatedKeys.length - 6} more` : ""}`;
  return `${holding} of ${byKey.size} keys are linearizable on their own. Not linearizable: ${keyList}.`;
}
