// Adds a style sheet from the folder of the page's script.
import { getOrInsert } from "#base/maps";
import { htmlElement } from "./html-element";

const requests = new Map<string, Promise<unknown>>();

/** Never rejects. Does nothing if the page came with the style sheet. */
export const loadStyles = (file: string): Promise<unknown> =>
  getOrInsert(
    requests,
    file,
    () =>
      new Promise<unknown>((loaded) => {
        if (document.querySelector(`link[href$="/${file}"]`)) return loaded(undefined);
        const link = htmlElement("link", { rel: "stylesheet", href: new URL(file, import.meta.url).href });
        for (const event of ["load", "error"]) link.addEventListener(event, loaded);
        document.head.append(link);
      }),
  );
