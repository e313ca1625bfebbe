// The control for a choice: a list of its options and, if it accepts them, a field for typed values.
import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Parameter } from "#simulator/lab-kit/lab";
import type { TypedChoice } from "#simulator/lab-kit/contract/contract";
import { Select } from "../../ui/select";

interface Props {
  readonly value: string;
  readonly change: (value: string) => void;
}

type Choice = Extract<Parameter, { readonly kind: "choice" }>;

export function ChoiceField({ parameter, value, change }: Props & { readonly parameter: Choice }): JSX.Element {
  const { typed } = parameter;
  const options = parameter.options.map(({ value: id, title }) => ({ id, title }));
  if (!typed) return <Select value={value} options={options} choose={change} />;
  const isTyped = !options.some(({ id }) => id === value);
  const own = { id: isTyped ? value : typed.example, title: typed.title };
  return (
    <>
      <Select value={value} options={[...options, own]} choose={change} />
      {isTyped && <TypedField {...{ typed, value, change }} />}
    </>
  );
}

/** Commits valid text once it has been entered. Invalid text stays in the field, above the reason. */
function TypedField({ typed, value, change }: Props & { readonly typed: TypedChoice }): JSX.Element {
  const [draft, setDraft] = useState<string>();
  const [problem, setProblem] = useState<string>();
  const field = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => void (problem && field.current?.scrollIntoView({ block: "nearest" })), [problem]);
  const commit = (text: string): void => {
    const found = typed.problem(text);
    setProblem(found);
    if (found !== undefined) return;
    setDraft(undefined);
    change(text);
  };
  return (
    <span class="typed-choice" ref={field}>
      <input
        type="text"
        spellcheck={false}
        aria-label={typed.title}
        aria-invalid={problem !== undefined}
        value={draft ?? value}
        onInput={(event) => setDraft(event.currentTarget.value)}
        onChange={(event) => commit(event.currentTarget.value)}
      />
      <span role="alert">{problem}</span>
    </span>
  );
}
