// Architecture rules that can be checked mechanically: layer dependencies and forbidden globals.
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { boundaryFiles, isCompatibilityModule } from "./compatibility";
import { folderOrder, layerOf, layers, looseFiles, packages, pure } from "./layers";
import { isLocal, readSources, target } from "./source-files";

interface Ban {
  readonly layers: readonly string[];
  readonly name: RegExp;
  readonly why: string;
  /** The only file that is exempt. */
  readonly except?: string;
}

/** Globals that a layer must not use. A name that follows a dot is a member, not the global. */
const banned: readonly Ban[] = [
  {
    layers: pure,
    name: /(?<![.\w])(document\.(create|query|get|body|add|documentE)|window\.|localStorage|navigator\.)/,
    why: "pure layers know no DOM",
  },
  {
    layers: pure,
    name: /(?<![.\w])(setTimeout|setInterval|requestAnimationFrame|queueMicrotask)\(/,
    why: "pure layers know no timers",
  },
  { layers: pure, name: /(?<![.\w])Date\.now\(|new Date\(\)|performance\.now/, why: "pure layers read no clock" },
  {
    layers: [...pure, "programs/wire", "programs/host", "programs/webview", "programs/cli"],
    name: /Math\.random\(/,
    why: "chance has one door",
  },
  {
    layers: pure,
    name: /(?<![.\w])fetch\(/,
    why: "pure layers use no network",
  },
  { layers: pure, name: /(?<![.\w])(new Promise|Promise\.|async |await )/, why: "pure layers wait for nothing" },
  {
    layers: ["programs/host"],
    name: /(?<![.\w])(document|window)\.(?:createElement|querySelector|body|addEventListener)/,
    why: "the host has no page",
    // Generates the webview's bootstrap scripts as strings.
    except: "src/programs/host/platform/webview-html.ts",
  },
  {
    layers: ["programs/webview"],
    name: /new Worker\(/,
    why: "every worker needs an error handler",
    except: "src/programs/webview/platform/start-worker.ts",
  },
  {
    layers: ["programs/host"],
    name: /\b(?:global|workspace)State\s*\.(?:get|update)\b|\bcontext\.secrets\b|\bSecretStorage\b/,
    why: "only a `StateStore` checks that a key is listed in wire/stored-keys.ts",
  },
  {
    layers: ["programs/webview"],
    name: /\b(?:local|session)Storage\b(?!")/,
    why: "only platform/stored.ts checks that a key is listed in wire/stored-keys.ts",
    except: "src/programs/webview/platform/stored.ts",
  },
  {
    layers: ["programs/webview"],
    name: /\bindexedDB\b/,
    why: "a database must be listed in wire/stored-keys.ts",
    except: "src/programs/webview/site/paper-copies.ts",
  },
  { layers: Object.keys(layers), name: /(?<![.\w])(eval|new Function)\(/, why: "nothing is evaluated" },
];

/**
 * The files that match link or code syntax themselves, with the reason. None decides what leaves the computer. Nor does
 * the importer, which repairs other sites' markup.
 */
const ownPatterns: Readonly<Record<string, string>> = {
  "programs/host/platform/notification-text.ts": "a notification has the editor's link syntax, and is not Markdown",
  "programs/site/check/leftovers.ts": "notices a private word however the parser would read its link",
  "simulator/lab-kit/guide.ts": "a simulation's text is not Markdown",
  "reading/articles/shortcodes.ts": "a template is expanded before it is Markdown",
  "reading/dates/dated-text.ts": "serves the importer",
  "reading/publishing/doubtful-links.ts": "runs in pages, which have no parser",
  "reading/publishing/gate.ts": "notices marks however the parser would read their line",
  "reading/publishing/location.ts": "runs in pages, which have no parser",
  "reading/publishing/privacy.ts": "runs in pages, which have no parser",
  "reading/render/typed-minutes-plugin.ts": "a rule of the parser",
  "reading/meeting/question-files.ts": "turns plain text into Markdown",
  "reading/notes/citation-block.ts": "the notes format, which is read without loading the parser",
  "reading/notes/notes-heading.ts": "the notes format, which is read without loading the parser",
  "reading/markdown/notes-tags.ts": "runs in pages, which have no parser",
  "reading/markdown/plain-question.ts": "runs in pages, which have no parser",
  "reading/session/completions.ts": "completes a link that is half typed",
  "programs/webview/notes/typed-markdown.ts": "runs in pages, which have no parser",
};

const read = (folder: string) => readSources(folder).map((source) => ({ ...source, layer: layerOf(source.path) }));

const sources = read("src");
const tests = [...read("test"), ...read("scripts")];

describe("architecture rules", () => {
  it("cover every layer in src", () => {
    expect([...new Set(sources.map(({ layer }) => layer))].filter((layer) => !(layer in layers))).toEqual([]);
  });

  it("restrict each layer to its allowed layers and packages", () => {
    const data: Record<string, string> = { "programs/host": "package.nls.json", reading: "sessions/topics.json" };
    const crossings = sources.flatMap((source) =>
      source.imports.flatMap((to) => {
        if (!isLocal(to))
          return (packages[source.layer] ?? []).some((allowed) => allowed.test(to))
            ? []
            : [`${source.path} imports ${to}`];
        const [top] = target(source, to).split("/");
        const layer = layerOf(target(source, to));
        if (to.endsWith(".css") || data[source.layer] === target(source, to)) return [];
        return top === "src" && (layer === source.layer || layer === "base" || layers[source.layer]?.includes(layer))
          ? []
          : [`${source.path} imports ${to}`];
      }),
    );
    expect(crossings).toEqual([]);
  });

  it.each(Object.entries(folderOrder))("let a folder of %s import only the folders before it", (layer, order) => {
    const rank = (path: string): number => {
      const [name = "", ...below] = path.slice(`src/${layer}/`.length).split("/");
      // An import names a file without its ending.
      const file = name.replace(/(\.tsx?)?$/, ".ts");
      return order.indexOf(below.length > 0 ? name : order.includes(file) ? file : looseFiles);
    };
    const files = sources.filter((source) => source.layer === layer && !source.path.endsWith(".d.ts"));
    expect(files.map(({ path }) => path).filter((path) => rank(path) < 0)).toEqual([]);
    const crossings = files.flatMap((source) =>
      source.imports
        .map((to) => target(source, to))
        .filter((to) => layerOf(to) === layer && rank(to) > rank(source.path))
        .map((to) => `${source.path} imports ${to}`),
    );
    expect(crossings).toEqual([]);
  });

  it("keep the protocols out of the host, so that tuning a lesson cannot change what happens to users' files", () => {
    const crossings = sources
      .filter(({ layer }) => layer === "programs/host")
      .flatMap((source) =>
        source.imports
          .filter((to) => target(source, to).startsWith("src/simulations/protocols/"))
          .map((to) => `${source.path} imports ${to}`),
      );
    expect(crossings).toEqual([]);
  });

  it("let a protocol import only the kit and its own files, so that users can copy it", () => {
    const copied = sources.filter(({ text }) => /^export default protocol</m.test(text));
    const folders = new Set(copied.map(({ path }) => posix.dirname(path)));
    const crossings = sources
      .filter(({ path }) => folders.has(posix.dirname(path)))
      .flatMap((source) =>
        source.imports
          .filter((to) => !/^(\.\.\/lab-kit|\.\/[\w-]+)$/.test(to))
          .map((to) => `${source.path} imports ${to}`),
      );
    expect(folders.size).toBeGreaterThan(0);
    expect(crossings).toEqual([]);
  });

  it("let a chart import the engine only through the chart kit", () => {
    const charts = sources.filter(({ path }) => /^src\/simulations\/charts\/[^/]+\//.test(path));
    const crossings = charts.flatMap((source) =>
      source.imports
        .filter((to) => !isLocal(to) || !/^src\/simulations\/(charts\/|protocols\/[^/]+\/)/.test(target(source, to)))
        .map((to) => `${source.path} imports ${to}`),
    );
    expect(charts.length).toBeGreaterThan(0);
    expect(crossings).toEqual([]);
  });

  it("forbid imports between simulations, except that a chart may run a protocol's code", () => {
    const folderOf = (path: string): string | undefined => /^src\/simulations\/[^/]+\/[^/]+\//.exec(path)?.[0];
    const paths = new Set(sources.map(({ path }) => path));
    const isLab = (folder: string | undefined): boolean => paths.has(`${folder}lab.ts`);
    const crossings = sources
      .filter(({ path }) => folderOf(path) !== undefined)
      .flatMap((source) =>
        source.imports
          .map((to) => target(source, to))
          .filter((to) => folderOf(to) !== folderOf(source.path) && isLab(folderOf(to)))
          .filter(
            (to) => !(source.path.startsWith("src/simulations/charts/") && to.startsWith("src/simulations/protocols/")),
          )
          .map((to) => `${source.path} imports ${to}`),
      );
    expect(crossings).toEqual([]);
  });

  it("forbid the banned globals in each layer", () => {
    const found = sources.flatMap(({ path, layer, code }) =>
      banned
        .filter((ban) => ban.layers.includes(layer) && ban.except !== path && ban.name.test(code))
        .map(({ why, name }) => `${path}: ${why} (${name.exec(code)?.[0]})`),
    );
    expect(found).toEqual([]);
  });

  it("leave links, pictures and code spans to the Markdown parser", () => {
    const pattern = /\\\]\\\(|\]\\\(|"\]\("|`\+?\[\^`|\(`\+\)|\(\/`\+\/\)/;
    const found = sources.filter(({ layer, text }) => layer !== "reading/importer" && pattern.test(text));
    expect(found.map(({ path }) => path).toSorted()).toEqual(
      Object.keys(ownPatterns)
        .toSorted()
        .map((path) => `src/${path}`),
    );
  });

  it("let only `publishing` and the files named public-* declare a value public", () => {
    const casts = sources.filter(({ code }) => /\bas Public(?:<|Season)/.test(code)).map(({ path }) => path);
    expect(casts.length).toBeGreaterThan(0);
    expect(casts.filter((path) => !/^src\/reading\/(?:publishing\/|[\w-]+\/public-)/.test(path))).toEqual([]);
  });

  it("keep protocol message names out of the shared views", () => {
    const words = /NextBallot|LastVote|BeginBallot|Prepare\b|AppendEntries/;
    expect(
      sources.filter(({ layer, code }) => layer === "simulator/views" && words.test(code)).map(({ path }) => path),
    ).toEqual([]);
  });

  it("limit comment lines to 120 characters, which the formatter does not enforce", () => {
    const long = /^(?=.{121})\s*(\/\/|\/?\*)/;
    const all = [...sources, ...tests];
    expect(
      all.flatMap(({ path, text }) =>
        text.split("\n").flatMap((line, at) => (long.test(line) ? [`${path}:${at + 1}`] : [])),
      ),
    ).toEqual([]);
  });

  it("forbid the `any` type and to-do markers", () => {
    const all = [...sources, ...tests];
    expect(all.filter(({ code }) => /[:<,(|&]\s*any\b(?![\w:])|\bas any\b/.test(code)).map(({ path }) => path)).toEqual(
      [],
    );
    expect(
      all
        .filter(({ path, text }) => path !== "test/project/fence.test.ts" && /\b(TODO|FIXME|XXX)\b/.test(text))
        .map(({ path }) => path),
    ).toEqual([]);
  });

  it("ignore a failure only through `ignoring`, which logs the reason", () => {
    const silent = /(?:\.catch\(|\.then\(undefined, )\(\) => (?:undefined|null|false|\{\}|\[\]|"")\)/;
    expect(sources.filter(({ text }) => silent.test(text)).map(({ path }) => path)).toEqual([]);
  });

  it("forbid import cycles, counting type imports and lazy imports", () => {
    const paths = new Set(sources.map(({ path }) => path));
    const needs = new Map(
      sources.map((source) => [
        source.path,
        source.imports
          .flatMap((to) => ["", ".ts", ".tsx"].map((ending) => target(source, to) + ending))
          .filter((path) => paths.has(path)),
      ]),
    );
    const cycles: string[] = [];
    const done = new Set<string>();
    const walkFrom = (path: string, way: readonly string[]): void => {
      if (way.includes(path)) cycles.push([...way.slice(way.indexOf(path)), path].join(" > "));
      if (done.has(path) || way.includes(path)) return;
      for (const next of needs.get(path) ?? []) walkFrom(next, [...way, path]);
      done.add(path);
    };
    for (const path of paths) walkFrom(path, []);
    expect(cycles).toEqual([]);
  });

  it("keep the reader's notes on cited papers to a paper's pane and its contents", () => {
    const users = sources.filter(({ text }) => /\b(?:citedReadings|findCitedReadings)\b/.test(text));
    expect(users.map(({ path }) => path).toSorted()).toEqual([
      "src/programs/host/panels/paper/background-handlers.ts",
      "src/programs/host/panels/paper/own-readings.ts",
      "src/programs/webview/pdf/paper-ideas.ts",
      "src/programs/webview/pdf/paper-state.ts",
      "src/programs/webview/session/paper/cited/cited-list.tsx",
      "src/programs/webview/session/paper/cited/paper-glance.tsx",
      "src/programs/webview/session/paper/outline-lists.tsx",
      "src/programs/wire/background.ts",
    ]);
    const meeting = sources.filter(({ path }) => path.startsWith("src/programs/webview/meeting/"));
    const imported = meeting.flatMap((source) => source.imports.map((to) => target(source, to)));
    expect(imported.filter((path) => /^src\/programs\/webview\/session\/(?:paper|ideas)\//.test(path))).toEqual([]);
  });

  it("forbid files named utils, helpers, types, common or misc", () => {
    expect(
      [...sources, ...tests]
        .filter(({ path }) => /\/(utils?|helpers?|types|common|misc)\.tsx?$/.test(path))
        .map(({ path }) => path),
    ).toEqual([]);
  });

  it("let only the listed files import `migrations` or a `compat` folder", () => {
    const callers = sources.filter(
      (source) =>
        !isCompatibilityModule(source.path) && source.imports.some((to) => isCompatibilityModule(target(source, to))),
    );
    expect(callers.map(({ path }) => path).toSorted()).toEqual(boundaryFiles.map((path) => `src/${path}`).toSorted());
  });

  it("forbid machine-specific absolute paths", () => {
    expect(
      [...sources, ...tests]
        .filter(({ text }) => /["'`\s](\/(work|home|root|Users)\/\w)/.test(text))
        .map(({ path }) => path),
    ).toEqual([]);
  });
});
