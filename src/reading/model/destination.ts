// Parses the target of a session's link: a simulation, another part of the season, a file in its folder, or the web.
// Any other target is not treated as a link.
import { figureNames, ownFigureAdvice } from "#simulations/figures/names";
import type { Cue } from "./scene";
import { anchorFromFragment, safeDecodeUri } from "./anchor";
import { namesInvention } from "./invention-link";
import type { LabPlace } from "./lab-place";
import { closestMatch } from "../closest-match";
import type { LabRegistry, LabReference } from "./session";

export type LinkDestination =
  | { readonly kind: "lab"; readonly reference: LabReference }
  /** Marks the sentence that states a rule of a simulation. For `settings`, see `Switch`. */
  | { readonly kind: "rule"; readonly lab: string; readonly rule: string; readonly settings?: string }
  /** These two work only as a scene's cue. */
  | Extract<Cue, { readonly kind: "turn" | "figure" }>
  /** Marks words or a number that the text takes from the run beside it. `idsrg guide` compares the two. */
  | { readonly kind: "quoted" }
  /** Marks the label of a control, in a simulation's entry. `idsrg guide` looks for it on the entry's first screen. */
  | { readonly kind: "control" }
  /** Marks a phrase that names a step of its scene's run, and the marks to light there. */
  | { readonly kind: "step"; readonly step: string; readonly marks: readonly string[] }
  | { readonly kind: "point"; readonly id: string }
  /** `at` is an anchor on the session's page (`anchor.ts`). */
  | { readonly kind: "session"; readonly id: string; readonly at?: string }
  /** `place` is a location in the reading, such as "p. 558". */
  | { readonly kind: "reading"; readonly id: string; readonly place?: string }
  /** Both are decoded. `path` is relative to the season's folder, and `fragment` names a heading or a page. */
  | { readonly kind: "file"; readonly path: string; readonly fragment?: string }
  | { readonly kind: "web"; readonly href: string }
  | { readonly kind: "here"; readonly anchor: string }
  | { readonly kind: "nowhere"; readonly href: string };

export function parseDestination(href: string): LinkDestination {
  if (href === "run:") return { kind: "quoted" };
  if (href === "control:") return { kind: "control" };
  const internalLink = /^(lab|rule|turn|figure|point|session|reading|beside|step):(.+)$/.exec(href);
  switch (internalLink?.[1]) {
    case "lab":
      return { kind: "lab", reference: parseLabReference(internalLink[2] ?? "") };
    case "rule": {
      const [name = "", settings] = splitOnce(internalLink[2] ?? "", "#");
      const [lab = "", rule = ""] = splitOnce(name, "/");
      return { kind: "rule", lab, rule, ...(settings && { settings: decodeLocation(settings) }) };
    }
    case "turn": {
      const [lab = "", challenge = ""] = splitOnce(internalLink[2] ?? "", "/");
      return { kind: "turn", lab, challenge };
    }
    case "figure":
      return { kind: "figure", name: internalLink[2] ?? "" };
    case "step": {
      const [step = "", marks] = splitOnce(internalLink[2] ?? "", "#").map(decodeLocation);
      return { kind: "step", step, marks: marks?.split(",").filter(Boolean) ?? [] };
    }
    // A plan's parser turns these links into remarks. Anywhere else, their words are plain text.
    case "beside":
      return { kind: "quoted" };
    case "point":
      return { kind: "point", id: internalLink[2] ?? "" };
    case "session": {
      const [id = "", at] = splitOnce(internalLink[2] ?? "", "#");
      return { kind: "session", id, ...(at ? { at: anchorFromFragment(at) } : {}) };
    }
    case "reading": {
      const [id = "", place] = splitOnce(internalLink[2] ?? "", "#");
      return { kind: "reading", id, ...(place ? { place: decodeLocation(place) } : {}) };
    }
  }
  const copied = /^[a-z][\w+.-]*:\/\/idsrg\.reading-group\/(session|point|run)\?(.+)$/i.exec(href);
  if (copied) return copiedLink(copied[1] ?? "", fieldsOf(copied[2] ?? ""), href);
  if (/^https?:\/\/[^\s]/i.test(href)) return { kind: "web", href };
  if (/^#./.test(href)) return { kind: "here", anchor: href.slice(1) };
  const path = pathInSeason(safeDecodeUri(href.replace(/[?#].*/, "")));
  const [, fragment] = splitOnce(href, "#").map(safeDecodeUri);
  return path === undefined ? { kind: "nowhere", href } : { kind: "file", path, ...(fragment && { fragment }) };
}

/** Normalises a file's relative path. Returns undefined if it is absolute, hidden or outside the season's folder. */
export function pathInSeason(path: string): string | undefined {
  const names = path.split(/[/\\]/).filter((name) => name !== ".");
  const isPlain = names.every((name) => /^[^.:\p{Cc}][^:\p{Cc}]*$/u.test(name));
  // A web address or an email address without its scheme also looks like a path.
  const isAddress = /^(?:www\.|[^/]*@[^/]*\.[a-z]+$(?<!png|jpe?g)|[\w.-]+\.(?:com|org|net|edu|io|dev)(?:\/|$))/i.test(
    path,
  );
  return isPlain && !isAddress && /\.[a-z\d]{1,8}$/i.test(path) ? names.join("/") : undefined;
}

export const isImagePath = (path: string): boolean => /\.(?:png|jpe?g|gif|webp|avif|svg)$/i.test(path);

/**
 * Parses a link produced by Copy Link. It may name a key step or a step; a run with its own steps needs a `lab` fence.
 */
function copiedLink(kind: string, params: ReadonlyMap<string, string>, href: string): LinkDestination {
  const [id, at, lab, scenario, moment, step] = ["id", "at", "lab", "scenario", "moment", "step"].map(
    (name) => params.get(name) ?? "",
  );
  if (kind === "point" && id) return { kind: "point", id };
  if (kind === "session" && id) return { kind: "session", id, ...(at ? { at } : {}) };
  const plain = [...params.keys()].every((name) => ["lab", "scenario", "moment", "step"].includes(name));
  return kind === "run" && lab && plain
    ? { kind: "lab", reference: parseLabReference(`${lab}/${scenario}#${moment || step}`) }
    : { kind: "nowhere", href };
}

function fieldsOf(query: string): ReadonlyMap<string, string> {
  return new Map(
    query.split("&").map((pair): readonly [string, string] => {
      const [name = "", value = ""] = splitOnce(pair, "=");
      return [name, safeDecodeUri(value)];
    }),
  );
}

/** URLs cannot contain spaces, so locations are written as "p.558" or "Figure-1". */
function decodeLocation(text: string): string {
  try {
    return decodeURIComponent(text).replaceAll("-", " ");
  } catch {
    return text;
  }
}

/** Formats a reference as a `lab:` link. */
export function labHref({ lab, scenario, moment, step }: LabPlace): string {
  const at = moment ?? step;
  return `lab:${lab}${scenario === undefined ? "" : `/${scenario}`}${at === undefined ? "" : `#${at}`}`;
}

/** Suggests a simulation, by its title or by a similar id. */
export function suggestLab(words: string, registry: LabRegistry): string | undefined {
  return (
    registry.ids.find((id) => registry.lab(id)?.title.toLowerCase() === words.toLowerCase()) ??
    closestMatch(words, registry.ids)
  );
}

/** Suggests a valid reference by replacing each unknown part with the closest existing one. */
export function suggestReference(reference: LabReference, registry: LabRegistry): LabReference | undefined {
  const lab = registry.lab(reference.lab) ? reference.lab : suggestLab(reference.lab, registry);
  const scenarios = lab === undefined ? undefined : registry.lab(lab)?.scenarios;
  if (lab === undefined || scenarios === undefined) return undefined;
  if (reference.scenario === undefined) {
    if (reference.moment === undefined) return { ...reference, lab };
    const having = scenarios.find(({ moments }) => moments.some(({ id }) => id === reference.moment));
    return having && { ...reference, lab, scenario: having.id };
  }
  const scenario = sameOrClosest(reference.scenario, scenarios);
  if (!scenario) return undefined;
  const suggestion = { ...reference, lab, scenario: scenario.id };
  if (reference.moment === undefined) return suggestion;
  const moment = sameOrClosest(reference.moment, scenario.moments);
  return moment && { ...suggestion, moment: moment.id };
}

function sameOrClosest<Item extends { readonly id: string }>(id: string, items: readonly Item[]): Item | undefined {
  const ids = items.map((item) => item.id);
  const likely = ids.includes(id) ? id : closestMatch(id, ids);
  return items.find((item) => item.id === likely);
}

/** Parses `paxos`, `paxos/one-president`, `paxos/one-president#chosen` or `paxos/one-president#12`. */
export function parseLabReference(text: string): LabReference {
  const [path = "", at] = splitOnce(text, "#");
  const [lab = "", scenario] = splitOnce(path, "/");
  return {
    lab,
    ...(scenario ? { scenario } : {}),
    ...(at ? (/^\d{1,6}$/.test(at) ? { step: Number(at) } : { moment: at }) : {}),
  };
}

function splitOnce(text: string, mark: string): readonly string[] {
  const at = text.indexOf(mark);
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

type LabAnswer =
  | { readonly kind: "runs"; readonly title: string }
  | { readonly kind: "unknown"; readonly message: string };

/** Returns the title of what a reference opens, or the reason why it cannot be opened. */
export function resolveLabReference(reference: LabReference, registry: LabRegistry): LabAnswer {
  const lab = registry.lab(reference.lab);
  if (!lab) return { kind: "unknown", message: `Unknown simulation "${reference.lab}".` };
  const problem = reference.run && registry.problemOf?.(reference);
  if (problem !== undefined) return { kind: "unknown", message: problem };
  if (namesInvention(reference)) return { kind: "runs", title: `${lab.title}: Invent it` };
  if (reference.scenario === undefined) {
    if (reference.moment === undefined && reference.step === undefined) return { kind: "runs", title: lab.title };
    return { kind: "unknown", message: `Name a scenario of "${reference.lab}" before the moment.` };
  }
  const scenario = lab.scenarios.find(({ id }) => id === reference.scenario);
  if (!scenario) {
    if (lab.partial) return { kind: "runs", title: lab.title };
    return unknownAnswer(`The simulation "${reference.lab}" has no scenario "${reference.scenario}"`, lab.scenarios);
  }
  if (reference.moment === undefined) return { kind: "runs", title: `${lab.title}: ${scenario.title}` };
  const moment = scenario.moments.find(({ id }) => id === reference.moment);
  if (moment) return { kind: "runs", title: `${lab.title}: ${scenario.title}, ${moment.title}` };
  if (lab.partial) return { kind: "runs", title: `${lab.title}: ${scenario.title}` };
  return unknownAnswer(`The scenario "${reference.scenario}" has no moment "${reference.moment}"`, scenario.moments);
}

/** Returns why a rule cannot be switched off, or undefined if it can. A user's rules may be unknown until it runs. */
export function ruleProblem({ lab, rule }: { lab: string; rule: string }, registry: LabRegistry): string | undefined {
  if (!registry.lab(lab)) return `Unknown simulation "${lab}".`;
  if (rule === "") return `Name a rule after the simulation, as in "rule:${lab}/RULE".`;
  const rules = knownRules(lab, registry);
  if (rules === undefined || rules.includes(rule)) return undefined;
  return `The simulation "${lab}" has no rule "${rule}"; it has ${rules.join(", ") || "none"}.`;
}

/** Returns why the stage cannot show a cue, or undefined if it can. A user's challenges are unknown until it runs. */
export function cueProblem(cue: Cue, registry: LabRegistry): string | undefined {
  switch (cue.kind) {
    case "run": {
      const answer = resolveLabReference(cue.target, registry);
      return answer.kind === "unknown" ? answer.message : undefined;
    }
    case "turn": {
      const lab = registry.lab(cue.lab);
      if (!lab) return `Unknown simulation "${cue.lab}".`;
      const ids = lab.kind === "study" ? [] : lab.challengeIds;
      if (ids === undefined || ids.includes(cue.challenge)) return undefined;
      return `The simulation "${cue.lab}" has no challenge "${cue.challenge}"; it has ${ids.join(", ") || "none"}.`;
    }
    case "figure": {
      if (figureNames.some((name) => name === cue.name)) return undefined;
      const [, noun = "", number] = /^(fig(?:ure)?|table)?[-. ]*(\d+)$/i.exec(cue.name) ?? [];
      const advice =
        number === undefined
          ? `The drawings are ${figureNames.join(", ")}. ${ownFigureAdvice}`
          : `To show the paper's own, write "reading:ID#${/^t/i.test(noun) ? "Table" : "Figure"}-${number}", where ID is the reading's id.`;
      return `There is no drawing "${cue.name}". ${advice}`;
    }
    case "paper":
    case "image":
    case "title":
      return undefined;
  }
}

export const knownRules = (lab: string, registry: LabRegistry): readonly string[] | undefined =>
  registry.lab(lab)?.ruleIds ?? registry.lab(lab)?.declaredRules;

function unknownAnswer(sentence: string, alternatives: readonly { readonly id: string }[]): LabAnswer {
  const names = alternatives.length === 0 ? "none" : alternatives.map(({ id }) => id).join(", ");
  return { kind: "unknown", message: `${sentence}; it has ${names}.` };
}
