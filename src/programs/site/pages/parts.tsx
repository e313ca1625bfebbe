// The small parts that the site's pages share.
import type { ComponentChildren, JSX } from "preact";
import { shortAuthors } from "#reading/model/citation";
import type { Reading } from "#reading/model/session";
import type { SiteContent } from "../content";
import { posterPath, posterSize } from "../posters";
import { Icon, type IconName } from "#simulator/views/icon.tsx";

/** The site, and the path from the page being rendered to the site's root. */
export interface Place {
  readonly site: SiteContent;
  readonly root: string;
}

interface IconLinkProps {
  readonly icon: IconName;
  /** Without a URL, nothing is rendered. */
  readonly href: string | undefined;
  readonly class?: string;
  readonly children: ComponentChildren;
}

export const IconLink = ({ icon, href, class: className = "site-by", children }: IconLinkProps): JSX.Element | null =>
  href === undefined ? null : (
    <a class={className} href={href}>
      <Icon name={icon} />
      {children}
    </a>
  );

/** Renders plain text if there is no URL. */
export const MaybeLink = (props: { readonly href: string | undefined; readonly children: string }): JSX.Element =>
  props.href === undefined ? <>{props.children}</> : <a href={props.href}>{props.children}</a>;

export const Avatar = ({ name }: { readonly name: string }): JSX.Element => (
  <span class="site-avatar" aria-hidden="true">
    {/[\p{L}\p{N}]/u.exec(name)?.[0].toUpperCase()}
  </span>
);

/** Returns the name of a poster's files. One of the group's own simulations has a poster only if it was run. */
export function posterNameOf({ listedLabs }: SiteContent, id: string | undefined): string | undefined {
  const lab = listedLabs.find((each) => each.id === id);
  return lab?.code === undefined ? lab?.id : lab.poster;
}

export const hasPoster = (site: SiteContent, lab: string | undefined): lab is string =>
  posterNameOf(site, lab) !== undefined;

interface PosterProps extends Place {
  readonly lab: string | undefined;
  /** The name of a poster to show instead of the simulation's. */
  readonly name?: string | undefined;
  readonly alt?: string;
}

/** A simulation's poster in the reader's theme, or an icon in its place. */
export function Poster(props: PosterProps): JSX.Element {
  const { site, root, lab, alt = "" } = props;
  const icon = lab === undefined ? "paper" : "simulation";
  const name = props.name ?? posterNameOf(site, lab);
  if (name === undefined)
    return (
      <span class="site-picture">
        <Icon name={icon} />
      </span>
    );
  return (
    <picture class="site-picture">
      <source media="screen and (prefers-color-scheme: dark)" srcset={root + site.assets + posterPath(name, "dark")} />
      <img src={root + site.assets + posterPath(name, "light")} alt={alt} loading="lazy" {...posterSize} />
    </picture>
  );
}

/** `html` must come from our renderer, which escapes all text. */
export const raw = (html: string): { readonly dangerouslySetInnerHTML: { readonly __html: string } } => ({
  dangerouslySetInnerHTML: { __html: html },
});

/** Joins elements as `joinList` joins words. */
export const inWords = (items: readonly ComponentChildren[], conjunction: "and" | "or"): readonly ComponentChildren[] =>
  items.flatMap((item, at) => [at === 0 ? "" : at === items.length - 1 ? ` ${conjunction} ` : ", ", item]);

/** Returns, for example, "Corbett et al., 2012". */
export function byline({ authors, year }: Pick<Reading, "authors" | "year">): string {
  return [shortAuthors(authors), year].filter(Boolean).join(", ");
}
