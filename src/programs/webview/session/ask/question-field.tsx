// The field and the button of a question's box.
import type { JSX, RefObject } from "preact";
import { Button } from "../../ui/button";

interface Props {
  readonly field: RefObject<HTMLInputElement | null>;
  /** Completes "Ask …". */
  readonly subject: string;
  readonly placeholder?: string | undefined;
  readonly typed: string;
  readonly setTyped: (text: string) => void;
  readonly submit: () => void;
  /** Set while a reply is arriving. */
  readonly stop: (() => void) | undefined;
  readonly onFocus?: () => void;
}

export function QuestionField({
  field,
  subject,
  placeholder,
  typed,
  setTyped,
  submit,
  stop,
  onFocus,
}: Props): JSX.Element {
  const press = (): void => {
    field.current?.focus();
    (stop ?? submit)();
  };
  return (
    <>
      <input
        type="text"
        ref={field}
        enterKeyHint="send"
        aria-label={`Ask ${subject}`}
        placeholder={placeholder ?? `Ask ${subject}…`}
        value={typed}
        onFocus={onFocus}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onKeyDown={({ key }) => key === "Enter" && !stop && submit()}
      />
      {(stop ?? typed !== "") && <Button onClick={press}>{stop ? "Stop" : "Ask"}</Button>}
    </>
  );
}
