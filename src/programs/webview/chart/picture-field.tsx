// The text input of an interactive chart, whose text is not stored.
import type { JSX } from "preact";
import { useId, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { PictureField, PictureInput } from "#simulator/lab-kit/charts/study-picture";
import { importWithRetry } from "../platform/import-with-retry";
import { Alert } from "../ui/alert";
import type * as Tokenizer from "./tokenizer";

let tokenizer: Promise<typeof Tokenizer> | undefined;

function loadTokenizer(): Promise<typeof Tokenizer> {
  tokenizer ??= importWithRetry(() => import("./tokenizer"));
  // After a failure, retry on the next keystroke.
  tokenizer.catch(() => {
    tokenizer = undefined;
  });
  return tokenizer;
}

interface FieldProps {
  readonly field: PictureField;
  readonly change: (input: PictureInput) => void;
}

export function ChartTextInput({ field, change }: FieldProps): JSX.Element {
  const [failure, setFailure] = useState<string>();
  const id = useId();
  const type = (text: string): void => {
    if (!field.needsTokens) return change({ text });
    setFailure(undefined);
    loadTokenizer().then(
      ({ splitIntoTokens }) => change({ text, ...(text !== "" && { tokens: splitIntoTokens(text) }) }),
      (error: unknown) => setFailure(errorMessage(error)),
    );
  };
  return (
    <div class="study-field">
      <label for={id}>{field.label}</label>
      <input
        id={id}
        type="text"
        maxLength={field.maxLength}
        defaultValue={field.initial}
        placeholder={field.placeholder}
        spellcheck={false}
        autocomplete="off"
        autocapitalize="off"
        onFocus={field.needsTokens && (() => void loadTokenizer())}
        onInput={({ currentTarget }) => type(currentTarget.value)}
      />
      <Alert kind="problem" text={failure} />
    </div>
  );
}
