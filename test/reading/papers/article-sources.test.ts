// Where an article is fetched from, and which plain texts are not taken for it.
import { expect, it } from "vitest";
import { articleSourcesIn } from "#reading/articles/article-urls";
import { parseSession } from "#reading/session/parse-session";
import type { BorrowedGuide } from "#reading/model/session";
import { doubtOfText } from "#programs/webview/article/extract/doubt";
import { known } from "../session/known-labs";

const at = (name: string): string => `https://blog.example/${name}`;
const plan = `plan: [{ read: One, minutes: 5, text: Read., link: "${at("one")}" }, { read: Two, minutes: 5, text: Read., link: "${at("two")}" }]`;

it.each([
  [`pdf: "${at("pdf")}"`, {}, [["pdf"]]],
  [`link: "${at("post")}", mirror: "${at("mirror")}"`, { link: at("guide") }, [["post"], ["mirror"], ["guide"]]],
  [`link: "${at("index")}", pdf: "${at("pdf")}", ${plan}`, {}, [["one", "two"], ["pdf"]]],
])("an article with %s, whose guide has %j, is fetched from %j", (fields, listed, expected) => {
  const reading = `{ id: a, role: primary, kind: article, title: Ferries, authors: [], ${fields} }`;
  const text = `---\nid: s\nnumber: 1\ntitle: S\nwhen: soon\nreadings:\n  - ${reading}\n---\n`;
  const { session } = parseSession(text, "1-s.md", known);
  const guide = {
    reading: "a",
    listed,
    season: { id: "guides" },
    session,
    labs: [],
    isRelated: true,
  } as unknown as BorrowedGuide;
  const sources = articleSourcesIn({ ...session, borrowed: [guide] }, session.readings[0]!);
  expect(sources).toEqual(expected.map((names) => names.map(at)));
});

it("doubts a server's few words of plain text", () => {
  expect(doubtOfText("Please log in.")).toBe("login");
  expect(doubtOfText("Back soon.")).toBe("brief");
  expect(doubtOfText("Clerks log in daily. ".repeat(20))).toBeUndefined();
});
