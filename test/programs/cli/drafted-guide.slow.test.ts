// `idsrg guide` holds a drafted guide's simulation to the same check as the editor's drafts.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { tandemPdf, tandemSource, tandemTitle } from "#test/support/drafted-simulation";
import { folderWith } from "../site/publishable";

const cli = join(import.meta.dirname, "../../../dist/cli.js");

const guide = `---
id: tandem
title: Tandem
drafted: assistant
readings: [{ id: paper, role: primary, kind: paper, title: "${tandemTitle}", authors: [], remarks: remarks/tandem.md }]
---
`;

const remarks = `> [Why wait?](lab:tandem/crash#resold)

> It confirms a sale to the client [only after the backup has acknowledged](rule:tandem/waitForBackup "Ann waits / Ann is sold it too")

The paper calls this “a read lease on the seat”.
`;

function idsrgGuide(source: string, options: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const cwd = folderWith({
    "paper.pdf": tandemPdf(),
    "sessions/tandem/guide.md": source,
    "sessions/tandem/tandem.lab.ts": tandemSource,
    "sessions/tandem/remarks/tandem.md": remarks,
    ...files,
  });
  return spawnSync(process.execPath, [cli, "guide", "sessions/tandem/guide.md", ...options], { cwd, encoding: "utf8" });
}

it("reports the faults of a drafted simulation, each in its file", () => {
  const { status, stdout } = idsrgGuide(guide, ["--pdf", "paper.pdf"]);
  expect([status, stdout.match(/.*: error: .{28}/g)]).toEqual([
    1,
    [
      "sessions/tandem/remarks/tandem.md:1:1: error: The quotation “a read lease ",
      "sessions/tandem/tandem.lab.ts:1:1: error: The rule “refuseOld” needs a",
    ],
  ]);
});

it("passes a simulation that exhausts the sandbox only under a fault that it rules out", () => {
  const guard = `if (client.told !== "waiting") return;`;
  const exhausting = `if (client.told === "sold out") Array(1e8).fill(client);\n${guard}`;
  const secondRemark = `Because of crashes.

> [What stops the old primary?](lab:tandem/slow#told)

> [the backup refuses every copy](rule:tandem/refuseOld "Ann gets an error / Ann is sold Bob's seat")

The backup does.`;
  const { status, stdout } = idsrgGuide(guide, ["--pdf", "paper.pdf"], {
    "sessions/tandem/tandem.lab.ts": tandemSource.replace(guard, exhausting),
    "sessions/tandem/remarks/tandem.md": remarks.replace(/The paper calls.*/, secondRemark),
  });
  expect([status, stdout.match(/.*: error: .*/g)]).toEqual([0, null]);
});

it("leaves a guide that a person has reviewed to the ordinary checks", () => {
  expect(idsrgGuide(guide.replace("drafted: assistant\n", ""), ["--pdf", "paper.pdf"]).status).toBe(0);
});

it("prints the remarks of a guide that has no article", () => {
  expect(idsrgGuide(guide, ["--article"]).stdout).toMatch(
    /## Remarks[^]*read lease[^]*┌ Why wait\?[^]*┌ Crossed out: only after/,
  );
});
