// Gives each reading of a session the text of the remarks file that it names. The text is parsed only on demand.
import { readLinks } from "../markdown/inline-model";
import { maxSourceLength } from "../markdown/yaml/front-matter";
import type { Reading, Session } from "../model/session";
import type { SessionFile } from "../session/session-file";

export const remarksFileOf = ({ remarks }: Reading, files: readonly SessionFile[]): SessionFile | undefined =>
  remarks && files.find(({ fileName }) => fileName.normalize() === remarks.path.normalize());

export function withRemarks(session: Session, files: readonly SessionFile[]): Session {
  if (!session.readings.some(({ remarks }) => remarks)) return session;
  const readings = session.readings.map((reading) => {
    const source = remarksFileOf(reading, files)?.source;
    return reading.remarks && source !== undefined
      ? { ...reading, remarks: { ...reading.remarks, source, labs: labsIn(source.slice(0, maxSourceLength)) } }
      : reading;
  });
  return { ...session, readings };
}

/** Reads only the paragraphs that may name a simulation, because this runs whenever a season is loaded. */
function labsIn(source: string): readonly string[] {
  const paragraphs = source.split(/\n\s*\n/).filter((text) => /(?:lab|rule):/.test(text));
  const ids = paragraphs.flatMap((text) =>
    readLinks(text).flatMap(({ href }) => /^(?:lab|rule):([^/#]+)/.exec(href)?.[1] ?? []),
  );
  return [...new Set(ids)].filter((id) => id !== "none");
}
