// The planner's labelled inputs.
import type { JSX } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly change: (value: string) => void;
}

interface TextFieldProps extends FieldProps {
  readonly name?: string;
  readonly placeholder?: string;
  readonly hint?: string;
}

export function TextField({ label, change, hint, ...input }: TextFieldProps): JSX.Element {
  const id = useId();
  return (
    <div>
      <label class="field">
        <span>{label}</span>
        <input {...input} aria-describedby={hint && id} onInput={({ currentTarget }) => change(currentTarget.value)} />
      </label>
      {hint && (
        <p id={id} class="meta hint">
          {hint}
        </p>
      )}
    </div>
  );
}

/** Reports only complete values. The input is uncontrolled, because rendering would reset a half-typed one. */
export function ClockField({
  label,
  type,
  value,
  change,
}: FieldProps & { readonly type: "date" | "time" }): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const show = (): void => {
    if (input.current && input.current.value !== value) input.current.value = value;
  };
  // Typing a date passes through other valid dates, each of which would rearrange the schedule.
  const isTyping = useRef(false);
  const commit = (): void => {
    isTyping.current = false;
    if (input.current?.validity.valid && input.current.value !== value) change(input.current.value);
  };
  useLayoutEffect(show, [value]);
  return (
    <label class="field">
      <span>{label}</span>
      <input
        ref={input}
        type={type}
        {...(type === "date" && { min: "1970-01-01", max: "2199-12-31", required: true })}
        onKeyDown={({ key }) => {
          if (key === "Enter") commit();
          else isTyping.current = type === "date" && /^(?:\d|Arrow)/.test(key);
        }}
        onPointerDown={commit}
        onInput={() => isTyping.current || commit()}
        onBlur={({ currentTarget }) => (currentTarget.validity.valid ? commit() : show())}
      />
    </label>
  );
}
