// Images and files beside a session, and the authors of its discussion points.
import { expect, it } from "vitest";
import { renderMarkdown } from "#reading/render/markdown";
import { renderNote } from "#reading/render/note-markdown";
import { parseDestination } from "#reading/model/destination";
import { parseSession } from "#reading/session/parse-session";

const registry = { lab: () => undefined, ids: [] };
const context = { groups: [], registry, home: () => undefined };

it("names local images and files by their decoded path, and reports no problem", () => {
  const body = "![Whiteboard](<./s4/the board.jpg>) [Slides](s4/slides.pdf#page=2) [About](about.md)\n";
  const html = renderMarkdown(body, context);
  expect(html).toContain('<img data-file="s4/the board.jpg" alt="Whiteboard">');
  expect(html).toContain('<a data-file="s4/slides.pdf" href="#">Slides</a>');
  const source = `---\nid: s4\nnumber: 4\ntitle: Time\nwhen: soon\nreadings: []\n---\n\n${body}`;
  expect(parseSession(source, "4-time.md", registry).problems).toEqual([]);
});

it.each([
  "../notes/a.md",
  "s4/%2E%2E/%2E%2E/a.png",
  "/etc/a.conf",
  "C:\\a.png",
  ".git/a.txt",
  "www.a.org",
  "a@b.uk",
  "TBD",
])("does not take %s for a file of the season", (href) => expect(parseDestination(href).kind).toBe("nowhere"));

it("leaves the season's files out of notes", () => {
  expect(renderNote("![Board](s4/board.jpg) [Slides](s4/slides.pdf)", context)).not.toContain("data-file");
});

it("labels a point with its author", () => {
  expect(renderMarkdown('::: point s4.members.1 by="Mei <b>"\nWhy?\n:::\n', context)).toContain(
    'data-by="Mei &lt;b&gt;"',
  );
});
