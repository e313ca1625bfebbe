// A numerical simulation (a *study*) may be part of another, its host. The part keeps its own id and settings, and the
// host lists the part's results (*findings*) after its own.
import type { Study } from "./study";

export function withParts(study: Study, all: readonly Study[]): Study {
  const parts = all.filter(({ partOf }) => partOf === study.id);
  return parts.length === 0 ? study : { ...study, parts };
}

/** Returns a study's findings, followed by those of its parts. */
export const allFindings = (study: Study): Study["findings"] =>
  [study, ...(study.parts ?? [])].flatMap(({ findings }) => findings);

/** Splits the findings into the featured ones, in the study's chosen order, and the rest. Acts are in neither. */
export function groupFindings(study: Study): Readonly<Record<"featured" | "others", Study["findings"]>> {
  const all = allFindings(study).filter(({ picture }) => !picture?.card);
  const featured = study.featured?.flatMap((id) => all.filter((finding) => finding.id === id)) ?? all;
  return { featured, others: all.filter((finding) => !featured.includes(finding)) };
}

/** Returns the part that has a finding, or else the study itself. */
export const studyOfFinding = (study: Study, finding: string | undefined): Study =>
  study.parts?.find(({ findings }) => findings.some(({ id }) => id === finding)) ?? study;

/** Omits from a list of simulations the parts whose host is listed too. */
export const withoutParts = <T extends { readonly id: string; readonly partOf?: string }>(
  labs: readonly T[],
): readonly T[] => labs.filter(({ partOf }) => !labs.some(({ id }) => id === partOf));
