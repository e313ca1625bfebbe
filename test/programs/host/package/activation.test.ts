// The modules loaded on activation. Each one delays the editor's start-up.
import { build } from "esbuild";
import { describe, expect, it } from "vitest";
import { projectRoot } from "../fixtures/shipped-files";

describe("activation", () => {
  it("loads only the modules that register contributions, and no package, validator or panel", async () => {
    const { metafile } = await build({
      absWorkingDir: projectRoot,
      entryPoints: ["src/programs/host/extension.ts"],
      bundle: true,
      write: false,
      metafile: true,
      format: "cjs",
      external: ["vscode"],
      logLevel: "silent",
      plugins: [
        {
          name: "lazy",
          setup: ({ onResolve }) => {
            onResolve({ filter: /^[.#]/ }, ({ kind, path }) =>
              kind === "dynamic-import" ? { path, external: true } : undefined,
            );
          },
        },
      ],
    });
    expect(Object.keys(metafile.inputs).toSorted()).toEqual([
      "src/base/errors.ts",
      "src/base/unicode.ts",
      "src/programs/host/activation/assistants.ts",
      "src/programs/host/activation/markdown-lenses.ts",
      "src/programs/host/activation/welcome.ts",
      "src/programs/host/extension.ts",
      "src/programs/host/library/session-path.ts",
      "src/programs/host/notes/versions/version-scheme.ts",
      "src/programs/host/panels/planner/open-group-folder.ts",
      "src/programs/host/platform/commands.ts",
      "src/programs/host/platform/editor-round-trip.ts",
      "src/programs/host/platform/lazy.ts",
      "src/programs/host/platform/mcp-command.ts",
      "src/programs/host/platform/notification-text.ts",
      "src/programs/host/platform/view-types.ts",
      "src/programs/host/trees/lazy-tree.ts",
      "src/programs/wire/failures.ts",
    ]);
  });
});
