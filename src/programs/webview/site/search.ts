// The search page. It downloads the site's text and searches it with the editor's own index.
import { uniqueBy } from "#base/maps";
import { plural } from "#base/text";
import { linkToRun } from "#reading/page/failure-link";
import { isPassage, withoutSectionNumber } from "#reading/search/documents";
import { type SearchHit, SearchIndex } from "#reading/search/search-index";
import type { SearchCorpus } from "#programs/wire/site";
import { matchFragmentPrefix, scenarioStepPath, searchCorpusPath, withAnchor } from "#programs/wire/site-links";
import { htmlElement } from "../platform/html-element";

const input = document.querySelector("input") ?? htmlElement("input");
const status = document.getElementById("result-count") ?? htmlElement("p");

status.textContent = "Loading…";
start().catch(() => (status.textContent = "The search index could not be loaded. Reload the page to try again."));

async function start(): Promise<void> {
  input.value ||= new URLSearchParams(location.search).get("q") ?? "";
  input.form?.addEventListener("submit", (event) => event.preventDefault());
  const corpus = (await (await fetch(searchCorpusPath)).json()) as SearchCorpus;
  const index = new SearchIndex(corpus.labs);
  for (const { path, session, page } of corpus.sessions) index.update(path, session, page, []);
  const from = corpus.sessions.find(({ path }) => pageOf(path) === pageOf(document.referrer));
  const pathOf = (guide: string) => corpus.sessions.find(({ name }) => name === guide)?.path;
  const open = from ? index.withLenders({ group: from.path }, pathOf) : [];
  const update = (): void => {
    const query = input.value.trim();
    // Two sessions on one paper share its texts, and a guide may repeat a sentence.
    const hits = uniqueBy(index.search(query, { open }), (hit) => textsOf(corpus, hit).join("\n"));
    const rows = hits.map((hit) => row(corpus, hit));
    document.getElementById("results")?.replaceChildren(...rows);
    status.textContent = query === "" ? "" : summary(hits);
    // Back then returns to the same results.
    const url = new URL(location.href);
    url.search = query === "" ? "" : String(new URLSearchParams({ q: query }));
    history.replaceState(null, "", url);
  };
  input.addEventListener("input", update);
  update();
}

/** Static hosts commonly serve pages without their extension too. */
const pageOf = (url: string): string => new URL(url, location.href).href.replace(/(?:\.html)?(?:[?#].*)?$/, "");

function summary(hits: readonly SearchHit[]): string {
  if (hits.length === 0) return "No results";
  return hits.some(({ isComplete }) => isComplete)
    ? `${hits.length} ${plural(hits.length, "result")}`
    : "Nearest matches";
}

function textsOf(
  { sessions }: SearchCorpus,
  hit: SearchHit,
): readonly [heading: string, detail: string, source: string] {
  const owner = sessions.find(({ path }) => path === hit.group);
  const [heading, detail] = isPassage(hit.place)
    ? [withoutSectionNumber(hit.title), hit.excerpt]
    : [hit.excerpt, hit.title];
  const source = ["lab" in hit.place ? "Simulation" : owner?.season, hit.simulation ?? hit.source]
    .filter(Boolean)
    .join(" · ");
  return [heading, detail, source];
}

function row(corpus: SearchCorpus, hit: SearchHit): HTMLElement {
  const [heading, detail, source] = textsOf(corpus, hit);
  return htmlElement(
    "li",
    {},
    htmlElement("a", { href: urlOf(hit, corpus.sessions) }, heading),
    htmlElement("p", {}, detail),
    htmlElement("p", { className: "site-meta" }, source),
  );
}

function urlOf({ group, place, words }: SearchHit, sessions: SearchCorpus["sessions"]): string {
  switch (place.kind) {
    case "lab": {
      const home = sessions.find(({ entries }) => Object.hasOwn(entries, place.lab));
      return home ? withAnchor(home.path, home.entries[place.lab]) : scenarioStepPath(linkToRun(place));
    }
    case "scenario":
    case "rule":
      return scenarioStepPath(linkToRun(place));
    case "reading":
      return withAnchor(group, `reading-${place.id}`);
    case "step":
      return withAnchor(group, place.anchor);
    case "text":
    case "point": {
      const match = new URLSearchParams([["block", String(place.block)], ...words.map((word) => ["word", word])]);
      return `${group}#${matchFragmentPrefix}${match}`;
    }
    case "session":
    case "note":
      return group;
  }
}
