// Code in the theme's colours. It is plain until the highlighter has loaded, and stays so if that fails.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type * as Highlighter from "./highlighter";

interface Props {
  readonly highlighter: typeof Highlighter | undefined;
  readonly code: string;
  /** Guessed if it is unknown. */
  readonly language: string | undefined;
}

export function ColouredCode({ highlighter, code, language }: Props): JSX.Element {
  const coloured = useMemo(
    () =>
      highlighter
        ?.codeTokens(code, language)
        .map(({ text, kind }) => (kind === "plain" ? text : <span class={`code-${kind}`}>{text}</span>)),
    [highlighter, code, language],
  );
  return <>{coloured ?? code}</>;
}
