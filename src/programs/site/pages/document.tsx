// The HTML document around each page. Its links are relative, so a site works under any base path.
import type { ComponentChildren, JSX } from "preact";
import { renderToString } from "preact-render-to-string";
import { type SiteData, siteDataId } from "#programs/wire/site";
import { holdsGuides, groupSetting, isLibrary, listedSeasons, type SiteContent, siteTitle } from "../content";
import { iconPath, posterPath } from "../posters";
import { Icon } from "#simulator/views/icon.tsx";
import { posterNameOf, type Place, raw } from "./parts";

export interface SitePage {
  readonly title: string;
  readonly description?: string | undefined;
  readonly data: SiteData;
  readonly main: ComponentChildren;
  readonly bodyClass?: string | undefined;
  /** The entry of the site bar that the page belongs to. */
  readonly section?: "Schedule" | "Guides" | "Simulations";
  /** The simulation whose poster illustrates links to the page. */
  readonly poster?: string | undefined;
  /** Whether the bar is part of the coloured band at the top of a group's home. */
  readonly hasBand?: boolean;
  /** Scripts to run after the site's host, relative to the assets. */
  readonly scripts?: readonly string[];
  /** Modules that those scripts will import. */
  readonly preload?: readonly string[];
  /** Follows the site's name in the bar while the path covers the page's own heading. */
  readonly breadcrumb?: ComponentChildren;
  readonly footer?: ComponentChildren;
}

/** The paths of the files that give a site its look. */
export interface Brand {
  readonly styleSheet: string;
  readonly logo: string;
}

/** A public file cannot keep a nonce secret, so scripts are allowed by origin. Only trusted code runs from blobs. */
const contentSecurityPolicy = (hasTrustedCode: boolean): string =>
  [
    "default-src 'none'",
    `script-src 'self' 'wasm-unsafe-eval'${hasTrustedCode ? " blob:" : ""}`,
    "style-src 'self'",
    "img-src 'self' data: blob:",
    "font-src 'self'",
    "connect-src 'self'",
    "frame-src 'self'",
    "worker-src blob:",
    "base-uri 'none'",
    "form-action 'self'",
  ].join("; ");

interface DocumentProps extends Place {
  readonly brand: Brand;
  readonly path: string;
  readonly page: SitePage;
}

export function renderDocument(site: SiteContent, brand: Brand, path: string, page: SitePage): string {
  const { data } = page;
  const props = { site, brand, path, page, root: data.root };
  const document = (
    <html lang="en">
      <Head {...props} />
      <body data-page={data.page} class={page.bodyClass}>
        <Bar {...props} />
        <main id="page">{page.main}</main>
        {data.page !== "simulation" && (
          <footer class="site-footer" data-site>
            <div class="site-wrap">
              <p>
                Published with IDSRG Reader · <a href={`${data.root}${site.assets}licences.txt`}>Licences</a>
              </p>
              {page.footer}
            </div>
          </footer>
        )}
        <script type="application/json" id={siteDataId} {...raw(JSON.stringify(data).replaceAll("<", "\\u003c"))} />
      </body>
    </html>
  );
  return `<!DOCTYPE html>\n${renderToString(document)}\n`;
}

function Head({ site, root, brand, path, page }: DocumentProps): JSX.Element {
  const { data, title, description, poster, scripts = [], preload = [] } = page;
  const name = siteTitle(site);
  const url = groupSetting(site, ({ season }) => season.site);
  const preview = posterNameOf(site, poster);
  const isIllustrated = preview !== undefined && site.labs.find(({ id }) => id === poster)?.hasPreview !== false;
  const logo = /\.(?:png|jpe?g)$/i.test(brand.logo) ? brand.logo : site.assets + iconPath;
  const picture = isIllustrated ? site.assets + posterPath(preview, "preview") : logo;
  const styleSheets = [data.page === "simulation" ? "lab.css" : "reader.css", "site.css"];
  return (
    <head>
      <meta charset="UTF-8" />
      <meta
        http-equiv="Content-Security-Policy"
        content={contentSecurityPolicy(
          "code" in data && site.labs.some(({ id, isTrusted }) => isTrusted && id in data.code),
        )}
      />
      <meta name="viewport" content="width=device-width, initial-scale=1, minimum-scale=1" />
      <title>{title === name ? name : `${title} · ${name}`}</title>
      <meta property="og:type" content="website" />
      <meta property="og:site_name" content={name} />
      <meta property="og:title" content={title} />
      {description && <meta name="description" property="og:description" content={description} />}
      {url && <meta property="og:url" content={url + path.replace(/^index\.html$/, "")} />}
      <meta property="og:image" content={(url ?? root) + picture} />
      <meta name="twitter:card" content={isIllustrated ? "summary_large_image" : "summary"} />
      <link rel="icon" href={root + brand.logo} />
      {[...styleSheets.map((file) => site.assets + file), brand.styleSheet].map((file) => (
        <link rel="stylesheet" href={root + file} />
      ))}
      {["site.js", ...scripts].map((file) => (
        <script type="module" src={root + site.assets + file} />
      ))}
      {preload.map((file) => (
        <link rel="modulepreload" href={root + site.assets + file} />
      ))}
    </head>
  );
}

export const hasGuides = ({ seasons }: SiteContent): boolean =>
  seasons.some((season) => holdsGuides(season) && season.sessions.length > 0);

/** The library's home is the list of guides, and a group's is its schedule. */
export const sectionPaths = (site: SiteContent): Readonly<Record<"Schedule" | "Guides" | "Simulations", string>> =>
  isLibrary(site)
    ? { Guides: "index.html", Simulations: "simulations.html", Schedule: "schedule.html" }
    : { Schedule: "index.html", Guides: "guides.html", Simulations: "simulations.html" };

const SHORT_NAME_MAX = 12;

function Bar({ site, root, brand, page }: DocumentProps): JSX.Element {
  const name = siteTitle(site);
  const short = groupSetting(site, ({ season }) => season.short) ?? name;
  const hasAbout = !isLibrary(site) && listedSeasons(site).some((each) => each.about !== "");
  return (
    <header class={page.hasBand ? "site-bar site-band" : "site-bar"} data-site>
      <div class="site-wrap">
        <a class="site-name" href={`${root}index.html`}>
          <img src={root + brand.logo} alt="" width={28} height={28} />
          <span class="visually-hidden">Home: </span>
          <span class="site-wide">{page.hasBand ? short : name}</span>
          {short.length <= SHORT_NAME_MAX && <span class="site-narrow">{short}</span>}
        </a>
        {page.data.page === "simulation" && <h1>{page.title}</h1>}
        {page.breadcrumb && (
          <p class="site-breadcrumb">
            <Icon name="next" />
            {page.breadcrumb}
          </p>
        )}
        <nav aria-label="Site">
          {Object.entries(sectionPaths(site))
            .filter(([section]) => section !== "Guides" || hasGuides(site))
            .map(([section, path]) => (
              <a href={root + path} aria-current={section === page.section ? "true" : undefined}>
                {section}
              </a>
            ))}
          {hasAbout && (
            <a class="site-wide" href={`${root}index.html#about`}>
              About
            </a>
          )}
          <a href={`${root}search.html`} aria-label="Search">
            <Icon name="search" />
          </a>
        </nav>
      </div>
    </header>
  );
}
