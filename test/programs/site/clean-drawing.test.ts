// A published drawing keeps only what draws it.
import { expect, it } from "vitest";
import { cleanDrawing } from "#programs/site/attachments/clean-drawing";

const clean = (svg: string): string | undefined => cleanDrawing(Buffer.from(svg))?.toString();
const inSvg = (content: string): string => `<svg xmlns="http://www.w3.org/2000/svg">${content}</svg>`;
const image = (type: string, content: string): string =>
  `<image href="data:image/${type};base64,${Buffer.from(content, "latin1").toString("base64")}"/>`;
const png = (...types: string[]): string =>
  `\x89PNG\r\n\x1A\n${types.map((type) => `\0\0\0\x03${type}abcCRC.`).join("")}`;

it("keeps shapes, text, styles, steps and the ids that are used", () => {
  const svg = inSvg(
    `<style><![CDATA[#b > text { fill: red }]]></style><marker id="a.1" refX="1"/>
    <g id="b" data-step="2-3"><path d="M0 0" marker-end="url(#a.1)" stroke-width='2'/><text x="1">Δ &lt; 2</text></g>
    <foreignObject><div xmlns="http://www.w3.org/1999/xhtml" style="color: red">Leader<br/></div></foreignObject>`,
  );
  expect(clean(svg)).toBe(svg);
});

it.each([
  ['<g content="&lt;mxfile&gt;" inkscape:export-filename="C:\\Users\\a" id="Our_cluster" data-name="a"/>', "<g/>"],
  ["<metadata><rdf:RDF><text>a</text></rdf:RDF></metadata><desc>a</desc><title>a</title><!-- a --><?app a?>", ""],
  ['<g inkscape:groupmode="layer" style="display:none"><text>a</text></g>', ""],
  ["<style>/* a */g{}</style>", "<style>g{}</style>"],
  ['<image xlink:href="file:///home/a/b.png"/>', "<image/>"],
  [image("png", png("IHDR", "eXIf", "IEND")), image("png", png("IHDR", "IEND"))],
  [image("svg+xml", inSvg("<desc>a</desc>")), image("svg+xml", inSvg(""))],
  [image("tiff", "II*\0GPS"), '<image href=""/>'],
])("reduces %s", (written, published) => expect(clean(inSvg(written))).toBe(inSvg(published)));

it.each([
  ['<g display="none"><text>a</text></g>', ""],
  ['<text style="fill: red; display: none">a</text>', ""],
  ['<text opacity="0.0">a</text><text opacity="0.05">b</text>', '<text opacity="0.05">b</text>'],
  ['<text>a<tspan visibility="hidden">b</tspan></text>', "<text>a</text>"],
  [
    '<style>g .a{display:none}</style><g><a><text class="b a">a</text></a></g>',
    "<style>g .a{display:none}</style><g><a></a></g>",
  ],
  ['<defs><text id="a">a</text></defs><symbol><text>b</text></symbol>', ""],
  ['<defs><text id="a">a</text></defs><use href="#a" display="none"/>', ""],
  [
    '<g visibility="hidden"><text>a</text><text visibility="visible">b</text></g>',
    '<g visibility="hidden"><text visibility="visible">b</text></g>',
  ],
  [
    '<g display="none"><style>g{}</style><text>a</text><text id="b">b</text></g><use href="#b"/>',
    '<g display="none"><style>g{}</style><text id="b">b</text></g><use href="#b"/>',
  ],
])("removes what %s does not display", (written, published) => expect(clean(inSvg(written))).toBe(inSvg(published)));

// Any of these may cover something else.
it.each([
  '<style>.a{display:inline}</style><rect class="a" display="none"/>',
  '<style>#b{display:inline}.a{display:none}</style><rect id="b" class="a"/>',
  '<style>rect{display:inline!important}</style><rect style="display:none"/>',
  '<style>.a{display:none}@media (prefers-color-scheme:dark){.a{display:inline}}</style><rect class="a"/>',
  '<style>@media print{.a{display:none}}g .a,.a:hover{display:none}</style><rect class="a"/>',
  '<style>.a{opacity:0;animation:b 1s forwards}</style><rect class="a"/>',
  '<rect opacity="0"><animate attributeName="opacity" to="1"/></rect>',
  '<defs><clipPath id="a"><rect opacity="0"/></clipPath><g id="b" clip-path="url(#a)"/></defs><use href="#b"/>',
  `<defs><pattern id="a"><rect/></pattern></defs><rect style="fill:url(&quot;#a&quot;)"/>`,
])("keeps all of %s", (content) => expect(clean(inSvg(content))).toBe(inSvg(content)));

it("keeps SVG's and XLink's names under any prefix", () => {
  const svg = `<a:svg xmlns:a="http://www.w3.org/2000/svg" xmlns:b="http://www.w3.org/1999/xlink"><a:use b:href="#c"/></a:svg>`;
  expect(clean(svg)).toBe(svg);
});

it("expands the entities that it stops declaring", () =>
  expect(clean('<!DOCTYPE svg [<!ENTITY ns "http://www.w3.org/2000/svg">]><svg xmlns="&ns;"></svg>')).toBe(inSvg("")));

it.each(["<svg><g></svg>", "<svg a=b></svg>", "<svg>"])("refuses %s", (svg) => expect(clean(svg)).toBeUndefined());
