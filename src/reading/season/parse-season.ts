// Parses season.md.
import { isTimeZone, parseDay, parseInstant } from "../dates/instant";
import { YamlFields } from "../markdown/yaml/fields";
import { normalisedSource, parseYaml, splitFrontMatter } from "../markdown/yaml/front-matter";
import { type Problem, Problems } from "../model/problem";
import type { NamedTimeZone, Season } from "../model/session";
import { parseMarkdown } from "../render/markdown";
import type { MarkdownContext } from "../render/markdown-context";
import { parseMinutes } from "../session/parse-session";
import { parseBook } from "../session/season-book";
import { parseSiteSettings } from "../session/site-settings";

const withoutSessions: MarkdownContext = {
  groups: [],
  registry: { lab: () => undefined, ids: [] },
  home: () => undefined,
};

export type OwnSeason = Omit<Season, "sessions"> & { readonly problems: readonly Problem[] };

export function parseSeason(source: string | undefined, folderName: string): OwnSeason {
  const problems = new Problems();
  const { yaml, yamlLine, body } =
    source === undefined
      ? { yaml: undefined, yamlLine: 0, body: "" }
      : splitFrontMatter(normalisedSource(source, problems), problems);
  const parsedYaml = parseYaml(yaml ?? "", yamlLine, problems);
  const readable = yaml !== undefined && parsedYaml.isComplete;
  const fields = new YamlFields(parsedYaml.root, "This season", parsedYaml, readable ? problems : new Problems());
  const need = yaml === undefined ? "optional" : "required";
  const published = fields.text("published") ?? "";
  if (published !== "" && parseInstant(published) === undefined) {
    fields.error(
      "published",
      `"${published}" is not an instant. Write it with its zone, as in "2021-06-16T21:52:01-04:00".`,
    );
  }
  const minutes = parseMinutes(fields);
  const where = fields.text("where");
  const call = fields.text("call");
  const question = fields.text("question");
  return {
    id: fields.text("id") ?? folderName,
    title: fields.text("title", need) ?? folderName,
    group: fields.text("group") ?? "",
    short: fields.text("short") ?? "",
    description: fields.text("description") ?? "",
    ...(question === undefined ? {} : { question }),
    from: fields.text("from") ?? "",
    to: fields.text("to") ?? "",
    published,
    ...(minutes === undefined ? {} : { minutes }),
    ...(where === undefined ? {} : { where }),
    ...(call === undefined ? {} : { call }),
    uid: fields.text("uid") ?? "",
    zones: fields.maps("zones", "Zone").flatMap((zone) => parseZoneField(zone)),
    ...parseDaysOff(fields),
    ...parseBook(fields),
    ...parseSiteSettings(fields),
    body,
    glossary: body.includes("<!-- key -->") ? parseMarkdown(body, withoutSessions).key : [],
    problems: problems.all(),
  };
}

function parseDaysOff(fields: YamlFields): Pick<Season, "daysOff"> {
  const listed = fields.texts("daysOff");
  const days = listed.filter((day) => parseDay(day) !== undefined);
  if (days.length < listed.length) fields.warn("daysOff", 'Each entry of "daysOff" must be a day, such as 2027-01-19.');
  return days.length === 0 ? {} : { daysOff: [...new Set(days)].toSorted() };
}

function parseZoneField(fields: YamlFields): readonly NamedTimeZone[] {
  const zone = fields.text("zone", "required");
  if (zone === undefined) return [];
  if (isTimeZone(zone)) return [{ zone, name: fields.text("name") ?? zone }];
  fields.error("zone", `"${zone}" is not a time zone. Use a name such as "Asia/Hong_Kong".`);
  return [];
}
