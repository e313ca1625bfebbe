// A form around one draft. If its action fails, the form stays open and shows why.
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { DraftOf } from "#programs/wire/drafts/draft";
import type { DraftStore } from "#programs/wire/drafts/draft-store";
import type { Note } from "#programs/wire/note";
import { Alert } from "../../ui/alert";
import { Button } from "../../ui/button";
import { focusForward, type PathHost } from "../step-props";
import { TextAction } from "../text-action";

interface FormAction {
  readonly label: string;
  readonly act: (text: string) => Promise<unknown>;
  /** Whether it only saves a note, so that Escape may run it, as in a note's editor. */
  readonly onlySaves?: boolean;
}

/** Returns the actions of a form for a new question, given the function that saves it. */
export const questionActions = (
  { ask }: PathHost,
  save: (text: string) => Promise<Note | undefined>,
): readonly FormAction[] => [
  { label: "Ask", act: (text) => save(text).then((note) => note && ask({ note, sends: true })) },
  { label: "Just save", act: save, onlySaves: true },
];

interface Props {
  readonly label: string;
  readonly drafts: DraftStore;
  readonly draft: DraftOf<"answer" | "question">;
  /** The first is the default. Each must discard or replace the draft once it has succeeded. */
  readonly actions: readonly FormAction[];
  /** False for a draft that was restored. */
  readonly takesFocus: boolean;
  readonly isOptional?: boolean;
  /** Enter then runs the first action, and Ctrl+Enter the second, as in a question's card. */
  readonly submitsOnEnter?: boolean;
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
  const leave = (event: KeyboardEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    if (draft.text.trim() !== "") run(actions.find(({ onlySaves }) => onlySaves));
    else if (!isBusy) drafts.discard(draft);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, ctrlKey, metaKey, shiftKey, target } = event;
    if (key === "Escape") return leave(event);
    if (key !== "Enter") return;
    if (ctrlKey || metaKey) return run(props.submitsOnEnter ? others[0] : main);
    if (!props.submitsOnEnter || shiftKey || !(target instanceof HTMLTextAreaElement)) return;
    event.preventDefault();
    run(main);
  };
  return (
    <form class="card draft-form" ref={form} onSubmit={(event) => event.preventDefault()} onKeyDown={onKeyDown}>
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
