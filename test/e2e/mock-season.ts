// Summer 2021 with every address moved to a mock host, which serves a generated stand-in for each assigned reading.
// READINGS may name a folder of real files, laid out by host and path, to serve instead where it has them.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { withoutFragment } from "#base/text";
import { pdfUrls } from "#reading/papers/identity/pdf-url";
import { isArticle } from "#reading/model/reading-kind";
import type { PlanStep, Reading } from "#reading/model/session";
import { projectRoot } from "#test/editor/paths";
import { makePdf } from "#test/support/papers/make-pdf";
import { type Block, preprint, setPaper } from "#test/support/papers/set-paper";
import { blogPage, paragraphsOf, proseOf, startMockHost } from "#test/support/papers/web-pages";
import { shippedSeason } from "#test/programs/host/fixtures/shipped-catalogue";

const season = "summer-2021";
/** Added to the sessions' numbers, to tell them from the built-in ones. */
const offset = 10;

export const assignedReadings = shippedSeason(season).season.sessions.flatMap(({ number, readings }) =>
  readings.flatMap((reading) =>
    reading.role === "related" ? [] : { number: number + offset, builtInNumber: number, reading, title: reading.title },
  ),
);

const headingOf = ({ number, title }: PlanStep): string => [number, title].filter(Boolean).join(" ");

function standInPdf({ title, plan = [] }: Reading): Uint8Array {
  const text = proseOf(2).map((each): Block => ({ kind: "text", text: each }));
  const sections = plan.flatMap((step): Block[] => [{ kind: "heading", text: headingOf(step) }, ...text]);
  return makePdf(setPaper([{ kind: "title", text: title.replaceAll("’", "'") }, ...sections], preprint), preprint);
}

/** Returns a page for each address in the plan. The first step on a page gives it its title. */
function standInPages({ plan = [] }: Reading): readonly (readonly [url: string, html: string])[] {
  const urls = [...new Set(plan.map(({ link }) => withoutFragment(link!)))];
  return urls.map((url) => {
    const [first, ...others] = plan.filter(({ link }) => withoutFragment(link!) === url);
    const sections = others.map((step) => `<h2>${step.title}</h2>${paragraphsOf(2)}`);
    return [url, blogPage(first!.title!, paragraphsOf(2) + sections.join(""))];
  });
}

export async function mockSeason() {
  const served = assignedReadings.flatMap(({ reading }): readonly (readonly [string, string | Uint8Array])[] =>
    isArticle(reading.kind) ? standInPages(reading) : [[pdfUrls(reading)[0]!, standInPdf(reading)]],
  );
  const routes = served.map(([url, standIn]) => {
    const path = url.replace("https:/", "");
    const real = process.env["READINGS"] && join(process.env["READINGS"], path.replace(/\/$/, "/index.html"));
    return [path, real && existsSync(real) ? readFileSync(real) : standIn];
  });
  const host = await startMockHost(Object.fromEntries(routes));
  const folder = join(projectRoot, "sessions", season);
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".md"))
    .map((name) => [
      `sessions/${season}/${name.replaceAll("\\", "/")}`,
      readFileSync(join(folder, name), "utf8")
        .replaceAll("https://", `${host.origin}/`)
        .replace(/^number: (\d)$/m, (_, number: string) => `number: ${Number(number) + offset}`),
    ]);
  return { host, files: Object.fromEntries(files) as Record<string, string> };
}
