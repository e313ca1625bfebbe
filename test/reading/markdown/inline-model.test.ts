import { expect, it } from "vitest";
import { readInlines, readLinks, shownWords, writeLink } from "#reading/markdown/inline-model";
import { sliceOf } from "#reading/markdown/spans";
import { passesGate } from "#reading/publishing/gate";
import { publicPart } from "#reading/publishing/location";
import { privateAnchorTest } from "#programs/site/check/leftovers";
import { afterScriptMove } from "#test/programs/site/script-move";

it.each([
  ["a [![b](c(1).png)](d 'e') f", ["link [![b](c(1).png)](d 'e')", "picture ![b](c(1).png)"]],
  ["> - a `b\r\n>   c` [d](\r\n>   e)", ["code `b\r\n>   c`", "link [d](\r\n>   e)"]],
  ["[a] [b]\n\n- [A]: file:c\n  'd'", ["link [a]", "definition [A]: file:c\n  'd'"]],
  ["\\[a](b) `[[c]]` ![[d|e]]\n\n```\n[f](g)\n```", ["code `[[c]]`", "wiki ![[d|e]]"]],
  ["a[^1]: b\n\n[^1]: <app:c>, app://d#e.", ["footnote [^1]", "address <app:c>", "address app://d#e"]],
  ["(https://a.example/é_(b)).", ["address https://a.example/é_(b)"]],
  ["%% ` [a](b) %% `c`", ["comment %% ` [a](b) %%", "link [a](b)", "code `c`"]],
  ["![a](my b.png) <img src='c'>", ["picture ![a](my b.png)", "picture <img src='c'>"]],
  ["`a\n\nb`", []],
  ["x $$a<b$$ y", ["formula $$a<b$$"]],
])("finds the ranges in %j", (text, found) =>
  expect(readInlines(text).map((inline) => `${inline.kind} ${sliceOf(text, inline)}`)).toEqual(found),
);

it("resolves a destination as the renderer does, and writes one that it reads back", () => {
  expect(readLinks("[a][b]\n\n[b]: <c \\(&amp;> (d)\n[b]: e")).toMatchObject([{ href: "c (&", title: "d" }]);
  expect(readLinks(writeLink("a", "b c).md"))).toMatchObject([{ href: "b%20c%29.md" }]);
});

it("returns the words that a page shows", () =>
  expect(shownWords("R&amp;D[^1] on [x<sup>2</sup>](a(b)c) %%d%%`[e](f)`")).toBe("R&D on x2 [e](f)"));

it.each([
  "[![Chart](chart.png)](#qq-outage)",
  "[later](#qq outage)",
  "|a|b|\n|-|-|\n| [P(a|b)](#qq-outage) | c |",
  "https://a.example/c,[x](#qq-outage)",
  "[1]: #qq-outage and more",
  "[[#qq outage|a [b] c]] [[#qq [outage]]]",
  "[a [b](c.md)](#qq-outage)",
  "[[Diary#qq outage]](2024)",
  "text\n[1]: #qq-outage",
  "    [a](#qq-outage)",
  "$5 for [a](#qq-outage), or 6$",
  "```page\n[a](#qq-outage)\n```",
  "[qq &amp; outage](#qq-outage)",
])("a private heading's words are noticed in %j", (text) =>
  expect(text.split("\n").some(privateAnchorTest("## qq outage #private\n", text))).toBe(true),
);

it.each([
  "See https://a.example/doc.[^1] #private\n\nText.\n\n[^1]: qq",
  "x [1][2] #private\n\nText.\n\n[1]: https://qq.example",
  "|a|b|\n|-|-|\n|x|`ls | wc` <!-- qq --> or `c`|",
  "|a|b|\n|-|-|\n|`ls | wc` %%qq `c` qq%%|",
])("a script's move leaves a stop in %j", (text) => expect(afterScriptMove(`${text}\n\n## zz\n`).stops).toBe(true));

it.each([
  ["|a|b|\n|-|-|\n|x|`ls | wc` <!-- qq --> or `c`|", false],
  ["|a|b|\n|-|-|\n|`ls | wc` %%qq `c` qq%%|", false],
  ["A \\` tick %%qq%% and a ` tick", false],
  ["$`a %% b`$ and `<!-- c -->`", true],
])("the gate tells a comment from code in %j", (text, passes) => expect(passesGate(text)).toBe(passes));

it.each([
  "![](banner (1).png)",
  "![[b [1].png]]",
  "![$5](a$.png)",
  "![a](b.png){width=50%}<br>",
  '<p align="center"><a href="https://a.example/"><img src="a"></a></p>',
])("a script's move leaves the stop in a file that is tagged below the banner %j", (banner) =>
  expect(afterScriptMove(`${banner}\n\n#private\n\nA\n\n## B\n\nC`).stops).toBe(true),
);

it("keeps only the label of a link in a meeting's place", () =>
  expect(publicPart("[Room [4]](<https://a.example/7>)")).toBe("Room [4] (call link not published)"));
