// Shows what a check searched and assumed, below its verdict.
import { Fragment, type JSX } from "preact";
import type { Lab } from "#simulator/lab-kit/lab";
import type { SearchScope } from "#simulator/lab-kit/check-results";
import { type ScopeSection, scopeSections } from "#simulator/lab-kit/checks/search-scope";

export const SearchScopeView = ({ lab, scope }: { readonly lab: Lab; readonly scope: SearchScope }): JSX.Element => (
  <ScopeSectionsView sections={scopeSections(lab, scope, "titles")} />
);

export const ScopeSectionsView = ({ sections }: { readonly sections: readonly ScopeSection[] }): JSX.Element => (
  <dl class="search-scope">
    {sections.map(([label, items], at) => (
      <Fragment key={at}>
        <dt>{label}</dt>
        {items.map((item) => (
          <dd key={item}>{item}</dd>
        ))}
      </Fragment>
    ))}
  </dl>
);
