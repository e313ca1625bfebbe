// The ways in which a drafted simulation departs from its paper, and who says whether each matters. The checker's
// verdict is given wherever it has one, and the model's is always labelled as its opinion.
import { joinList } from "#base/text";
import { variationNames, type VariedSearch } from "./drafted-lab-report";

export const departureLabels = {
  "left out": "Left out:",
  silent: "The paper is silent:",
  differs: "Differs from the paper:",
} as const;

/** `claim` matches the model's words, and `clause` reports them to the reader. */
const opinions = [
  { claim: String.raw`safety (?!never )(?:\w+ )?depends(?: on it)?`, clause: "safety depends on it", isGrave: true },
  {
    claim: "only the real protocol needs it",
    clause: "this story never needs it, but the real protocol does",
    isGrave: false,
  },
  { claim: "it affects only speed or progress", clause: "it affects only speed or progress", isGrave: false },
  // A model that says this has only considered one property in one story.
  {
    claim: String.raw`safety (?:\w+ )?(?:(?:does not|doesn['’]t) depend|never depends)(?: on it)?`,
    clause: "this story does not depend on it, though the real protocol may",
    isGrave: false,
  },
] as const;

const attribution = "model thinks that";

type Opinion = (typeof opinions)[number];

/** After its opinion, a model names the variations that the departure rules out, as in "(loss, amnesia)". */
const tag = String.raw` \(((?:(?:${variationNames.join("|")})(?:,? and |, )?)+)\)`;

/** Returns the opinion that comes last, because the request asks a model to end with it. */
export function opinionIn(text: string): Opinion | undefined {
  const positionOf = ({ claim }: Opinion): number => [...text.matchAll(new RegExp(claim, "gi"))].at(-1)?.index ?? -1;
  const last = Math.max(...opinions.map(positionOf));
  return last < 0 ? undefined : opinions.find((each) => positionOf(each) === last);
}

/** Removes the last sentence if it has nothing but the opinion and its tag. */
const withoutOpinion = (text: string, { claim }: Opinion): string =>
  text.replace(new RegExp(String.raw`(?<=\p{STerm}[”’)]?) *${claim}(?:${tag})?\.?\s*$`, "iu"), "");

/**
 * Returns the searches that a departure's tag names, and whether all of them were decided. Its other words are no
 * guide: "the detection of duplicates is left out" mentions a variation, but no search restores that detection.
 */
function searchesOf(text: string, { claim }: Opinion, searches: readonly VariedSearch[]) {
  const tagged = new RegExp(String.raw`${claim}${tag}\.?\s*$`, "i").exec(text)?.[1]?.toLowerCase() ?? "";
  const named = variationNames.filter((name) => tagged.includes(name));
  const decided = searches.filter(({ variation, verdict }) => verdict !== "undecided" && named.includes(variation));
  return { decided, isComplete: named.length > 0 && decided.length === named.length };
}

const predicates = { fails: "fails if", holds: "still holds if" } as const;

/** Returns clauses such as "fails if a message is lost", with the failures first. */
export const verdictClauses = (searches: readonly VariedSearch[]): readonly string[] =>
  (["fails", "holds"] as const).flatMap((verdict) => {
    const conditions = conditionsOf(searches, verdict);
    return conditions === "" ? [] : `${predicates[verdict]} ${conditions}`;
  });

/** Each condition was searched by itself, so they are joined by "or". */
export const conditionsOf = (searches: readonly VariedSearch[], wanted: VariedSearch["verdict"]): string =>
  joinList(
    searches
      .filter(({ verdict }) => verdict === wanted)
      .map(({ condition }, at) => (at > 0 ? `if ${condition}` : condition)),
    "or",
  );

const finding = "The checker found that the property";
const despite = `, although the ${attribution}`;

/** Returns what the checker has found, as a sentence, if that contradicts a departure's opinion. */
export function contradictionOf(text: string, searches: readonly VariedSearch[]): string | undefined {
  const opinion = opinionIn(text);
  if (!opinion) return undefined;
  const { decided, isComplete } = searchesOf(text, opinion, searches);
  const hasFailed = decided.some(({ verdict }) => verdict === "fails");
  const isRefuted = opinion.isGrave ? isComplete && !hasFailed : hasFailed;
  return isRefuted ? `${finding} ${verdictClauses(decided).join(", and ")}.` : undefined;
}

/** Returns a departure as the reader sees it. One that has no opinion is returned as it is. */
export function judgedDeparture(text: string, searches: readonly VariedSearch[]): string {
  const opinion = opinionIn(text);
  if (!opinion) return text;
  const { decided } = searchesOf(text, opinion, searches);
  const body = withoutOpinion(text, opinion);
  const view = `The ${attribution} ${opinion.clause}.`;
  if (decided.length === 0) return `${body} ${view}`;
  const verdict = `${body} ${finding} ${verdictClauses(decided).join(", and ")}`;
  if (contradictionOf(text, searches) !== undefined) return `${verdict}${despite} ${opinion.clause}.`;
  // A failure confirms the opinion. A search that holds leaves open what the real protocol needs.
  return decided.some((each) => each.verdict === "fails") ? `${verdict}.` : `${verdict}. ${view}`;
}

/** Labels the opinion in a departure that nothing has tested, unless it is labelled already. */
export const withAttributedOpinion = (text: string): string =>
  text.includes(attribution) || text.includes(finding) ? text : judgedDeparture(text, []);

/** Whether a judged departure is harmless in this story: by the checker's verdict or, failing that, by the model's. */
export const isMinorDeparture = (judged: string): boolean =>
  !judged.includes(`${finding} ${predicates.fails}`) &&
  (judged.includes(despite) || opinions.some(({ clause, isGrave }) => !isGrave && judged.endsWith(`${clause}.`)));
