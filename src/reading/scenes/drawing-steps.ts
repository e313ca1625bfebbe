// The steps of an SVG drawing. An element with data-step="2" appears at step 2, and one with data-step="2-3" is shown
// only during those steps.

const stepAttribute = /\sdata-step=["'](\d+)(?:-(\d+))?["']/g;

export const isDrawingPath = (path: string): boolean => /\.svg$/i.test(path);

/** Returns the last step at which the drawing gains an element, or loses one. */
export const lastStepOf = (svg: string): number =>
  Math.max(1, ...[...svg.matchAll(stepAttribute)].map(([, from, to]) => (to ? Number(to) + 1 : Number(from))));

/** No viewer has this language, so none draws the element, whatever styles it has. */
const hidden = ' systemLanguage="x-hidden"';

/** Returns the drawing as it is at a step, by default once every step has been taken. */
export const drawingAt = (svg: string, step = Infinity): string =>
  svg.replaceAll(stepAttribute, (attribute, from: string, to: string | undefined) =>
    Number(from) <= step && step <= Number(to ?? Infinity) ? attribute : hidden,
  );
