// The other ways in which a vault marks or repeats private text. Words that start with "qq" are private.
import { describe, expect, it } from "vitest";
import { passesGate } from "#reading/publishing/gate";
import { isPrivateFile } from "#reading/publishing/private-files";
import { afterScriptMove } from "#test/programs/site/script-move";
import { publicSeason } from "#reading/publishing/privacy";
import { withoutUnpublishedMinutes } from "#reading/minutes/public-minutes";
import { edited, parseFolder } from "../planner/season-folder";

const lines = (text: string): string => text.replaceAll("¶", "\n\n").replaceAll("/n", "\n");
const file = (number: number, fields: string, body = ""): string =>
  lines(`---/nid: s${number}/nnumber: ${number}/nmeeting: 2027-02-0${number}/n${fields}/n---¶${body}\n`);
const wordsIn = (text: string): readonly string[] => text.match(/(?:qq|zz)\w*/g) ?? [];

/** The gate must notice the text, and a script must leave a stop or exactly the public words. */
function expectWithheld(body: string): void {
  const source = file(1, "title: A/ngroups: [{ id: q, title: Q }]", body);
  const { text, stops } = afterScriptMove(source);
  expect([passesGate(source), wordsIn(text).filter((word) => !stops || word.startsWith("zz"))]).toEqual([
    !body.includes("qq"),
    wordsIn(body).filter((word) => word.startsWith("zz")),
  ]);
}

describe.each(["Did the qqbird migration cause our outage?", "Why qq?", "Our qq"])(
  "the minutes of “%s”",
  (question) => {
    it.each([
      "### Q? (Jo)¶qq1¶qq2",
      "### Q2: Q?¶- qq1",
      "### Q12 Q?¶- qq1",
      "### Question 12) Q?¶- qq1",
      "**Q?**¶- qq1",
      "1. Q?/n    - qq1/n2. zz3",
      "### [qq1](point:s1.q.1)¶- qq2",
      "### qq1 (s1.q.1)¶- qq2",
      "**[qq1](point:s1.q.1)**¶- qq2",
      "<!-- point: s1.q.1 open -->/n### qq1¶qq2",
      "<!-- point: s1.q.1 left open -->/nqq1¶qq2",
      "<!-- see s1.q.1 -->/n### qq1¶qq2",
    ])("move as %s", (minutes) =>
      expectWithheld(
        `## Discussion¶::: point s1.q.1/n${question} #private/n:::¶## Minutes¶zz1.¶### Next¶${minutes.replace("Q?", question)}¶### zz2 (s1.q.10)`,
      ),
    );
  },
);

it.each([
  "zz1¶a¶#private/start¶qq1¶qq2¶qq3¶#private/end¶b¶zz2",
  "zz1¶#private start¶qq1¶#private end of qq2¶qq3¶#private end¶zz2",
  "## zz1¶qq1 #private start of qq2¶## zz2",
  "zz1¶a¶#private/start¶qq1¶#private/end¶- zz2¶zz3",
  "zz1¶#private start/nqq1:/n#private end¶- zz2",
  "zz1.¶<!-- private -->¶qq1:¶<!-- /private -->¶- zz2",
  "## zz1¶qq4.¶<!-- #private -->/n### qq1¶qq2¶qq3¶### zz2",
  "## zz1¶qq4.¶%% #private %%¶### qq1¶qq2¶qq3¶### zz2",
  "## zz1¶qq4.¶#private/n### qq1¶qq2¶qq3¶### zz2",
  "## zz1¶qq4./n<!-- #private -->/n### qq1¶qq2¶qq3¶### zz2",
  "::: point s1.q.1/nqq1? #private/n:::¶> [!answer]/n> qq2¶## zz1",
  "::: point s1.q.1/nqq1? #private/n:::¶- qq2¶### a¶::: point s1.q.2/nzz1?/n:::¶- zz2",
  "zz1¶<!-- private -->/nqq1/n<!-- /private -->¶zz2",
  "zz1.¶%% begin private %%¶qq1¶## qq2¶qq3¶%% end private %%¶zz2",
  "zz1¶qq1 <!-- private -->qq2<!-- /private -->¶zz2",
  "## zz1¶qq1 <!-- private -->¶qq2¶## zz2",
  "zz1.¶<!-- private:start -->¶qq1¶qq2",
  "zz1 `<!-- private -->`¶```/n<!-- private -->/n```¶zz2",
  "zz1¶- qq1 [[Private]]¶zz2 [[Private keys]]",
  "zz1¶```mermaid/n%%{init: zz2}%%/ngraph TD/n  %% qq1/n  zz3 --> zz4 %% qq2/n```¶```c/nzz5 %% zz6/n```",
])("notices and moves %s", expectWithheld);

describe("a whole file", () => {
  it.each([
    "# A¶[[Home]] | [[Club]]¶#club #private¶b",
    "Up: [[Home]]¶# A¶Created: today¶---¶#private¶b",
    "# A¶← [Back](a.md)/n#club #private¶b",
    "# A¶b¶c¶#club #private",
    "# A¶b¶c¶Tags: [[private]]",
    "# A¶> [!info] Metadata/n> Status: #private¶b",
    "# A¶visibility:: private¶b",
    ...[
      "status: private",
      "status:/n  - draft/n  - Private",
      "visibility: [private]",
      "draft: true",
      "published: false",
    ].map((field) => `---/n${field}/n---/nb`),
  ])("is held back as %s, even after a script's move", (source) =>
    expect(afterScriptMove(lines(source)).stops).toBe(true),
  );

  it.each([
    "# A¶b¶c¶#private",
    "# A¶Some words.¶#club #private¶b",
    "# A¶[[Home]]¶#private/start¶b¶#private/end¶c",
    "---/nstatus: private beta/ndraft: false/n---/nb",
  ])("is not private as %s", (source) => expect(isPrivateFile(lines(source))).toBe(false));

  it("is a season that cannot be published, if it is a draft", () =>
    expect(isPrivateFile(lines("---/nid: a/ndraft: true/n---/nqq"))).toBe(true));
});

describe("the planner", () => {
  const folder = {
    "1.md": file(
      1,
      "title: zz1 %%qq1%%/npresenter: qq2 #private/nwhere: qq3 #private",
      "```page/nNotes: zz2/nNotes: qq4 #private/n```",
    ),
    "2.md": file(2, "title: qq5/ntags: [private]"),
    "3.md": file(
      3,
      "title: zz3/nreadings:/n  - id: r/n    role: primary/n    kind: paper/n    link: https://qq6.example/n    title: b #private",
    ),
  };

  it("removes a tag with its field", () =>
    expect(edited(folder, [{ kind: "describe", key: "1.md", field: "presenter", text: "" }])["1.md"]).toBe(
      folder["1.md"].replace(/presenter.*\n/, ""),
    ));
});

it.each([
  ["internal", ["zz1"]],
  ["public", []],
])("the group's page has the minutes that an %s site has", (audience, expected) => {
  const { season } = parseFolder({
    "season.md": `---\nid: a\ntitle: A\naudience: ${audience}\n---\n`,
    "1.md": file(1, "title: A"),
    "members-only/minutes/1.md": lines("## Minutes¶- zz1"),
    "3.md": file(3, "title: B"),
    "members-only/minutes/3.md": lines("## Minutes¶- qq1"),
  });
  const { sessions } = withoutUnpublishedMinutes(publicSeason(season), [], Date.parse("2027-02-02T00:00Z"));
  expect(sessions.flatMap(({ body }) => wordsIn(body))).toEqual(expected);
});
