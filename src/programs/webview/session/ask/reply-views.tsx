// A reply's lists, listings, tables and formulas. Its text only ever becomes text nodes, or the typesetter's MathML.
import type { ComponentChildren, JSX } from "preact";
import { beyondLabel } from "#reading/ask/reply";
import { byItem, type ReplyBlock } from "#reading/ask/reply-blocks";
import { type Inline, wordsOf } from "#reading/ask/reply-inlines";
import { withCurlyQuotes } from "#reading/markdown/escape";
import { importWithRetry } from "../../platform/import-with-retry";
import { useLoaded } from "../../ui/use-loaded";

interface Props {
  readonly blocks: readonly ReplyBlock[];
  /** Renders the text of a paragraph or a cell. */
  readonly line: (inlines: readonly Inline[]) => ComponentChildren;
}

export function ReplyBlocks({ blocks, line }: Props): JSX.Element {
  const beyond = blocks.filter(({ isBeyond }) => isBeyond);
  const [first] = beyond;
  const runsIn = first?.kind === "paragraph" && first.items.length === 0;
  return (
    <>
      <Nested blocks={blocks.filter(({ isBeyond }) => !isBeyond)} line={line} depth={0} />
      {first && (
        <p>
          <b class="answer-label">{beyondLabel} </b>
          {runsIn && line(first.inlines)}
        </p>
      )}
      <Nested blocks={beyond.slice(runsIn ? 1 : 0)} line={line} depth={0} />
    </>
  );
}

/** Renders blocks that share their first `depth` list items. */
function Nested({ blocks, line, depth }: Props & { readonly depth: number }): JSX.Element {
  const tagOf = (block: ReplyBlock | undefined): "ol" | "ul" | undefined => {
    const item = block?.items[depth];
    return item && (item.number === undefined ? "ul" : "ol");
  };
  const views = blocks.map((block, at) => {
    const List = tagOf(block);
    if (!List) return <BlockView block={block} line={line} />;
    if (tagOf(blocks[at - 1]) === List) return undefined;
    const end = blocks.findIndex((each, index) => index > at && tagOf(each) !== List);
    const items = byItem(blocks.slice(at, end < 0 ? undefined : end), depth);
    return (
      <List>
        {[...items].map(([item, inside]) => (
          <li value={item?.number}>
            <Nested blocks={inside} line={line} depth={depth + 1} />
          </li>
        ))}
      </List>
    );
  });
  return <>{views}</>;
}

/** A wide block scrolls sideways, which the keyboard must be able to do too. */
function BlockView({ block, line }: Pick<Props, "line"> & { readonly block: ReplyBlock }): JSX.Element {
  const { kind, inlines, rows: [header = [], ...body] = [] } = block;
  if (kind === "paragraph") return <p>{line(inlines)}</p>;
  return (
    <div class={`answer-${kind}`} role="group" aria-label={blockNames[kind]} tabIndex={0}>
      {kind === "formula" && <Formula tex={wordsOf(inlines)} isDisplayed />}
      {kind === "listing" && <pre>{wordsOf(inlines)}</pre>}
      {kind === "table" && (
        <table>
          <thead>
            <tr>{header.map((cell) => (cell.length > 0 ? <th>{line(cell)}</th> : <td />))}</tr>
          </thead>
          <tbody>
            {body.map((row) => (
              <tr>
                {row.map((cell) => (
                  <td>{line(cell)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

const blockNames = { formula: "Formula", listing: "Listing", table: "Table" } as const;

export function InlineView({ kind, text }: Inline): JSX.Element {
  if (kind === "formula") return <Formula tex={text} isDisplayed={false} />;
  if (kind === "code") return <code>{text}</code>;
  const words = withCurlyQuotes(text);
  return kind === "term" ? <em>{words}</em> : kind === "strong" ? <strong>{words}</strong> : <>{words}</>;
}

/** Shows the source until the typesetter has loaded, and if the formula is invalid. */
function Formula({ tex, isDisplayed }: { readonly tex: string; readonly isDisplayed: boolean }): JSX.Element {
  const { value: formula } = useLoaded(
    async () => (await importWithRetry(() => import("#reading/markdown/formula"))).renderFormula(tex, isDisplayed),
    tex,
  );
  return formula?.kind === "formula" ? <span dangerouslySetInnerHTML={{ __html: formula.html }} /> : <code>{tex}</code>;
}
