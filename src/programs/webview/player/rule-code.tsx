// “In code”: the simulation's own lines that enforce a rule, with the rule's switch marked.
import { createContext, type JSX } from "preact";
import { useContext, useState } from "preact/hooks";
import type { CodeLine, ProtocolRule } from "#simulator/lab-kit/lab";
import { Button } from "../ui/button";
import { ColouredCode } from "../ui/code/coloured-code";
import type * as Highlighter from "../ui/code/highlighter";
import { useImport } from "../ui/use-loaded";

/** Opens an editable copy of the simulation at a rule. Only the editor's simulation page provides it. */
export const OpenSource = createContext<((rule: string) => void) | undefined>(undefined);

type Extent = "excerpt" | "functions" | "algorithm";

export function RuleCode({ rule: { id, source } }: { readonly rule: ProtocolRule }): JSX.Element | null {
  const openSource = useContext(OpenSource);
  const [extent, setExtent] = useState<Extent>("excerpt");
  const { value: highlighter } = useImport(() => import("../ui/code/highlighter"));
  if (!source) return null;
  const { excerpt, functions, wholeAlgorithm } = source;
  const fragments = { excerpt: [excerpt], functions, algorithm: [wholeAlgorithm ?? excerpt] }[extent];
  const link = (to: Extent, title: string): JSX.Element => (
    <Button variant="link" aria-pressed={extent === to} onClick={() => setExtent(extent === to ? "excerpt" : to)}>
      {title}
    </Button>
  );
  return (
    <div class="rule-code">
      <div key={extent} role="group" aria-label="The rule’s code" tabIndex={0}>
        {fragments.map((lines, index) => (
          <pre key={index}>
            {lines.map((line, at) => (
              <Line key={at} {...{ line, highlighter }} />
            ))}
          </pre>
        ))}
      </div>
      <footer>
        <p>
          <mark>Marked</mark>: true with the rule, false without it.
        </p>
        {link("functions", "Show in context")}
        {wholeAlgorithm && link("algorithm", "The whole algorithm")}
        {openSource && (
          <Button variant="link" onClick={() => openSource(id)}>
            Edit a copy in this workspace
          </Button>
        )}
      </footer>
    </div>
  );
}

interface LineProps {
  readonly line: CodeLine;
  readonly highlighter: typeof Highlighter | undefined;
}

function Line({ line: { text, marks = [] }, highlighter }: LineProps): JSX.Element {
  // The text alternates between plain and marked at these offsets.
  const starts = [0, ...marks.flat()];
  const parts = starts.map((start, at) => {
    const part = (
      <ColouredCode highlighter={highlighter} code={text.slice(start, starts[at + 1])} language="typescript" />
    );
    return at % 2 === 1 ? <mark key={at}>{part}</mark> : part;
  });
  return (
    <code style={{ "--indent": Math.max(text.search(/\S/), 0) }}>
      {parts}
      {"\n"}
    </code>
  );
}
