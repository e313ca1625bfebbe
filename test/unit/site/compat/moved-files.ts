// A session's file as it is after Move Private Text, without a disk.
import type { LabRegistry, Session } from "../../../../src/reading/model/session";
import { movedTextFileOf } from "../../../../src/reading/publishing/audience";
import { movedTextBetween } from "../../../../src/reading/season/moved-text";
import { readSeason } from "../../../../src/reading/season/read-season";
import type { SessionFile } from "../../../../src/reading/session/session-file";
import { oldPublicText } from "../../../../src/site/compat/old-filter";
import { seasonSecretsOf, withOldPublicVersion } from "../../../../src/site/compat/season-secrets";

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
