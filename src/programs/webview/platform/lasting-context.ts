/**
 * Returns a context whose pixels survive a reset of the graphics process, as when a laptop wakes. `willReadFrequently`
 * keeps them in main memory. It takes effect only in the first call for a canvas.
 */
export const lastingContext = (canvas: HTMLCanvasElement, { alpha = true } = {}): CanvasRenderingContext2D | null =>
  canvas.getContext("2d", { alpha, willReadFrequently: true });
