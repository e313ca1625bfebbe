// Loads the images that a session keeps in its season's folder, and those in notes. On a website they already have an
// address.
import { errorMessage } from "#base/errors";

/** Data URLs by file. An image shows its previous content while it reloads, so that an edit does not move the text. */
const loaded = new Map<string, string>();
const requested = new WeakSet<Element>();

export type ImageReader = (file: {
  readonly path: string;
  readonly guide: string | undefined;
  /** The id of the note that shows the image. */
  readonly from?: string | undefined;
}) => Promise<{ readonly bytes: Uint8Array }>;

let read: ImageReader | undefined;

/** Must be called before the page shows any text. */
export const readImagesThrough = (reader: ImageReader): void => void (read = reader);

export function loadLocalImages(root: Element | null): void {
  for (const image of root?.querySelectorAll<HTMLImageElement>("img[data-file]:not([src])") ?? []) {
    if (!read || requested.has(image)) continue;
    requested.add(image);
    const { file: path = "", guide, from } = image.dataset;
    const key = `${from ?? guide} ${path}`;
    const previous = loaded.get(key);
    if (previous !== undefined) image.src = previous;
    read({ path, guide, from })
      .then(({ bytes }) => dataUrl(bytes, path))
      .then((url) => {
        loaded.set(key, url);
        if (url !== previous) image.src = url;
      })
      .catch((error: unknown) => {
        loaded.delete(key);
        image.removeAttribute("src");
        image.alt = `${image.alt}: ${errorMessage(error)}`;
      });
  }
}

export function dataUrl(bytes: Uint8Array, path: string): Promise<string> {
  // Browsers detect the format of a bitmap from its content.
  const type = /\.svg$/i.test(path) ? "image/svg+xml" : "image/png";
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(String(reader.result)));
    reader.addEventListener("error", () => reject(reader.error));
    reader.readAsDataURL(new Blob([new Uint8Array(bytes)], { type }));
  });
}
