// Reads a listing's language from the markup that site generators and highlighters leave on it and around it.

const classPattern =
  /(?:^|\s)(?:lang(?:uage)?-|highlight-(?:source-)?|brush: ?|sourceCode |hljs |src-)([\w+#]{1,20})(?=$|[\s;])/g;

export function languageLabel(listing: Element): string | undefined {
  const { parentElement: parent } = listing;
  return [listing.querySelector("code"), listing, parent, parent?.parentElement]
    .flatMap((element) => [
      element?.getAttribute("data-lang") ?? element?.getAttribute("data-language") ?? "",
      ...[...(element?.getAttribute("class") ?? "").matchAll(classPattern)].map(([, name = ""]) => name),
    ])
    .find((name) => /^[\w+#]{1,20}$/.test(name));
}
