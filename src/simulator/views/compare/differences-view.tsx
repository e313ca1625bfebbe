// Two-column tables of the differences between two states, and of their properties.
import type { JSX } from "preact";
import { TintSwatch } from "../tint-swatch";
import type { RenderContext } from "../phrase-view";
import { type StateField, shortTitle } from "../presenter";
import { StatusIcon } from "../properties-view";
import type { PropertyReport } from "../property-reports";
import { diffValues } from "../value-diff";
import {
  type WorldDifferences,
  summarizeDifferences,
  type FieldDifference,
  type MessageDifference,
} from "./differences";

interface DifferencesProps {
  readonly differences: WorldDifferences;
  /** The position of each state, such as "after step 3 of 14". */
  readonly here: string;
  readonly there: string;
  readonly context: RenderContext;
}

export function DifferencesView({ differences, here, there, context }: DifferencesProps): JSX.Element {
  const { nodes, messages } = differences;
  return (
    <>
      <p>{summarizeDifferences(differences)}</p>
      <table class="differences">
        <thead>
          <tr>
            <th scope="col">
              <span class="visually-hidden">What</span>
            </th>
            <th scope="col">
              <span class="side here">This run</span> <span class="quiet">{here}</span>
            </th>
            <th scope="col">
              <span class="side there">Other run</span> <span class="quiet">{there}</span>
            </th>
          </tr>
        </thead>
        {nodes.map(({ node, lines }) => (
          <tbody key={node}>
            <tr>
              <th scope="rowgroup" colSpan={3} class="group">
                {node}
              </th>
            </tr>
            {lines.map((line) => (
              <LineRow line={line} context={context} />
            ))}
          </tbody>
        ))}
        {messages.length > 0 && (
          <tbody>
            <tr>
              <th scope="rowgroup" colSpan={3} class="group">
                In transit
              </th>
            </tr>
            {messages.map((message) => (
              <MessageRow message={message} />
            ))}
          </tbody>
        )}
      </table>
    </>
  );
}

function LineRow({
  line: { label, here, there },
  context,
}: {
  readonly line: FieldDifference;
  readonly context: RenderContext;
}): JSX.Element {
  const segments = diffValues(there?.value ?? "", here?.value ?? "");
  const cell = (line: StateField | undefined, changeKind: "new" | "gone"): JSX.Element => {
    if (!line)
      return (
        <td>
          <span class="quiet">–</span>
        </td>
      );
    const tint = context.tints.of(line.tint);
    const shown = segments.filter(({ kind }) => kind === "same" || kind === changeKind);
    return (
      <td>
        {tint && <TintSwatch tint={tint} />}
        {shown.map(({ kind, text }) => (kind === "same" ? text : <b class={changeKind}>{text}</b>))}
      </td>
    );
  };
  return (
    <tr>
      <th scope="row">{context.presenter.word(label)}</th>
      {cell(here, "new")}
      {cell(there, "gone")}
    </tr>
  );
}

function times(count: number): string {
  if (count === 0) return "–";
  return count === 1 ? "yes" : `${count} times`;
}

function MessageRow({ message: { title, here, there } }: { readonly message: MessageDifference }): JSX.Element {
  return (
    <tr>
      <th scope="row">{title}</th>
      <td>{times(here)}</td>
      <td>{times(there)}</td>
    </tr>
  );
}

interface BothReports {
  readonly here: readonly PropertyReport[];
  readonly there: readonly PropertyReport[];
}

/** Lists every property for both runs, and marks the rows where the verdicts differ. */
export const PropertyComparisonTable = ({ here, there }: BothReports): JSX.Element => (
  <table class="differences">
    <thead>
      <tr>
        <th scope="col">Property</th>
        <th scope="col">
          <span class="side here">This run</span>
        </th>
        <th scope="col">
          <span class="side there">Other run</span>
        </th>
      </tr>
    </thead>
    <tbody>
      {here.map((hereReport) => {
        const thereReport = there.find(({ id }) => id === hereReport.id);
        return (
          <tr
            key={hereReport.id}
            class={thereReport && thereReport.status !== hereReport.status ? "differs" : undefined}
          >
            <th scope="row" title={hereReport.title}>
              {shortTitle(hereReport.title)}
            </th>
            <td>
              <StatusIcon status={hereReport.status} /> {hereReport.verdict}
            </td>
            <td>
              {thereReport && (
                <>
                  <StatusIcon status={thereReport.status} /> {thereReport.verdict}
                </>
              )}
            </td>
          </tr>
        );
      })}
    </tbody>
  </table>
);
