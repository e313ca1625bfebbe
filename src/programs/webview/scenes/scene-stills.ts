// Loads the pictures of the scenes that show an image or a figure of the paper. Each becomes the URL of an `img`, in
// which an SVG file can neither run scripts nor load anything.
import { errorMessage } from "#base/errors";
import { getOrInsert } from "#base/maps";
import { decodeUnicode } from "#base/unicode";
import { drawingAt, isDrawingPath } from "#reading/scenes/drawing-steps";
import type { Cue, Scene } from "#reading/model/scene";
import type { PaperFigures } from "../pdf/previews/paper-figures";
import { htmlElement } from "../platform/html-element";
import { lastingContext } from "../platform/lasting-context";
import { dataUrl, type ImageReader } from "../platform/local-images";
import type { Still, Stills } from "../stage/showing";
import { ignoring } from "#programs/wire/failures";

type ImageCue = Extract<Cue, { readonly kind: "image" }>;

export class SceneStills implements Stills {
  readonly #page: HTMLElement;
  readonly #figures: PaperFigures;
  readonly #readImage: ImageReader | undefined;
  readonly #loaded = new Map<string, Still>();
  readonly #loading = new Map<string, Promise<Still>>();

  /** Without `readImage`, the page is on a website, and its text has the images' URLs. */
  constructor(page: HTMLElement, figures: PaperFigures, readImage: ImageReader | undefined) {
    this.#page = page;
    this.#figures = figures;
    this.#readImage = readImage;
  }

  loaded({ id }: Scene): Still | undefined {
    return this.#loaded.get(id);
  }

  load(scene: Scene): Promise<Still> {
    return getOrInsert(this.#loading, scene.id, async () => {
      const still = await this.#read(scene).catch((error: unknown) => ({ absence: errorMessage(error) }));
      this.#loaded.set(scene.id, still);
      if ("absence" in still) this.#loading.delete(scene.id);
      return still;
    });
  }

  /** Forgets the pictures, because the PDF or the files may have changed. */
  clear(): void {
    this.#loaded.clear();
    this.#loading.clear();
  }

  /** Gives each image in the text its scene's step, for printing. */
  async fillText(scenes: readonly Scene[]): Promise<void> {
    for (const scene of scenes) {
      const image = this.#imageInText(scene);
      const still = image && (await this.load(scene));
      if (image && still && "url" in still) image.src = still.url;
    }
  }

  #imageInText({ id }: Scene): HTMLImageElement | null {
    return this.#page.querySelector(`[data-cue="${CSS.escape(id)}"] > img`);
  }

  async #read(scene: Scene): Promise<Still> {
    const { cue } = scene;
    if (cue.kind === "image") return { url: await this.#imageUrl(scene, cue) };
    if (cue.kind !== "paper") return { absence: "" };
    const absence =
      cue.guide === undefined
        ? `${cue.name} appears here once you have added your copy of the PDF, under “The paper”.`
        : `${cue.name} is in another of this guide’s papers.`;
    const figure = await this.#figures.draw({ ...cue, session: cue.guide }, absence);
    return typeof figure === "string" ? { absence: figure } : { url: cropped(figure, scene).toDataURL() };
  }

  async #imageUrl(scene: Scene, { path, step, guide }: ImageCue): Promise<string> {
    const url = this.#imageInText(scene)?.dataset["url"];
    if (url !== undefined && !isDrawingPath(path)) return url;
    const bytes = this.#readImage ? (await this.#readImage({ path, guide })).bytes : await download(url, path);
    if (!isDrawingPath(path)) return dataUrl(bytes, path);
    return dataUrl(new TextEncoder().encode(drawingAt(decodeUnicode(bytes), step)), path);
  }
}

function cropped(figure: HTMLCanvasElement, { crop }: Scene): HTMLCanvasElement {
  if (!crop) return figure;
  const across = (percent: number): number => Math.ceil((figure.width * percent) / 100);
  const down = (percent: number): number => Math.ceil((figure.height * percent) / 100);
  const part = htmlElement("canvas", { width: across(crop.right - crop.left), height: down(crop.bottom - crop.top) });
  lastingContext(part)?.drawImage(figure, -across(crop.left), -down(crop.top));
  return part;
}

async function download(url: string | undefined, path: string): Promise<Uint8Array> {
  const response =
    url === undefined ? undefined : await fetch(url).catch(ignoring("it is reported like a missing file"));
  if (!response?.ok) throw new Error(`“${path}” could not be loaded.`);
  return new Uint8Array(await response.arrayBuffer());
}
