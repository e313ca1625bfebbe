// Looks up the phrases by which a group's own simulations name their rules' sentences in a paper, and their sections.
import { haveSameGuide } from "../papers/identity/resolve-paper";
import type { Problem } from "../model/problem";
import { referencedLabIds } from "../model/referenced-labs";
import type { LabRegistry, RulePhrase, Session } from "../model/session";
import { citationProblem, type Claim, error } from "./claims";
import { QuotationFinder } from "../papers/quotations/quotations";
import type { SourcePaper } from "./source-paper";

interface PhraseProblem extends Pick<Problem, "severity" | "message"> {
  /** The destination of a link to the rule. */
  readonly href: string;
}

export function rulePhraseProblems(
  session: Session,
  papers: ReadonlyMap<string, SourcePaper>,
  registry: LabRegistry,
): readonly PhraseProblem[] {
  return [...new Set(referencedLabIds(session))].flatMap((lab): readonly PhraseProblem[] => {
    const rules = registry.lab(lab)?.statedRules ?? [];
    const readingOf = ({ paper: title }: RulePhrase) => session.readings.find((each) => haveSameGuide({ title }, each));
    const [first] = rules;
    if (first && !rules.some(readingOf)) {
      const message = `The rules of “${lab}” get no switches in the PDF, because no reading has the title “${first.paper}”. Quote the title in the simulation's “paper”.`;
      return [{ href: `rule:${lab}/`, severity: "error", message }];
    }
    return rules.flatMap((rule) => {
      const paper = papers.get(readingOf(rule)?.id ?? "");
      const problem = paper && ruleProblem(rule, paper);
      return problem ? [{ ...problem, href: `rule:${lab}/${rule.id}` }] : [];
    });
  });
}

function ruleProblem({ id, phrase, section = "" }: RulePhrase, paper: SourcePaper): Claim["problem"] {
  const found = new QuotationFinder(paper.text).find(phrase);
  const [offset] = found;
  if (offset === undefined || found.length > 1) {
    const fault = offset === undefined ? "is not in the paper" : `occurs ${found.length} times in the paper`;
    return error(`The rule “${id}” gets no switch in the PDF, because its phrase “${phrase}” ${fault}.`);
  }
  const problem = citationProblem(section, "Its phrase", offset, paper);
  return problem && { ...problem, message: `The rule “${id}” cites ${section}. ${problem.message}` };
}
