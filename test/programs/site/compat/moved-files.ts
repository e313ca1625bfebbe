// A session's file as it is after Move Private Text, without a disk.
import type { LabRegistry, Session } from "#reading/model/session";
import { movedTextFileOf } from "#reading/publishing/audience";
import { movedTextBetween } from "#reading/season/moved-text";
import { readSeason } from "#reading/season/read-season";
import type { SessionFile } from "#reading/session/session-file";
import { oldPublicText } from "#programs/site/compat/old-filter";
import { seasonSecretsOf, withOldPublicVersion } from "#programs/site/compat/season-secrets";

const registry = { lab: () => undefined, ids: [] };

export function movedFiles(file: SessionFile): readonly SessionFile[] {
  const secrets = seasonSecretsOf([withOldPublicVersion(file, registry)], [file], [], registry);
  const source = oldPublicText(file, { ...secrets, hasCall: () => false, names: [], isOmitted: () => false });
  if (source === "") return [file];
  return [
    { ...file, source },
    { fileName: movedTextFileOf(file.fileName), source: movedTextBetween(file.source, source) },
  ];
}

/** Reads one session after the move. */
export const movedSession = (source: string, labs: LabRegistry = registry): Session =>
  readSeason(undefined, "club", movedFiles({ fileName: "1.md", source }), labs).season.sessions[0]!;
