// Reads the fields of season.md that configure the season's website.
import type { YamlFields } from "../markdown/yaml/fields";
import { audiences, privateMaterials, type Season } from "../model/session";

const siteShape = /^https?:\/\/[^\s/?#@]+(?:\/[^\s?#]*)?$/;
const channelShape = /^https:\/\/[^\s/?#@]+\/\S+$/;
const emailShape = /^[\w.+'-]+@[\w-]+(?:\.[\w-]+)+$/;
const logoShape = /^[^:]+\.(?:svg|png|jpe?g|webp)$/i;
const colourShape = /^#[\da-f]{6}$/i;

export const isSiteAddress = (text: string): boolean => siteShape.test(text);

export const isAskAddress = (text: string): boolean => channelShape.test(text) || emailShape.test(text);

export function parseSiteSettings(
  fields: YamlFields,
): Pick<Season, "site" | "ask" | "logo" | "accent" | "audience" | "publish" | "library" | "cleared"> {
  const matching = (
    name: string,
    shapes: readonly RegExp[],
    expected: string,
    severity: "error" | "warn" = "error",
  ): string | undefined => {
    const value = fields.text(name);
    if (value === undefined || shapes.some((shape) => shape.test(value))) return value;
    fields[severity](name, `"${name}" must be ${expected}.`);
    return undefined;
  };
  const site = matching("site", [siteShape], "the website's URL, such as https://example.github.io/papers/");
  const ask = matching(
    "ask",
    [channelShape, emailShape],
    "an email address, or the URL of a chat channel or GitHub repository",
  );
  const logo = matching("logo", [logoShape], "the path of an SVG, PNG, JPEG or WebP file, such as logo.svg", "warn");
  const accent = matching("accent", [colourShape], 'a colour in quotes, such as "#0b7a6b"', "warn");
  // YAML reads an unquoted colour as a comment.
  if (fields.has("accent") && fields.data("accent") === null)
    fields.warn("accent", 'Put the colour in quotes, as in accent: "#0b7a6b".');
  const library = matching("library", [/^all$/], `"all", or left out`, "warn");
  const written = fields.text("audience");
  const audience = audiences.find((each) => each === written?.toLowerCase());
  if (written !== undefined && !audience) fields.error("audience", `"audience" must be public or internal.`);
  const listed = fields.texts("publish");
  const publish = privateMaterials.filter((material) => listed.includes(material));
  if (new Set(listed).size > publish.length)
    fields.error("publish", `Each entry of "publish" must be one of ${privateMaterials.join(", ")}.`);
  const cleared = fields.texts("cleared");
  return {
    ...(site !== undefined && { site: site.replace(/(?:\/index\.html|\/*)$/, "/") }),
    ...(ask !== undefined && { ask }),
    ...(logo !== undefined && { logo: logo.replaceAll("\\", "/") }),
    ...(accent !== undefined && { accent }),
    ...(audience && { audience }),
    ...(publish.length > 0 && { publish }),
    ...(library !== undefined && { library: "all" }),
    ...(cleared.length > 0 && { cleared }),
  };
}
