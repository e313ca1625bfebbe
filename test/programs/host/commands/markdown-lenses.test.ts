// The links that the editor shows above the lines of a Markdown file.
import { expect, it, vi } from "vitest";
import type * as vscode from "vscode";
import { markdownLenses } from "#programs/host/activation/markdown-lenses";

vi.mock("vscode", async () => ({
  ...(await import("#test/support/stand-in/vscode")),
  CodeLens: class {
    constructor(
      readonly range: unknown,
      readonly command: unknown,
    ) {}
  },
}));

it.each(["\n", "\r\n"])("Show on Page is above each note of a file whose lines end in %j", async (eol) => {
  const lines = [
    "## Annotations",
    "**Highlight** on p. 7 ^n-a",
    "- [ ] **Question** on p. 2: “Every entry",
    "      names…” ^n-b",
    "It takes 2 ^n-1",
    "## Note ^n-c",
  ];
  const document = { getText: () => lines.join(eol) } as vscode.TextDocument;
  const lensAt = (startLine: number, id: string) => ({
    range: { startLine },
    command: { title: "Show on Page", arguments: [`base/note?id=${id}`] },
  });
  expect(await markdownLenses("base").provideCodeLenses(document, {} as vscode.CancellationToken)).toMatchObject([
    lensAt(1, "n-a"),
    lensAt(2, "n-b"),
    lensAt(5, "n-c"),
  ]);
});

it("Show on Page is not above a line that only mentions another note's id", async () => {
  const document = { getText: () => "**Note** ^n-aaaaaaaaaa\n\nSee ^n-aaaaaaaaaa\n" } as vscode.TextDocument;
  expect(await markdownLenses("base").provideCodeLenses(document, {} as vscode.CancellationToken)).toHaveLength(1);
});
