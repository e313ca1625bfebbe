// Builds elements for the parts of a page that Preact does not render.

export function htmlElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> = {},
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}

export const quietButton = (label: string, onclick: () => void): HTMLButtonElement =>
  htmlElement("button", { type: "button", className: "quiet", onclick }, label);

/** Returns the element in which the host has put the page's HTML. */
export const pageElement = (): HTMLElement => document.getElementById("page") ?? document.body;

/** Returns the style that gives a positioned element a box, in pixels. */
export const boxStyle = ({ x, y, width, height }: Pick<DOMRect, "x" | "y" | "width" | "height">) => ({
  left: `${x}px`,
  top: `${y}px`,
  width: `${width}px`,
  height: `${height}px`,
});
