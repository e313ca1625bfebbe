// Removes from an SVG what it does not display, such as a hidden layer, which anyone could read in the file.

export type DrawingNode = DrawingElement | string;

/** A `name` lacks the prefix of SVG's own namespaces. */
export interface DrawingElement {
  readonly tag: string;
  readonly name: string;
  readonly attributes: readonly Readonly<Record<"written" | "name" | "value" | "quote", string>>[];
  readonly children: readonly DrawingNode[];
  readonly isSelfClosing: boolean;
}

/** An element, followed by its ancestors. */
type Lineage = readonly [DrawingElement, ...DrawingElement[]];

interface StyleRule {
  /** The compound selectors, the subject first. */
  readonly compounds: readonly string[];
  readonly specificity: number;
  readonly declarations: string;
  /** Set in an at-rule, or for a selector that `matches` only approximates. */
  readonly isConditional: boolean;
}

const elementsIn = (nodes: readonly DrawingNode[]): readonly DrawingElement[] =>
  nodes.flatMap((node) => (typeof node === "string" ? [] : [node, ...elementsIn(node.children)]));

const attributeOf = ({ attributes }: DrawingElement, name: string): string | undefined =>
  attributes.find((each) => each.name === name)?.value;

const styleSheetOf = ({ name, children }: DrawingElement): string =>
  name === "style" ? children.filter((child) => typeof child === "string").join("") : "";

/** Returns the rules that may affect what is displayed, in ascending order of precedence. */
function rulesIn(styleSheet: string): readonly StyleRule[] {
  const css = styleSheet.replace(/<!\[CDATA\[|\]\]>|@(?:import|charset|namespace)[^;]*;/g, "").replaceAll("&gt;", ">");
  const rules: StyleRule[] = [];
  const preludes: string[] = [];
  for (const [, text = "", brace] of css.matchAll(/([^{}]*)([{}]|$)/g)) {
    if (brace === "{") preludes.push(text);
    const selectors = brace === "}" ? preludes.pop()?.split(",") : [];
    if (!/display|visibility|opacity|animation/i.test(text)) continue;
    for (const selector of selectors ?? []) {
      const count = (pattern: RegExp): number => selector.match(pattern)?.length ?? 0;
      const simplified = selector.replace(/\[[^\]]*\]|:+[\w-]+(?:\([^)]*\))?/g, "*").replace(/^.*[+~]/s, "");
      rules.push({
        compounds: (simplified.match(/[^\s>]+/g) ?? []).toReversed(),
        specificity: 10_000 * count(/#/g) + 100 * count(/\./g) + count(/(?<![\w.#-])\w/g),
        declarations: text,
        isConditional: preludes.length > 0 || /[:[+~>]/.test(selector),
      });
    }
  }
  return rules.toSorted((one, other) => one.specificity - other.specificity);
}

const fits = (compound: string, element: DrawingElement): boolean =>
  [...compound.matchAll(/([.#]?)([^.#*]+)/g)].every(([, sign, name = ""]) =>
    sign === "."
      ? attributeOf(element, "class")?.split(/\s+/).includes(name)
      : name === (sign === "#" ? attributeOf(element, "id") : element.name),
  );

function matches([subject = "", ...outer]: readonly string[], [element, ...ancestors]: Lineage): boolean {
  let matched = 0;
  for (const ancestor of ancestors) if (matched < outer.length && fits(outer[matched] ?? "", ancestor)) matched++;
  return matched === outer.length && fits(subject, element);
}

const declaredIn = (declarations: string, property: string): readonly string[] =>
  declarations.split(";").flatMap((each) => {
    const [name = "", value = ""] = each.toLowerCase().split(":");
    return name.trim() === property ? value.trim() : [];
  });

/** Returns every value that a property may take, as the theme changes or an animation runs. Empty if it is not set. */
function possibleValues(lineage: Lineage, rules: readonly StyleRule[], property: string): readonly string[] {
  const [element] = lineage;
  const own = rules.filter(({ compounds }) => matches(compounds, lineage));
  const valuesOf = (isConditional: boolean, name: string): readonly string[] =>
    own.flatMap((rule) => (rule.isConditional === isConditional ? declaredIn(rule.declarations, name) : []));
  const cascade = (name: string): readonly string[] => [
    ...valuesOf(false, name),
    ...declaredIn(attributeOf(element, "style") ?? "", name),
  ];
  const declared = cascade(property);
  const usual =
    declared.findLast((value) => value.includes("!")) ?? declared.at(-1) ?? attributeOf(element, property)?.trim();
  const isAnimated =
    ["animation", "animation-name"].some((name) => cascade(name).length + valuesOf(true, name).length > 0) ||
    element.children.some((child) => typeof child !== "string" && attributeOf(child, "attributeName") === property);
  const others = [...valuesOf(true, property), ...(isAnimated ? ["animated"] : [])];
  const all = usual === undefined && others.length === 0 ? [] : [usual ?? "inherit", ...others];
  return all.map((value) => value.replace(/\s*!.*/s, ""));
}

/** These are drawn only where another element refers to them. */
const templates = ["defs", "symbol", "marker", "pattern", "mask", "clipPath"];

/** Returns the ids that an element refers to, with those that its style sheet does. */
const referencesOf = (element: DrawingElement): readonly string[] => [
  ...element.attributes.flatMap(({ name, value }) => (name === "href" && value.startsWith("#") ? value.slice(1) : [])),
  ...[styleSheetOf(element), ...element.attributes.map(({ value }) => value)].flatMap(
    (text) => text.match(/(?<=url\(\s*(?:["']|&\w+;)?#)[^\s"')&]+/g) ?? [],
  ),
];

/** A hidden element remains, empty of everything else, around a style sheet or a part that is used elsewhere. */
export function displayedPart(drawing: readonly DrawingNode[]): readonly DrawingNode[] {
  const all = elementsIn(drawing);
  const rules = rulesIn(all.map(styleSheetOf).join(""));
  const prune = (
    nodes: readonly DrawingNode[],
    ancestors: readonly DrawingElement[],
    outer: { readonly isRendered: boolean; readonly isVisible: boolean },
  ): readonly DrawingNode[] =>
    nodes.flatMap((node): DrawingNode | readonly DrawingNode[] => {
      if (typeof node === "string") return outer.isRendered && outer.isVisible ? node : [];
      if (node.name === "style") return node;
      const values = (property: string): readonly string[] => possibleValues([node, ...ancestors], rules, property);
      const isAlways = (property: string, hidden: RegExp): boolean =>
        values(property).length > 0 && values(property).every((value) => hidden.test(value));
      // A clipping path takes only the outlines of its shapes.
      const isTransparent = isAlways("opacity", /^0*\.?0+%?$/) && ancestors[0]?.name !== "clipPath";
      const isOff = templates.includes(node.name) || isAlways("display", /^none$/) || isTransparent;
      const isUsed = used.has(attributeOf(node, "id") ?? "");
      const isRendered = isUsed || (outer.isRendered && !isOff);
      const isVisible =
        isUsed ||
        (outer.isVisible
          ? !isAlways("visibility", /^(?:hidden|collapse)$/)
          : values("visibility").some((value) => /^(?:visible|animated)$/.test(value)));
      const children = prune(node.children, [node, ...ancestors], { isRendered, isVisible });
      return (isRendered && isVisible) || children.length > 0 || ancestors.length === 0 ? { ...node, children } : [];
    });
  const used = new Set<string>();
  for (;;) {
    const shown = prune(drawing, [], { isRendered: true, isVisible: true });
    const { size } = used;
    for (const id of elementsIn(shown).flatMap(referencesOf)) used.add(id);
    if (used.size === size) return shown;
  }
}
