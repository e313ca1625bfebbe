// Parses the fields of a session's front matter that name a simulation or a heading.
import { memoize } from "#base/maps";
import { lettersAndDigits } from "#base/text";
import { closestMatch } from "../closest-match";
import type { FieldName, Format } from "../markdown/yaml/field-spec";
import type { YamlFields } from "../markdown/yaml/fields";
import { labHref, parseLabReference, resolveLabReference, suggestReference } from "../model/destination";
import { replacementFixes } from "../model/problem";
import type { LabReference, LabRegistry, Section } from "../model/session";

/** Reads a field such as `paxos/figure-1#chosen`. Reports it and returns undefined if it cannot be opened. */
export function parseLabReferenceField<F extends Format>(
  fields: YamlFields<F>,
  name: FieldName<F, "text">,
  registry: LabRegistry,
): LabReference | undefined {
  const referenceText = fields.text(name, fields.has(name) ? "required" : "optional");
  if (referenceText === undefined) return undefined;
  const reference = parseLabReference(referenceText);
  const answer = resolveLabReference(reference, registry);
  if (answer.kind === "runs") return reference;
  const suggestion = suggestReference(reference, registry);
  fields.error(
    name,
    answer.message,
    replacementFixes(fields.placeOf(name), suggestion && labHref(suggestion).replace("lab:", "")),
  );
  return undefined;
}

/** Reads a field that names a heading or folded part of the guide by its first words. */
export function parseSectionField<F extends Format>(
  fields: YamlFields<F>,
  name: FieldName<F, "text">,
  sections: readonly Section[],
): Section | undefined {
  const title = fields.text(name);
  if (title === undefined) return undefined;
  const current = sections.filter(({ replacedBy }) => replacedBy === undefined);
  const key = lettersAndDigits(title);
  const found =
    current.find((section) => titleKeyOf(section) === key) ??
    current.find((section) => titleKeyOf(section).startsWith(key));
  if (found) return found;
  const suggestion = closestMatch(
    title,
    current.map((section) => section.title),
  );
  fields.error(
    name,
    `No heading starts with "${title}".`,
    replacementFixes(fields.placeOf(name), suggestion && JSON.stringify(suggestion)),
  );
  return undefined;
}

const titleKeyOf = memoize(({ title }: Section) => lettersAndDigits(title));
