import { htmlElement } from "../../platform/html-element";

/** Returns a white canvas to draw on. */
export function blankCanvas(width: number, height: number): CanvasRenderingContext2D {
  const canvas = htmlElement("canvas", { width: Math.ceil(width) || 1, height: Math.ceil(height) || 1 });
  const pen = canvas.getContext("2d", { willReadFrequently: true });
  if (!pen) throw new Error("There is not enough memory to typeset this article.");
  pen.fillStyle = "white";
  pen.fillRect(0, 0, canvas.width, canvas.height);
  pen.fillStyle = "black";
  return pen;
}
