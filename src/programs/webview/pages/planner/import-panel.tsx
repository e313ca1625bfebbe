// Takes in a whole schedule, from the clipboard or from a file.
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../../ui/button";
import type { PlannerProps } from "./actions";

export function ImportPanel({ state: { pasted }, actions }: PlannerProps): JSX.Element {
  const box = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => box.current?.focus(), []);
  const read = (text: string): void => actions.importSource({ file: "", text });
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData("text/plain") ?? "";
    if (pasted !== "" || text.trim() === "") return;
    event.preventDefault();
    read(text);
  };
  return (
    <div class="picker">
      <textarea
        ref={box}
        aria-label="Rows to paste"
        placeholder="Paste your whole sheet, a list or a calendar. When the sheet changes, paste it again."
        value={pasted}
        onPaste={paste}
        onInput={({ currentTarget }) => actions.type(currentTarget.value)}
      />
      <p class="pasted">
        <Button onClick={actions.chooseSource}>Choose a file…</Button>
        <span class="meta">CSV, Markdown, HTML, iCalendar, a bibliography or a folder of PDFs</span>
        {pasted.trim() !== "" && (
          <Button class="push" onClick={() => read(pasted)}>
            Read these rows
          </Button>
        )}
      </p>
    </div>
  );
}
