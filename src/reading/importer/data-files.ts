// Jekyll and Hugo pages may load their schedule from a data file: "{% for talk in site.data.talks %}".

const kinds = ["yml", "yaml", "csv", "tsv"];

/**
 * Returns the candidate paths, relative to the site's root. In "talks.spring", "spring" may be a file in the folder
 * "talks", or a key in the file "talks".
 */
export function referencedDataFiles(source: string): readonly string[] {
  const names = [...source.matchAll(/\b(site\.data|site\.Data|hugo\.Data)\.([\w.-]*\w)/gi)].flatMap(
    ([, place = "", name = ""]) => {
      const folder = /site\.data/.test(place) ? "_data" : "data";
      const parts = name.split(".");
      return parts.map((_, keys) => [folder, ...parts.slice(0, parts.length - keys)].join("/"));
    },
  );
  return [...new Set(names)].flatMap((name) => kinds.map((kind) => `${name}.${kind}`));
}
