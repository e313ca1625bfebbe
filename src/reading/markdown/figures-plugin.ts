// Renders a `figure` fence as a built-in static drawing with its caption, identically in the panel and in exports.
import type { MarkdownIt } from "markdown-it";
import { figureSvg } from "#simulations/figures/index";
import { fenceFields } from "./yaml/fields";
import type { DrawnFigure } from "../model/scene";
import { Problems } from "../model/problem";
import { figureFieldSpecs } from "./fence-format";
import { type Attributes, htmlAttributes, escapeProse } from "./escape";

export function isFigureFence(token: { readonly type: string; readonly info: string }): boolean {
  return token.type === "fence" && token.info.trim() === "figure";
}

/** `line` is the fence's opening line. Returns undefined unless the fence names a known figure. */
export function parseFigureFence(content: string, line: number, problems: Problems): DrawnFigure | undefined {
  const fields = fenceFields({ content, line }, "This figure", problems, figureFieldSpecs);
  const name = fields.choice("name");
  const caption = fields.text("caption");
  return name === undefined ? undefined : { name, ...(caption === undefined ? {} : { caption }) };
}

export function figuresPlugin(md: MarkdownIt): void {
  const fence = md.renderer.rules["fence"];
  md.renderer.rules["fence"] = (tokens, index, options, env, renderer) => {
    const token = tokens[index];
    if (!token || !isFigureFence(token)) return fence?.(tokens, index, options, env, renderer) ?? "";
    // Problems in the fence were already reported when the session was parsed.
    const figure = parseFigureFence(token.content, 0, new Problems());
    const block = Object.fromEntries(token.attrs ?? []);
    // On a phone the drawing scrolls sideways, which the keyboard must be able to do too.
    if (figure) return renderDrawing(figure, { ...block, tabindex: "0" });
    return `<figure${htmlAttributes({ class: "drawn missing", ...block })}><p>This figure could not be read.</p></figure>\n`;
  };
}

/** `controls` is HTML that follows the caption. */
export function renderDrawing({ name, caption = "" }: DrawnFigure, attributes: Attributes, controls = ""): string {
  const below = caption + controls === "" ? "" : `<figcaption>${escapeProse(caption)}${controls}</figcaption>`;
  return `<figure${htmlAttributes({ class: "drawn", ...attributes })}>${figureSvg(name)}${below}</figure>\n`;
}
