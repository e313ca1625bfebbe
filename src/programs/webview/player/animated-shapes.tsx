// Draws shapes that change on every frame. Preact renders only the first frame, which the build can therefore render
// too. Later frames edit the elements directly, because diffing a component for each shape costs more than computing
// the frame.
import { Component, createRef, type JSX } from "preact";
import { inheritedAttributes } from "#simulator/views/draw/marks-svg";
import { toElement } from "#simulator/views/draw/marks-view.tsx";
import type { Frame } from "#simulator/views/diagram/frame";
import type { Palette } from "#simulator/views/tint";
import { drawParts } from "./drawn-parts";
import { arrangeChildren, createSvg, patchSvg } from "./svg-patch";

interface ShapesProps {
  readonly shapes: Frame;
  readonly tints: Palette;
}

export class AnimatedShapes extends Component<ShapesProps> {
  readonly #group = createRef<SVGGElement>();
  #drawn = drawParts(this.props.shapes, this.props.tints, []);
  #elements: readonly ChildNode[] | undefined;

  override shouldComponentUpdate(next: ShapesProps): boolean {
    const group = this.#group.current;
    if (!group || (next.shapes === this.props.shapes && next.tints === this.props.tints)) return false;
    const previous = this.#drawn;
    const old = this.#elements ?? Array.from(group.childNodes);
    this.#drawn = drawParts(next.shapes, next.tints, previous);
    this.#elements = this.#drawn.map(({ svg: { node }, previousIndex = -1 }) => {
      const element = old[previousIndex];
      return element ? patchSvg(element, previous[previousIndex]?.svg.node, node) : createSvg(node);
    });
    if (this.#drawn.length !== previous.length || this.#drawn.some(({ previousIndex }, at) => previousIndex !== at))
      arrangeChildren(group, this.#elements);
    return false;
  }

  override render(): JSX.Element {
    return (
      <g class="shapes" ref={this.#group} {...inheritedAttributes}>
        {this.#drawn.map(({ svg }) => toElement(svg.node))}
      </g>
    );
  }
}
