// Completions and hovers for session files: fields, their values, link ids, discussion points and simulation figures.
import { allBlocks, type Fence, readBlocks } from "../markdown/block-model";
import { findFrontMatter } from "../markdown/front-matter";
import { figureNames } from "#simulations/figures/names";
import { ellipsise } from "#base/text";
import { knownRules, labHref } from "../model/destination";
import { groupDeclarationEdits, nextPointId, questionGroups } from "./insertions";
import type { LineEdit } from "../model/problem";
import { linkTargetIds, linkTargetTitle } from "./season-ids";
import type { LabRegistry, KnownLab, Season, Session } from "../model/session";
import { embedFieldSpecs, figureFieldSpecs } from "../markdown/fence-format";
import type { FieldSpec } from "../markdown/yaml/field-spec";
import { sessionFieldSpecs } from "./session-format";

export interface Completion {
  readonly label: string;
  readonly kind: "field" | "value" | "link" | "point" | "simulation";
  readonly detail?: string;
  readonly documentation?: string;
  /** Replaces the text from the start column to the cursor. */
  readonly text: string;
  readonly from: number;
  /** Whether to trigger completion again after inserting it. */
  readonly retrigger?: boolean;
  /** The filter text, if it differs from the label. */
  readonly filterText?: string;
  /** Additional edits elsewhere in the file. */
  readonly additionalEdits?: readonly LineEdit[];
}

export interface CursorContext {
  readonly lines: readonly string[];
  readonly line: number;
  readonly column: number;
  readonly session: Session | undefined;
  readonly season: Season;
  readonly registry: LabRegistry;
}

export function completionsAt(context: CursorContext): readonly Completion[] {
  const before = (context.lines[context.line] ?? "").slice(0, context.column);
  if (inFrontMatter(context)) return inFields(context, before);
  const fence = fenceAt(context);
  if (fence) return fence.length > 0 ? inFence(fence, context, before) : [];
  const link = /\]\(([^()\s]*)$/.exec(before)?.[1];
  if (link !== undefined) return inLink(link, before.length - link.length, context);
  return blockStart.test(before) ? blockCompletions(before, context) : [];
}

/** Matches a line that may start a question or a figure: three colons, or a partial word. */
const blockStart = /^(?::{3,}\s*\S*|[a-z]*)$/i;

/** Returns the front-matter field at the cursor, for hovers. */
export function fieldAtCursor(context: CursorContext): FieldSpec | undefined {
  const key = keyOf(context.lines[context.line] ?? "");
  if (key === undefined) return undefined;
  const fields = inFrontMatter(context) ? fieldsAt(context) : (fenceAt(context) ?? []);
  return fields.find(({ name }) => name === key);
}

function keyOf(line: string): string | undefined {
  return /^\s*(?:-\s+)?([\w-]+)\s*:/.exec(line)?.[1];
}

function inFrontMatter({ lines, line }: CursorContext): boolean {
  // The front matter may still lack its closing line, so the cursor's line stands in for it.
  return findFrontMatter([...lines.slice(0, line), "---"].join("\n"))?.bodyLine === line + 1 && lines[line] !== "---";
}

/** Returns the fence whose content holds the cursor. Its lines are those of the file. */
function enclosingFence({ lines, line }: CursorContext): Fence | undefined {
  const bodyLine = findFrontMatter(lines.join("\n"))?.bodyLine ?? 0;
  const above = lines.slice(0, line).fill("", 0, bodyLine);
  // Only the indentation of the cursor's line matters, and a blank line would not show that the fence is still open.
  const blocks = readBlocks([...above, (lines[line] ?? "").replace(/[^\s>].*|$/, "x")].join("\n"));
  return allBlocks(blocks).find((block): block is Fence => block.kind === "fence" && block.end > line);
}

/** Returns the fields of the enclosing fence: none for ordinary code, and undefined outside a fence. */
function fenceAt(context: CursorContext): readonly FieldSpec[] | undefined {
  const fence = enclosingFence(context);
  switch (fence?.info) {
    case "lab":
      return embedFieldSpecs;
    case "figure":
      return figureFieldSpecs;
    default:
      return fence === undefined ? undefined : [];
  }
}

/** Returns the fields allowed on this line: those of the enclosing list entry, or the session's top-level ones. */
function fieldsAt(context: CursorContext): readonly FieldSpec[] {
  const specs: readonly FieldSpec[] = sessionFieldSpecs;
  const owner = /^[\s-]/.test(context.lines[context.line] ?? "") ? listOwner(context) : undefined;
  return owner === undefined ? specs : (specs.find(({ name }) => name === owner)?.fields ?? []);
}

function inFields(context: CursorContext, before: string): readonly Completion[] {
  const [, key = "", typed] = /^\s*(?:-\s+)?([\w-]+)\s*:\s*(.*)$/.exec(before) ?? [];
  if (typed !== undefined) return valueCompletions(key, typed, before, context);
  const listed = /^\s*-\s*([\w-]*)$/.exec(before)?.[1];
  const owner = listOwner(context);
  if (owner === "labs" && listed !== undefined) return labIds(before.length - listed.length, context.registry);
  const word = /[\w-]*$/.exec(before)?.[0] ?? "";
  if (!/^\s*(?:-\s+)?[\w-]*$/.test(before)) return [];
  const presentKeys = new Set(siblingKeys(context));
  return fieldsAt(context)
    .filter(({ name }) => !presentKeys.has(name))
    .map((field): Completion => ({
      label: field.name,
      kind: "field",
      detail: field.need ?? "optional",
      documentation: field.documentation,
      from: before.length - word.length,
      text: field.form === "maps" ? `${field.name}:\n  - ` : `${field.name}: `,
      retrigger: field.form === "choice" || field.name === "labs",
    }));
}

function listOwner({ lines, line }: CursorContext): string | undefined {
  for (let at = line - 1; at > 0; at--) {
    const key = /^([\w-]+)\s*:/.exec(lines[at] ?? "")?.[1];
    if (key !== undefined) return key;
  }
  return undefined;
}

/** Returns the keys of the mapping that contains this line. */
function siblingKeys({ lines, line }: CursorContext): readonly string[] {
  const top = /^[^\s-]|^$/.test(lines[line] ?? "");
  const belongs = (text: string): boolean => (top ? /^[\w-]+\s*:/.test(text) : /^\s+|^-/.test(text));
  if (top)
    return lines
      .slice(1)
      .filter((text, at) => at + 1 !== line && belongs(text))
      .flatMap((text) => keyOf(text) ?? []);
  const found: string[] = [];
  const starts = (text: string): boolean => /^\s*-\s/.test(text);
  for (let at = line - 1; !starts(lines[line] ?? "") && belongs(lines[at] ?? ""); at--) {
    found.push(...[keyOf(lines[at] ?? "") ?? []].flat());
    if (starts(lines[at] ?? "")) break;
  }
  for (let at = line + 1; belongs(lines[at] ?? "") && !starts(lines[at] ?? ""); at++)
    found.push(...[keyOf(lines[at] ?? "") ?? []].flat());
  return found;
}

function valueCompletions(key: string, typed: string, before: string, context: CursorContext): readonly Completion[] {
  const field = fieldsAt(context).find(({ name }) => name === key);
  const word = /[\w-]*$/.exec(typed)?.[0] ?? "";
  const from = before.length - word.length;
  if (field?.name === "labs") return labIds(from, context.registry);
  return (field?.options ?? []).map((option): Completion => ({
    label: option,
    kind: "value",
    text: option,
    from,
    documentation: field?.documentation ?? "",
  }));
}

function inFence(format: readonly FieldSpec[], context: CursorContext, before: string): readonly Completion[] {
  const [, key, typed = ""] = /^\s*([\w-]+)\s*:\s*(.*)$/.exec(before) ?? [];
  const from = before.length - typed.length;
  const valueOf = (name: string): string => {
    const opening = enclosingFence(context)?.start ?? context.line;
    for (let at = context.line - 1; at > opening; at--) {
      const value = new RegExp(`^\\s*${name}\\s*:\\s*(\\S+)`).exec(context.lines[at] ?? "")?.[1];
      if (value !== undefined) return value;
    }
    return "";
  };
  switch (key) {
    case "lab":
      return labIds(from, context.registry);
    case "scenario":
      return scenarioIds(context.registry.lab(valueOf("lab")), from);
    case "at":
      return momentIds(context.registry.lab(valueOf("lab")), valueOf("scenario"), from);
    case undefined: {
      const presentKeys = new Set(format.map(({ name }) => name).filter((name) => valueOf(name) !== ""));
      const word = before.trimStart();
      return format
        .filter(({ name, isGenerated }) => !isGenerated && !presentKeys.has(name))
        .map(({ name, need = "optional", documentation }) => ({
          label: name,
          kind: "field",
          detail: need,
          documentation,
          text: `${name}: `,
          from: before.length - word.length,
          retrigger: true,
        }));
    }
    default:
      return (format.find(({ name }) => name === key)?.options ?? []).map((option) => ({
        label: option,
        kind: "value",
        text: option,
        from,
      }));
  }
}

/** What each scheme of a link can name. */
const linkSchemes = {
  "lab:": "A simulation, scenario or key step",
  "rule:": "A rule with a switch",
  "turn:": "A challenge, as a scene’s cue",
  "figure:": "A drawing, as a scene’s cue",
  "point:": "A discussion point of the season",
  "session:": "Another session",
  "reading:": "A reading of the season",
};

function inLink(typed: string, from: number, { registry, season }: CursorContext): readonly Completion[] {
  const [, scheme, rest = ""] = /^(lab|rule|turn|figure|point|session|reading):(.*)$/.exec(typed) ?? [];
  switch (scheme) {
    case "lab":
      return labLink(rest, from + 4, registry);
    case "rule":
      return idLink(rest, from + 5, registry, (lab) => knownRules(lab, registry));
    case "turn":
      return idLink(rest, from + 5, registry, (lab) => registry.lab(lab)?.challengeIds);
    case "figure":
      return figureNames.map((name) => idCompletion(name, from + 7));
    case "point":
    case "session":
    case "reading":
      return linkTargetIds(scheme, season).map((id) =>
        idCompletion(id, from + scheme.length + 1, linkTargetTitle(scheme, id, season)),
      );
    default:
      return Object.entries(linkSchemes).map(([prefix, documentation]) => ({
        ...idCompletion(prefix, from),
        documentation,
        retrigger: true,
      }));
  }
}

function labLink(typed: string, from: number, registry: LabRegistry): readonly Completion[] {
  const [, lab = "", scenario, moment] = /^([^/#]*)(?:\/([^#]*))?(?:#(.*))?$/.exec(typed) ?? [];
  if (moment !== undefined) return momentIds(registry.lab(lab), scenario ?? "", from + typed.length - moment.length);
  if (scenario !== undefined) return scenarioIds(registry.lab(lab), from + typed.length - scenario.length);
  return labIds(from, registry);
}

/** Completes a simulation, and then one of the ids that `idsIn` finds in it. */
function idLink(
  typed: string,
  from: number,
  registry: LabRegistry,
  idsIn: (lab: string) => readonly string[] | undefined,
): readonly Completion[] {
  const slash = typed.indexOf("/");
  if (slash < 0) return labIds(from, registry);
  return (idsIn(typed.slice(0, slash)) ?? []).map((id) => idCompletion(id, from + slash + 1));
}

function labIds(from: number, registry: LabRegistry): readonly Completion[] {
  return registry.ids.map((id) => idCompletion(id, from, registry.lab(id)?.title));
}

function scenarioIds(lab: KnownLab | undefined, from: number): readonly Completion[] {
  return (lab?.scenarios ?? []).map(({ id, title }) => idCompletion(id, from, title));
}

function momentIds(lab: KnownLab | undefined, scenario: string, from: number): readonly Completion[] {
  const moments = lab?.scenarios.find(({ id }) => id === scenario)?.moments ?? [];
  return moments.map(({ id, title }) => idCompletion(id, from, title));
}

function idCompletion(id: string, from: number, title?: string): Completion {
  return { label: id, kind: "link", text: id, from, ...(title !== undefined && { detail: ellipsise(title, 80) }) };
}

/** Offers a question for each group, and a figure whose simulation is completed next. */
function blockCompletions(before: string, { lines, session }: CursorContext): readonly Completion[] {
  const typed = (word: string): string => `${/^:{3,}\s*/.exec(before)?.[0] ?? ""}${word}`;
  const questions = questionGroups(session).map(({ id, title }, _at, { length }): Completion => {
    const name = nextPointId(session, id);
    return {
      label: length === 1 ? "Question for the group" : `Question: ${title}`,
      kind: "point",
      detail: name,
      documentation: "A question for the group. Material for the discussion can follow below it.",
      text: `::: point ${name}\n`,
      from: 0,
      filterText: typed(before.startsWith(":") ? "point question" : "question"),
      additionalEdits: groupDeclarationEdits(lines, session),
    };
  });
  const simulation: Completion = {
    label: "Simulation…",
    kind: "simulation",
    documentation: "A picture of a simulation, which can be run in the text.",
    text: "",
    from: 0,
    filterText: typed("simulation"),
  };
  return [...questions, simulation];
}

/** Returns the link at the cursor, for hovers. */
export function linkAtCursor({
  session,
  line,
  column,
  registry,
  season,
}: CursorContext): { readonly from: number; readonly to: number; readonly description: string } | undefined {
  const isOnCursorLine = (place: { readonly line: number; readonly from?: number; readonly to?: number }): boolean =>
    place.line === line &&
    place.from !== undefined &&
    place.to !== undefined &&
    place.from <= column &&
    column <= place.to;
  const lab = session?.labLinks.find(isOnCursorLine);
  const other = session?.seasonLinks.find(isOnCursorLine);
  const { from, to } = lab ?? other ?? {};
  if (from === undefined || to === undefined) return undefined;
  if (other)
    return {
      from,
      to,
      description: linkTargetTitle(other.kind, other.id, season) ?? `There is no ${other.kind} “${other.id}”.`,
    };
  const reference = lab?.reference;
  if (reference === undefined) return undefined;
  const found = registry.lab(reference.lab);
  const scenario = found?.scenarios.find(({ id }) => id === reference.scenario);
  const moment = scenario?.moments.find(({ id }) => id === reference.moment);
  const parts = [found?.title ?? labHref(reference), scenario?.title, moment?.title].filter(
    (part) => part !== undefined,
  );
  return { from, to, description: parts.join(": ") };
}
