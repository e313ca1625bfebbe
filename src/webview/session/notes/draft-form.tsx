// A form around one draft. If its action fails, the form stays open and shows why.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "../../../base/errors";
import type { DraftOf } from "../../../wire/drafts/draft";
import type { DraftStore } from "../../../wire/drafts/draft-store";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { focusForward } from "../step-props";
import { TextAction } from "../text-action";

interface FormAction {
  readonly label: string;
  readonly act: (text: string) => Promise<unknown>;
}

interface Props {
  readonly label: string;
  readonly drafts: DraftStore;
  readonly draft: DraftOf<"answer" | "question">;
  /** The first is the default. Each must discard or replace the draft once it has succeeded. */
  readonly actions: readonly FormAction[];
  /** False for a draft that was restored. */
  readonly takesFocus: boolean;
  readonly isOptional?: boolean;
  readonly cancelLabel?: string;
  readonly children?: ComponentChildren;
}

export function DraftForm(props: Props): JSX.Element {
  const { label, drafts, draft, actions, takesFocus, isOptional = false, cancelLabel = "Cancel", children } = props;
  const form = useRef<HTMLFormElement>(null);
  const [{ error, isBusy = false }, setStatus] = useState<{ readonly error?: string; readonly isBusy?: true }>({});
  useLayoutEffect(() => {
    if (!takesFocus) return;
    form.current?.querySelector("textarea")?.focus();
    form.current?.scrollIntoView({ block: "nearest" });
  }, [takesFocus]);
  useLayoutEffect(() => {
    const element = form.current;
    return () => void (element?.contains(document.activeElement) && refocus(element.parentElement));
  }, []);
  const run = (action: FormAction | undefined): void => {
    if (isBusy || !action) return;
    if (!isOptional && draft.text.trim() === "") return setStatus({ error: "Write something first." });
    setStatus({ isBusy: true });
    action.act(draft.text.trim()).then(
      () => setStatus({}),
      (why: unknown) => setStatus({ error: errorMessage(why) }),
    );
  };
  const [main, ...others] = actions;
  return (
    <form
      class="card draft-form"
      ref={form}
      onSubmit={(event) => event.preventDefault()}
      onKeyDown={({ key, ctrlKey, metaKey }) => key === "Enter" && (ctrlKey || metaKey) && run(main)}
    >
      <label>
        <span class="path-label">{label}</span>
        <textarea
          class="path-field"
          value={draft.text}
          readOnly={isBusy}
          onInput={({ currentTarget }) => void drafts.put({ ...draft, text: currentTarget.value })}
        />
      </label>
      {children}
      <Alert kind="banner" text={error} />
      <p class="brief-actions">
        <Button onClick={() => run(main)}>{main?.label}</Button>
        {others.map((action) => (
          <TextAction key={action.label} onClick={() => run(action)}>
            {action.label}
          </TextAction>
        ))}
        <TextAction onClick={() => drafts.discard(draft)}>{cancelLabel}</TextAction>
      </p>
    </form>
  );
}

/** Once a form has closed, moves the focus to the action that has taken its place. */
function refocus(parent: Element | null): void {
  queueMicrotask(() => {
    const action = parent?.querySelector<HTMLElement>(".text-action");
    if (action?.isConnected) action.focus();
    else focusForward();
  });
}
