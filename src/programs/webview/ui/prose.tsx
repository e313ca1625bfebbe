// Sets a few paragraphs of plain text, which blank lines separate and which may have *italics* and **bold**.
import type { ComponentChildren, JSX } from "preact";

const EMPHASIS = /(?<![\p{L}\p{N}*])(\*\*[^\s*](?:[^*]*[^\s*])?\*\*|\*[^\s*](?:[^*]*[^\s*])?\*)/u;

const withEmphasis = (text: string): ComponentChildren =>
  text.split(EMPHASIS).map((part, at) => {
    if (at % 2 === 0) return part;
    return part.startsWith("**") ? <strong>{part.slice(2, -2)}</strong> : <em>{part.slice(1, -1)}</em>;
  });

export const paragraphsOf = (text: string): readonly string[] => text.split(/\n\s*\n/);

/** Sets a title as the first sentence of a paragraph. */
export const Lead = ({ title }: { readonly title: string }): JSX.Element => (
  <span class="prompt-lead">{title.replace(/(?<![.?!…]”?)$/, ".")} </span>
);

interface ProseProps {
  readonly text: string;
  /** Begins the first paragraph. */
  readonly before?: ComponentChildren;
  /** Ends the last one. */
  readonly after?: ComponentChildren;
}

export const Prose = ({ text, before, after }: ProseProps): JSX.Element => (
  <>
    {paragraphsOf(text).map((paragraph, at, all) => (
      <p>
        {at === 0 && before}
        {withEmphasis(paragraph)}
        {at === all.length - 1 && after}
      </p>
    ))}
  </>
);
