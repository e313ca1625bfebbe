// Draws shapes that change on every frame. Preact renders only the first frame, which the build can therefore render
// too. Later frames edit the elements directly, because diffing a component for each shape costs more than computing
// the frame.
import { Component, createRef, type JSX } from "preact";
import { deepEqual } from "../../kernel/canonical";
import { type Hue, themeColour } from "../../views/draw/colours";
import { inheritedAttributes, markToSvg, type SvgNode } from "../../views/draw/marks-svg";
import { toElement } from "../../views/draw/marks-view";
import { hueOf, isVisible, shapeMark } from "../../views/diagram/shape-marks";
import type { Shape } from "../../views/diagram/shapes";
import type { Palette } from "../../views/tint";
import { arrangeChildren, createSvg, patchSvg } from "./svg-patch";

interface ShapesProps {
  readonly shapes: readonly Shape[];
  readonly tints: Palette;
}

interface DrawnShape {
  readonly shape: Shape;
  readonly hue: Hue;
  readonly node: SvgNode;
  /** The index of the shape with the same key in the previous frame. */
  readonly before: number | undefined;
}

/**
 * Returns a shape's SVG. Timers and routes change most often, so a bare stroke takes a form that is cheaper to change:
 * it inherits its colour, whose variable is then not resolved again, and it fades without becoming a paint effect.
 */
function nodeOf(shape: Shape, hue: Hue): SvgNode | undefined {
  const node = markToSvg(shapeMark(shape, hue), themeColour);
  if (!node || node.attributes["fill"] || !node.attributes["stroke"]) return node;
  const { stroke, opacity = 1, ...rest } = node.attributes;
  const attributes = Object.assign(rest, { "stroke-opacity": opacity });
  return { tag: "g", attributes: { stroke }, children: [{ tag: node.tag, attributes }] };
}

/** Converts shapes to SVG, and reuses the previous frame's result for each shape that has not changed. */
function drawShapes({ shapes, tints }: ShapesProps, previous: readonly DrawnShape[]): readonly DrawnShape[] {
  const unmatched = new Map<string, number>();
  previous.forEach(({ shape }, at) => unmatched.set(shape.key, at));
  const drawn: DrawnShape[] = [];
  for (const shape of shapes) {
    if (!isVisible(shape)) continue;
    const hue = hueOf(shape, tints);
    const before = unmatched.get(shape.key);
    unmatched.delete(shape.key);
    const old = before === undefined ? undefined : previous[before];
    const isUnchanged = old?.hue === hue && deepEqual(old.shape, shape);
    const node = isUnchanged ? old.node : nodeOf(shape, hue);
    if (node) drawn.push({ shape, hue, node, before });
  }
  return drawn;
}

export class AnimatedShapes extends Component<ShapesProps> {
  readonly #group = createRef<SVGGElement>();
  #drawn = drawShapes(this.props, []);
  #elements: readonly ChildNode[] | undefined;

  override shouldComponentUpdate(next: ShapesProps): boolean {
    const group = this.#group.current;
    if (!group || (next.shapes === this.props.shapes && next.tints === this.props.tints)) return false;
    const previous = this.#drawn;
    const old = this.#elements ?? Array.from(group.childNodes);
    this.#drawn = drawShapes(next, previous);
    this.#elements = this.#drawn.map(({ node, before = -1 }) => {
      const element = old[before];
      return element ? patchSvg(element, previous[before]?.node, node) : createSvg(node);
    });
    if (this.#drawn.length !== previous.length || this.#drawn.some(({ before }, at) => before !== at))
      arrangeChildren(group, this.#elements);
    return false;
  }

  override render(): JSX.Element {
    return (
      <g class="shapes" ref={this.#group} {...inheritedAttributes}>
        {this.#drawn.map(({ node }) => toElement(node))}
      </g>
    );
  }
}
