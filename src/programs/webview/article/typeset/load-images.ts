// Loads an article's pictures from the bytes that the host has sent, or that the page itself contains.
import { decodeUnicode } from "#base/unicode";
import { type ArticleNode, articleLimits, type ArticleSet } from "#programs/wire/article";
import { htmlElement } from "../../platform/html-element";

/** Returns the pictures by address. One that is damaged or exceeds a limit is left out. */
export async function loadImages({ articles, pictures }: ArticleSet): Promise<ReadonlyMap<string, HTMLImageElement>> {
  const files = new Map(pictures.map(({ url, bytes }) => [url, bytes]));
  const urls = [...new Set(articles.flatMap(({ body }) => body.flatMap(pictureUrls)))].slice(0, articleLimits.pictures);
  const loaded = urls.map(async (url) => {
    const bytes = files.get(url);
    const source = bytes ? await dataUrlOf(bytes) : url.startsWith("data:image/") ? url : undefined;
    const image = source === undefined ? undefined : await loadImage(source);
    const pixels = image ? image.naturalWidth * image.naturalHeight : 0;
    return image && pixels > 4 && pixels <= articleLimits.picturePixels ? [[url, image] as const] : [];
  });
  return new Map((await Promise.all(loaded)).flat());
}

const pictureUrls = (node: ArticleNode): readonly string[] =>
  typeof node === "string"
    ? []
    : node.tag === "img"
      ? node.url === undefined
        ? []
        : [node.url]
      : node.children.flatMap(pictureUrls);

/** Reads only the picture's size, and leaves the decoding until it is drawn. Undefined if it is no picture. */
export const loadImage = (source: string): Promise<HTMLImageElement | undefined> =>
  new Promise((resolve) => {
    const image = htmlElement("img", { src: source });
    image.addEventListener("load", () => resolve(image));
    image.addEventListener("error", () => resolve(undefined));
  });

/** The browser recognises every format by its content, except SVG. */
function dataUrlOf(bytes: Uint8Array): Promise<string> {
  const isSvg = /^\s*</.test(decodeUnicode(bytes.subarray(0, 100)));
  const reader = new FileReader();
  reader.readAsDataURL(new Blob([new Uint8Array(bytes)], { type: isSvg ? "image/svg+xml" : "image/png" }));
  return new Promise((resolve) => reader.addEventListener("loadend", () => resolve(String(reader.result))));
}
