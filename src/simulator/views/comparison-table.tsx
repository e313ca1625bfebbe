// The table that says how the papers on a shelf differ, in the editor's library and on a website.
import type { JSX } from "preact";

interface ComparisonProps {
  readonly questions: readonly string[];
  readonly papers: readonly { readonly name: string; readonly answers: readonly string[] }[];
}

export const ComparisonTable = ({ questions, papers }: ComparisonProps): JSX.Element => (
  <details class="comparison">
    <summary>How these papers differ</summary>
    <table>
      <thead>
        <tr>
          <th scope="col">Paper</th>
          {questions.map((question) => (
            <th key={question} scope="col">
              {question}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {papers.map(({ name, answers }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {answers.map((answer, at) => (
              <td key={at} data-question={questions[at]}>
                {answer}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </details>
);
