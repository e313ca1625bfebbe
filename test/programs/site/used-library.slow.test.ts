// Which built-in guides a group's website has, and that its links hold without the others.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { prepareSite } from "#programs/site/publishing";
import type { Background } from "#programs/wire/background";
import { projectRoot } from "#test/editor/paths";
import { siteProject } from "#test/support/site-project";

const reading = (title: string): string => `[{ id: r, role: primary, kind: paper, title: "${title}", authors: [] }]`;
const raft = "In Search of an Understandable Consensus Algorithm";
const paxos = "The Part-Time Parliament";

function club() {
  const { root, out, write } = siteProject();
  onTestFinished(() => rmSync(root, { recursive: true }));
  const read = (path: string): string => readFileSync(join(out, path), "utf8");
  /** Returns the site's files. */
  const publish = async (paper: string, body = ""): Promise<readonly string[]> => {
    write("club/season.md", "---\nid: club\ntitle: Club\n---\n");
    write("club/1.md", `---\nid: s1\nnumber: 1\ntitle: One\nwhen: Soon\nreadings: ${reading(paper)}\n---\n${body}`);
    await (await prepareSite({ folders: [join(root, "club")], out, installation: projectRoot })).write();
    return (JSON.parse(read(".idsrg-site.json")) as { files: string[] }).files;
  };
  return { out, read, publish };
}

const guidesIn = (files: readonly string[]): readonly string[] =>
  files.flatMap((path) => /^guides\/(.*)\.html$/.exec(path)?.[1] ?? []);

it("has the guides that the season reads or links to, and no link to another", async () => {
  const { out, read, publish } = club();
  const files = await publish(paxos, "Compare [GFS](session:systems/gfs).\n");
  expect(guidesIn(files)).toEqual(["summer-2021/s2", "systems/gfs"]);
  expect(read("simulations.html")).toContain("simulations/paxos.html");
  expect(read("simulations.html")).not.toContain("simulations/parrots.html");
  expect(files.filter((path) => /parrots\./.test(path)).map((path) => posix.extname(path))).toEqual([".js", ".html"]);

  const broken = files
    .filter((path) => path.endsWith(".html"))
    .flatMap((page) =>
      // Some links are inside JSON, where their quotes are escaped.
      [...read(page).matchAll(/ (?:href|src|srcset)=(?:\\?"|\\&quot;)(?![a-z]+:)([^"#?&\\]+)/g)]
        .map(([, target = ""]) => posix.join(posix.dirname(page), decodeURIComponent(target)))
        .filter((target) => !existsSync(join(out, target)))
        .map((target) => `${page} → ${target}`),
    );
  expect(broken).toEqual([]);
  // The page's script follows these instead of the URL. A link to a paper names its session too, but opens no page.
  const named = files.flatMap((path) =>
    path.endsWith(".html")
      ? (read(path).match(/(?<=(?<!data-paper=\S+) data-session=(?:\\?"|\\&quot;))[\w-]+\/[\w-]+/g) ?? [])
      : [],
  );
  const { more, guided } = JSON.parse(read("background.json")) as Background;
  const offered = [...named, ...[...Object.values(more), ...guided].map(({ session }) => session)];
  expect([...new Set(offered)].toSorted()).toEqual(guidesIn(files));
});

it("keeps a guide that it has published, when the session's paper is replaced", async () => {
  const { publish } = club();
  expect(guidesIn(await publish(raft))).toEqual(["classics/raft"]);
  expect(guidesIn(await publish(paxos))).toEqual(["classics/raft", "summer-2021/s2"]);
});
