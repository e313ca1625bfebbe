// A site generator's markup in a Markdown article never hides words or pictures without a trace.
import { expect, it } from "vitest";
import { expandShortcodes } from "#reading/articles/shortcodes";

it.each([
  ['A {{< glossary_tooltip text="Pod" >}} runs', "A Pod runs"],
  ['See {{< code_sample file="a.yaml" >}}.', "See […]."],
  ['{{< image src="a.png" >}}', expect.stringContaining('<img src="a.png"')],
  ["{{< note >}}Hurry.{{< /note >}}", "Hurry."],
  ["{% raw %}Hurry.{% endraw %}", "Hurry."],
])("expands %s", (markdown, expected) => {
  expect(expandShortcodes(markdown)).toEqual(expected);
});
