// The pictures in a season's shared notes. One is published only if published text shows it, and only from the group's
// own folder of pictures.
import { existsSync, lstatSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isomorphicDecode } from "@exodus/bytes/encoding-lite.js";
import { pictureIdIn, pictureNameIn } from "#reading/notes/picture-names";
import { withoutMetadata } from "./image-metadata";
import { formatSize } from "./season-files";

export class NotePictures {
  /** These fill up as notes are rendered. The map's keys are paths from the folder of the season's pages. */
  readonly copies = new Map<string, Uint8Array>();
  readonly descriptions: string[] = [];
  readonly warnings = new Set<string>();
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the picture's URL from a session's page. If it cannot be published, a warning gives the reason. */
  publish(written: string, author: string | undefined): string | undefined {
    const name = pictureNameIn(written);
    const url = `pictures/${name}`;
    if (this.copies.has(url)) return url;
    const bytes = this.#read(name);
    if (typeof bytes === "string")
      return void this.warnings.add(`“${written}” in a note (${author}) is left out: ${bytes}`);
    this.copies.set(url, bytes);
    this.descriptions.push(`The picture ${name} in a note (${author}, ${formatSize(bytes.length)})`);
    return url;
  }

  /** Returns the picture without its metadata, or the reason for refusing it. */
  #read(name: string): Uint8Array | string {
    if (pictureIdIn(name) === undefined) return "only a picture that was pasted into a note is published.";
    const file = join(this.#folder, name);
    // A symbolic link could stand in for a private file.
    if (!existsSync(file) || !lstatSync(file).isFile() || !lstatSync(this.#folder).isDirectory())
      return `it is not a file in ${this.#folder}.`;
    const bytes = readFileSync(file);
    return (isomorphicDecode(bytes.subarray(1, 4)) === "PNG" && withoutMetadata(bytes)) || "it is damaged.";
  }
}
