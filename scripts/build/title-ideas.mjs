// Extracts from the catalogue of ideas what is needed to recognise one in a title, so that no page waits for it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { root } from "../project.mjs";

/** Lists the ideas that have a clip. A name that needs other words near it is ambiguous, and so is an abbreviation. */
function titleIdeas() {
  const { ideas } = parse(readFileSync(join(root, "sessions/ideas.yaml"), "utf8"));
  return ideas
    .filter(({ clip }) => clip !== undefined)
    .map(({ title, clip, names, near = {}, unless = [], titles = [] }) => {
      const [lab, scenario] = clip.split(/[/#]/);
      const isAmbiguous = (name) => name.startsWith("=") || Object.hasOwn(near, name);
      return {
        title,
        target: { lab, scenario },
        names: [...names.filter((name) => !isAmbiguous(name)), ...titles.filter((name) => name.includes(" "))],
        ambiguous: [...names.filter(isAmbiguous), ...titles].map((name) => name.replace(/^=/, "")),
        unless,
      };
    });
}

export const moduleText = () => `export const titleIdeas = ${JSON.stringify(titleIdeas(), null, 2)};\n`;
