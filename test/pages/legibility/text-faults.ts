// Finds the text of a picture that cannot be read, from the elements that the browser has laid out. It knows nothing
// about how the picture was drawn.

export interface Edges {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export interface TextFault {
  readonly kind: "overlap" | "crossed" | "clipped" | "small";
  readonly description: string;
  readonly box: Edges;
}

interface Label {
  readonly element: Element;
  readonly text: string;
  /** The bounds of the ink, from the height of the tallest letter down to the baseline. */
  readonly box: Edges;
  readonly size: number;
  readonly hasHalo: boolean;
  readonly order: number;
}

interface Part {
  readonly element: Element;
  readonly box: Edges;
  readonly order: number;
}

const PICTURES = ".stage-picture, .study-picture, .stage-pane, .handle-strips";
const OVERLAYS = "button.message, button.turn-prompt, .power, .handle-grip";
const SHAPES = "rect, circle, path, image";
export const FONT_SIZE_MIN = 11;
/** Anything may come this many pixels into the bounds of a text, which its letters do not fill. */
const TOLERANCE = 1;
/** A line or an edge with less contrast than this, such as a grid line, does not disturb text that lies on it. */
const CONTRAST_MIN = 1.5;

const canvas = new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true })!;

export const intersects = (a: Edges, b: Edges): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

export const inset = ({ left, top, right, bottom }: Edges, by: number): Edges => ({
  left: left + by,
  top: top + by,
  right: right - by,
  bottom: bottom - by,
});

function opacityOf(element: Element | null): number {
  if (!element || element.matches(PICTURES)) return 1;
  return Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement);
}

const scaleOf = ({ a, b }: DOMMatrix): number => Math.hypot(a, b);

function labelOf(element: Element, order: number): Label {
  const { fontSize, fontWeight, fontFamily, stroke } = getComputedStyle(element);
  const text = element.textContent.trim();
  canvas.font = `${fontWeight} ${fontSize} ${fontFamily}`;
  const { actualBoundingBoxAscent: ascent, actualBoundingBoxDescent: descent } = canvas.measureText(text);
  const size = Number.parseFloat(fontSize);
  if (!(element instanceof SVGTextElement)) {
    const range = new Range();
    range.selectNodeContents(element.lastChild!);
    const line = range.getBoundingClientRect();
    const scale = element.getBoundingClientRect().height / (element as HTMLElement).offsetHeight;
    const middle = line.top + line.height / 2;
    const reach = (ascent * scale) / 2;
    const box = { left: line.left, right: line.right, top: middle - reach, bottom: middle + reach };
    return { element, text, order, box, size: size * scale, hasHalo: false };
  }
  const matrix = element.getScreenCTM()!;
  const { x, width } = element.getBBox();
  const baseline = element.y.baseVal[0]?.value ?? 0;
  const from = new DOMPoint(x, baseline - ascent).matrixTransform(matrix);
  const to = new DOMPoint(x + width, baseline + Math.min(descent, 1)).matrixTransform(matrix);
  const box = {
    left: Math.min(from.x, to.x),
    right: Math.max(from.x, to.x),
    top: Math.min(from.y, to.y),
    bottom: Math.max(from.y, to.y),
  };
  return { element, text, order, box, size: size * scaleOf(matrix), hasHalo: stroke !== "none" };
}

const luminances = new Map<string, number>();

function luminanceOf(colour: string): number {
  if (!luminances.has(colour)) {
    canvas.fillStyle = "white";
    canvas.fillRect(0, 0, 1, 1);
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
    const [red = 0, green = 0, blue = 0] = canvas.getImageData(0, 0, 1, 1).data;
    luminances.set(colour, (0.2126 * red + 0.7152 * green + 0.0722 * blue) / 255);
  }
  return luminances.get(colour)!;
}

const contrastOf = (a: number, b: number): number => (Math.max(a, b) ** 2.2 + 0.05) / (Math.min(a, b) ** 2.2 + 0.05);

interface Paint {
  readonly luminance: number;
  readonly alpha: number;
  contains(x: number, y: number, margin: number): boolean;
}

/** A set of discs is drawn as very short strokes, which have no reliable bounds or inside. */
const isDiscs = (element: Element): boolean => element.getAttribute("d")?.endsWith("h.01") === true;

function outlineOf(element: SVGGraphicsElement): Path2D {
  const outline = new Path2D(element.getAttribute("d") ?? "");
  if (element instanceof SVGPathElement) return outline;
  const { x, y, width, height } = element.getBBox();
  outline.roundRect(x, y, width, height, Number(element.getAttribute("rx") ?? element.getAttribute("r")));
  return outline;
}

/** Returns a shape's fill and its stroke, in the order in which they are painted. */
function paintsOf({ element, box }: Part): { readonly fill?: Paint; readonly stroke?: Paint } {
  const style = getComputedStyle(element);
  const alpha = opacityOf(element);
  if (!(element instanceof SVGGraphicsElement)) {
    const outline = new Path2D();
    const height = box.bottom - box.top;
    const radius = Math.min(Number.parseFloat(style.borderTopLeftRadius), height / 2);
    outline.roundRect(box.left, box.top, box.right - box.left, height, radius);
    const luminance = luminanceOf(style.backgroundColor);
    return { fill: { luminance, alpha, contains: (x, y) => canvas.isPointInPath(outline, x, y) } };
  }
  const outline = outlineOf(element);
  const inverse = element.getScreenCTM()!.inverse();
  const { a, b, c, d, e, f } = inverse;
  const isImage = element instanceof SVGImageElement;
  const fill: Paint = {
    luminance: isImage ? 0.5 : luminanceOf(style.fill),
    alpha: alpha * Number(style.fillOpacity),
    contains: (x, y) => canvas.isPointInPath(outline, a * x + c * y + e, b * x + d * y + f),
  };
  if (isDiscs(element)) {
    const discs = [...(element.getAttribute("d") ?? "").matchAll(/M(\S+) (\S+?)h\.01/g)];
    const radius = Number.parseFloat(style.strokeWidth) / 2;
    const contains = (x: number, y: number): boolean =>
      discs.some(([, cx, cy]) => Math.hypot(a * x + c * y + e - Number(cx), b * x + d * y + f - Number(cy)) < radius);
    return { fill: { luminance: luminanceOf(style.stroke), alpha, contains } };
  }
  const stroke: Paint = {
    luminance: luminanceOf(style.stroke),
    alpha,
    contains(x, y, margin) {
      canvas.lineCap = "round";
      canvas.lineJoin = "round";
      canvas.lineWidth = Number.parseFloat(style.strokeWidth) + 2 * margin * scaleOf(inverse);
      return canvas.isPointInStroke(outline, a * x + c * y + e, b * x + d * y + f);
    },
  };
  return { ...((isImage || style.fill !== "none") && { fill }), ...(style.stroke !== "none" && { stroke }) };
}

/** Returns whether a shape is a line through a text's centre and about as long, which strikes it out. */
function strikesOut({ box: line, element }: Part, { box }: Label): boolean {
  const height = box.bottom - box.top;
  return (
    /^M[^a-z]*[LQH][^a-z]*$/i.test(element.getAttribute("d") ?? "") &&
    line.bottom - line.top < 1.6 * height &&
    Math.abs(line.top + line.bottom - box.top - box.bottom) < height &&
    Math.abs(line.left - box.left) + Math.abs(line.right - box.right) < 3 * height
  );
}

/** Returns the points of a grid that covers a box, with at most `step` pixels between them. */
function gridOver({ left, top, right, bottom }: Edges, step: number): readonly (readonly [number, number])[] {
  const along = (from: number, to: number): readonly number[] => {
    const count = Math.ceil((to - from) / step);
    return count <= 0
      ? [(from + to) / 2]
      : Array.from({ length: count + 1 }, (_, at) => from + ((to - from) * at) / count);
  };
  return along(left, right).flatMap((x) => along(top, bottom).map((y) => [x, y] as const));
}

const STEP = 3;

/** Paints the shapes around a text at a grid of points, and describes the first that disturbs it. */
function disturbanceOf(label: Label, parts: readonly (Part & ReturnType<typeof paintsOf>)[], paper: number) {
  const nameOf = ({ element }: Part): string => element.textContent.trim() || `a ${element.localName}`;
  let lightest = 0;
  let darkest = 1;
  let edge: Part | undefined;
  const { left, right } = inset(label.box, TOLERANCE);
  // What is painted over a text may not even touch it.
  const rim = gridOver({ ...label.box, left, right }, STEP).filter(
    ([, y]) => y === label.box.top || y >= label.box.bottom - 0.01,
  );
  for (const part of parts.filter(({ order }) => order > label.order))
    if (part.fill && part.fill.alpha > 0.5 && rim.some(([x, y]) => part.fill?.contains(x, y, 0)))
      return ["overlap", `is touched by ${nameOf(part)}`] as const;
  for (const [x, y] of gridOver(inset(label.box, TOLERANCE + 0.5), STEP)) {
    let ground = paper;
    let line: Part | undefined;
    for (const part of parts) {
      const { fill, stroke, order } = part;
      const isAbove = order > label.order;
      if (fill?.contains(x, y, 0)) {
        if (isAbove && fill.alpha > 0.5) return ["overlap", `is covered by ${nameOf(part)}`] as const;
        if (!isAbove) ground += (fill.luminance - ground) * fill.alpha;
        if (fill.alpha > 0.8) line = undefined;
        edge = part;
      }
      if (!stroke || !stroke.contains(x, y, 0.5)) continue;
      const seen = ground + (stroke.luminance - ground) * stroke.alpha;
      const isBand = [-STEP, STEP].every((by) => stroke.contains(x + by, y, -1) && stroke.contains(x, y + by, -1));
      if (isBand && !isAbove) [ground, line] = [seen, undefined];
      else if (contrastOf(seen, ground) >= (isAbove ? 1.2 : CONTRAST_MIN)) line = part;
    }
    if (line) return ["crossed", `is crossed by ${nameOf(line)}`] as const;
    lightest = Math.max(lightest, ground);
    darkest = Math.min(darkest, ground);
  }
  if (edge && !label.hasHalo && contrastOf(lightest, darkest) >= CONTRAST_MIN)
    return ["overlap", `lies across the edge of ${nameOf(edge)}`] as const;
  return undefined;
}

/** Returns the area within which an element is visible. */
function viewportOf(element: Element): Edges {
  const svg = element.closest("svg");
  if (svg?.parentElement?.closest("svg")) {
    const { x, y, width, height } = svg.viewBox.baseVal;
    const from = new DOMPoint(x, y).matrixTransform(svg.getScreenCTM()!);
    const to = new DOMPoint(x + width, y + height).matrixTransform(svg.getScreenCTM()!);
    return { left: from.x, top: from.y, right: to.x, bottom: to.y };
  }
  const clips = svg && getComputedStyle(svg).overflow !== "visible";
  return (
    clips ? svg : element.closest(".simulation-beside, .beside, .guide-stage, .opening-stage")!
  ).getBoundingClientRect();
}

export function findFaults(root: Element): { readonly faults: readonly TextFault[]; readonly textCount: number } {
  const drawn = root.querySelectorAll(`:is(${PICTURES}) svg:not(.icon, .touch-areas) :is(text, ${SHAPES})`);
  const layerOf = (element: Element): number => Number(getComputedStyle(element).zIndex) || 0;
  const overlays = [...root.querySelectorAll(`:is(${PICTURES}) :is(${OVERLAYS})`)].toSorted(
    (a, b) => layerOf(a) - layerOf(b),
  );
  // A grip that is laid over a label with the same words takes its place.
  const isReplaced = (element: Element): boolean =>
    element.matches("text") &&
    overlays.some(
      (one) =>
        one.matches(".handle-grip") &&
        one.textContent === element.textContent &&
        intersects(one.getBoundingClientRect(), element.getBoundingClientRect()),
    );
  const elements = [...drawn, ...overlays].filter(
    (element) => !element.closest(".link-reaches, .icon") && opacityOf(element) > 0.05 && !isReplaced(element),
  );
  const labels = elements.flatMap((element, order) =>
    element.textContent.trim() === "" ? [] : labelOf(element, order + 0.5),
  );
  const parts = elements.flatMap((element, order): Part | [] =>
    element.matches("text")
      ? []
      : { element, order, box: (isDiscs(element) ? element.closest("svg")! : element).getBoundingClientRect() },
  );
  const paper = luminanceOf(getComputedStyle(document.body).backgroundColor);
  const painted = new Map<Part, Part & ReturnType<typeof paintsOf>>();
  const withPaints = (part: Part) => painted.get(part) ?? painted.set(part, { ...part, ...paintsOf(part) }).get(part)!;
  const faults = labels.flatMap((label, at) => {
    const box = inset(label.box, TOLERANCE);
    const viewport = viewportOf(label.element);
    const other = labels.slice(at + 1).find((one) => intersects(inset(one.box, TOLERANCE / 2), box));
    const near = parts.filter(
      (part) =>
        intersects(inset(part.box, -4), box) && intersects(viewportOf(part.element), box) && !strikesOut(part, label),
    );
    const isInside =
      box.left >= viewport.left &&
      box.right <= viewport.right &&
      box.top >= viewport.top &&
      box.bottom <= viewport.bottom;
    const found = [
      other ? (["overlap", `overlaps “${other.text}”`] as const) : disturbanceOf(label, near.map(withPaints), paper),
      !isInside && (["clipped", "is clipped"] as const),
      label.size < FONT_SIZE_MIN - 0.05 && (["small", `is ${label.size.toFixed(1)} px high`] as const),
    ];
    return found.flatMap((one) =>
      one ? { kind: one[0], description: `“${label.text}” ${one[1]}`, box: label.box } : [],
    );
  });
  return { faults, textCount: labels.length };
}
