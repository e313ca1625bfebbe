// The paper's own words beside today's.
import type { JSX } from "preact";
import type { Path } from "../../../reading/path/path";

export const Glossary = ({ words }: Pick<Path, "words">): JSX.Element => (
  <dl class="read-words">
    {words.map(({ terms, meaning }) => (
      <div key={terms}>
        <dt>{terms}</dt>
        <dd>{meaning}</dd>
      </div>
    ))}
  </dl>
);
