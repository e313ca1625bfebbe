// Looks up the phrases by which a group's own simulations name their rules' sentences in a paper.
import { isSamePaper } from "../papers/resolve-paper";
import { referencedLabIds } from "../session/referenced-labs";
import type { LabRegistry, RulePhrase, Session } from "../session/session";
import { QuotationFinder } from "./quotations";
import type { SourcePaper } from "./source-paper";

interface PhraseProblem {
  /** The destination of a link to the rule. */
  readonly href: string;
  readonly message: string;
}

export function rulePhraseProblems(
  session: Session,
  papers: ReadonlyMap<string, SourcePaper>,
  registry: LabRegistry,
): readonly PhraseProblem[] {
  return [...new Set(referencedLabIds(session))].flatMap((lab) => {
    const rules = registry.lab(lab)?.statedRules ?? [];
    const readingOf = ({ paper: title }: RulePhrase) => session.readings.find((each) => isSamePaper({ title }, each));
    const [first] = rules;
    if (first && !rules.some(readingOf)) {
      const message = `The rules of “${lab}” get no switches in the PDF, because no reading has the title “${first.paper}”. Quote the title in the simulation's “paper”.`;
      return [{ href: `rule:${lab}/`, message }];
    }
    return rules.flatMap((rule) => {
      const paper = papers.get(readingOf(rule)?.id ?? "");
      const count = paper ? new QuotationFinder(paper.text).find(rule.phrase).length : 1;
      const fault = count === 0 ? "is not in the paper" : `occurs ${count} times in the paper`;
      const message = `The rule “${rule.id}” gets no switch in the PDF, because its phrase “${rule.phrase}” ${fault}.`;
      return count === 1 ? [] : [{ href: `rule:${lab}/${rule.id}`, message }];
    });
  });
}
