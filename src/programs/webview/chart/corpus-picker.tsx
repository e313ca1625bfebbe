// Replaces a study's corpus with the user's text file. The text never leaves the page and its worker.
import type { JSX } from "preact";
import { useRef, useState } from "preact/hooks";
import { errorMessage } from "#base/errors";
import type { Study } from "#simulator/lab-kit/charts/study";
import { Alert } from "../ui/alert";
import { Button } from "../ui/button";

/** The maximum file size in bytes. A larger file takes too long to process interactively. */
const sizeMax = 20_000_000;

interface OwnTextProps {
  /** The study with its built-in corpus. */
  readonly study: Study;
  /** Whether the user's own text is in use. */
  readonly own: boolean;
  readonly show: (study: Study) => void;
}

export function CorpusPicker({ study, own, show }: OwnTextProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState<string>();
  const loadFile = async (file: File): Promise<void> => {
    try {
      if (file.size > sizeMax)
        throw new Error(
          `This file is too large (${Math.round(file.size / 1e6)} MB). The limit is ${sizeMax / 1e6} MB.`,
        );
      const text = await file.text();
      if (text.includes("\0")) throw new Error("This is not a text file.");
      show(study.ofText?.(text) ?? study);
      setProblem(undefined);
    } catch (error) {
      setProblem(errorMessage(error));
    }
  };
  return (
    <>
      <Button onClick={() => input.current?.click()}>Use your own text file…</Button>
      {own && <Button onClick={() => show(study)}>Use the built-in text</Button>}
      <input
        ref={input}
        type="file"
        hidden
        aria-label="Text file"
        accept="text/*,.md,.txt"
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          currentTarget.value = "";
          if (file) void loadFile(file);
        }}
      />
      <Alert kind="problem" text={problem} />
    </>
  );
}
