// What the glyphs of TeX's fonts stand for. Many PDFs do not say, or say it wrongly, so that "≠" is extracted as "=" or
// "6=", and "∞" as "1". The glyph's name, or its code in a known font, still tells.
import { memoize } from "#base/maps";

/** Stands for a symbol that could not be read. */
export const unknownSymbol = "\ufffd";

/** The slash that TeX prints before the relation that it negates. */
export const negation = "\u0338";

export interface PdfFont {
  readonly name: string;
  /** Set for a font of bitmaps or drawings, which has no meaningful name. */
  readonly isType3: boolean;
  /** The names that the file gives to codes. */
  readonly glyphNames: ReadonlyMap<number, string>;
  readonly widths: Readonly<Record<number, number | undefined>>;
}

export interface PdfGlyph {
  readonly code: number;
  /** The text that is extracted for it. */
  readonly text: string;
  /** Unless this is set, `text` is merely the code. */
  readonly isMapped: boolean;
}

type Encoding = readonly (readonly [name: string, text: string])[];

/** Takes the glyphs in the order of their codes, each as its text, a space and its name. */
const encoding = (glyphs: string): Encoding =>
  [...glyphs.matchAll(/(\S+) (\S+)/g)].map(([, text = "", name = ""]) => [name, text]);

const capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const alphabet = (texts: string, names = texts): string =>
  [...texts].map((text, at) => `${text} ${names[at]}`).join(" ");
const greekCapitals = "Γ Gamma Δ Delta Θ Theta Λ Lambda Ξ Xi Π Pi Σ Sigma Υ Upsilon Φ Phi Ψ Psi Ω Omega";

/** The start of OT1. */
const roman = encoding(`${greekCapitals} ff ff fi fi fl fl ffi ffi ffl ffl ı dotlessi`);

/** OML. */
const mathItalic = encoding(`${greekCapitals} α alpha β beta γ gamma δ delta ϵ epsilon1 ζ zeta η eta θ theta ι iota
  κ kappa λ lambda μ mu ν nu ξ xi π pi ρ rho σ sigma τ tau υ upsilon ϕ phi χ chi ψ psi ω omega ε epsilon ϑ theta1 ϖ pi1
  ϱ rho1 ς sigma1 φ phi1 ↼ arrowlefttophalf ↽ arrowleftbothalf ⇀ arrowrighttophalf ⇁ arrowrightbothalf ˓ arrowhookleft
  ˒ arrowhookright ▷ triangleright ◁ triangleleft ${alphabet("0123456789")} . period , comma < less / slash > greater
  ⋆ star ∂ partialdiff ${alphabet(capitals)} ♭ flat ♮ natural ♯ sharp ⌣ slurbelow ⌢ slurabove ℓ lscript
  ${alphabet(capitals.toLowerCase())} ı dotlessi ȷ dotlessj ℘ weierstrass \u20d7 vector`);

/** OMS. */
const mathSymbols = encoding(`− minus · periodcentered × multiply ∗ asteriskmath ÷ divide ⋄ diamondmath ± plusminus
  ∓ minusplus ⊕ circleplus ⊖ circleminus ⊗ circlemultiply ⊘ circledivide ⊙ circledot ◯ circlecopyrt ◦ openbullet
  • bullet ≍ equivasymptotic ≡ equivalence ⊆ reflexsubset ⊇ reflexsuperset ≤ lessequal ≥ greaterequal ⪯ precedesequal
  ⪰ followsequal ∼ similar ≈ approxequal ⊂ propersubset ⊃ propersuperset ≪ lessmuch ≫ greatermuch ≺ precedes ≻ follows
  ← arrowleft → arrowright ↑ arrowup ↓ arrowdown ↔ arrowboth ↗ arrownortheast ↘ arrowsoutheast ≃ similarequal
  ⇐ arrowdblleft ⇒ arrowdblright ⇑ arrowdblup ⇓ arrowdbldown ⇔ arrowdblboth ↖ arrownorthwest ↙ arrowsouthwest
  ∝ proportional ′ prime ∞ infinity ∈ element ∋ owner △ triangle ▽ triangleinv ${negation} negationslash ↦ mapsto
  ∀ universal ∃ existential ¬ logicalnot ∅ emptyset ℜ Rfractur ℑ Ifractur ⊤ latticetop ⊥ perpendicular ℵ aleph
  ${alphabet("𝒜ℬ𝒞𝒟ℰℱ𝒢ℋℐ𝒥𝒦ℒℳ𝒩𝒪𝒫𝒬ℛ𝒮𝒯𝒰𝒱𝒲𝒳𝒴𝒵", capitals)} ∪ union ∩ intersection ⊎ unionmulti ∧ logicaland
  ∨ logicalor ⊢ turnstileleft ⊣ turnstileright ⌊ floorleft ⌋ floorright ⌈ ceilingleft ⌉ ceilingright { braceleft
  } braceright ⟨ angbracketleft ⟩ angbracketright | bar ∥ bardbl ↕ arrowbothv ⇕ arrowdblbothv \\ backslash
  ≀ wreathproduct √ radical ⨿ coproduct ∇ nabla ∫ integral ⊔ unionsq ⊓ intersectionsq ⊑ subsetsqequal ⊒ supersetsqequal
  § section † dagger ‡ daggerdbl ¶ paragraph ♣ club ♢ diamond ♡ heart ♠ spade`);

/** The start of OMX: delimiters in several sizes, their parts, and large operators. Each name ends in its size. */
const mathExtension: Encoding = [
  ..."()[]⌊⌋⌈⌉{}⟨⟩|∥/\\()()[]⌊⌋⌈⌉{}⟨⟩/\\()[]⌊⌋⌈⌉{}⟨⟩/\\/\\",
  ..."⎛⎞⎡⎤⎣⎦⎢⎥⎧⎫⎩⎭⎨⎬⎪|⎝⎠⎜⎟⟨⟩⊔⊔∮∮⊙⊙⊕⊕⊗⊗∑∏∫⋃⋂⊎⋀⋁∑∏∫⋃⋂⊎⋀⋁∐∐ˆˆˆ˜˜˜[]⌊⌋⌈⌉{}√√√√",
].map((text) => ["", text]);

const blackboard = encoding(alphabet("𝔸𝔹ℂ𝔻𝔼𝔽𝔾ℍ𝕀𝕁𝕂𝕃𝕄ℕ𝕆ℙℚℝ𝕊𝕋𝕌𝕍𝕎𝕏𝕐ℤ", capitals));

const others = encoding(`( parenleft ) parenright [ bracketleft ] bracketright ∑ summation ∏ product ≜ defines □ square
  ⩽ lessorequalslant ⩾ greaterorequalslant ⇝ squiggleright ∄ notexistential`);

/** A single letter means something else in each font. */
const textByName = new Map([...roman, ...mathItalic, ...mathSymbols, ...others].filter(([name]) => name.length > 1));

const encodingsByFont: readonly (readonly [RegExp, Encoding])[] = [
  [/^(?:cmb?sy|LMMathSymbols|[tp]xb?sys?$)/i, mathSymbols],
  [/^(?:cmmi|LMMathItalic|r?[tp]xb?mi\d*$)/i, mathItalic],
  [/^(?:cmex|LMMathExtension|[tp]xexs?$)/i, mathExtension],
  [/^cm(?:r|bx|ti|ss|sl)/i, roman],
];

const symbolFont =
  /^(?:cmex|ms[ab]m|lasy|wasy|stmary|[tp]x(?:ex|sy)|mt2?(?:sy|ex)|AdvP4C4E(?:74|46)|AdvMT_?(?:SY|EX)|MathematicalPi|.*MathPi|MacmillanS[AB]M)/i;
/** Publishers' fonts, each with the characters that its brackets and operators are passed off as. */
const disguises: readonly (readonly [font: RegExp, text: RegExp])[] = [
  [symbolFont, /^[A-Za-z\dÀ-ÖØ-öø-ÿ¼½¡¿]$/],
  [/^(?:r?mtmi|mt2mi)/i, /^[./;:=]$/],
  [/^Adv/, /^[¼½ðÞþ]$/],
];
/** MathTime's font of symbols has these signs under their true names, and no commoner punctuation. */
const mathTimeSymbols = /^mt2?b?sy/i;
const mathTimeSigns = new Map(encoding("= equal + plus ; semicolon [ bracketleft ] bracketright"));
/** Some of ACM's PDFs map these glyphs to accented letters. */
const punctuation = new Map(encoding("“ quotedblleft ” quotedblright ‘ quoteleft ’ quoteright – endash — emdash"));
const unprintable = /[\p{Cc}\p{Co}\ufffd]/u;

/**
 * TeX's mathematical italic has its comma, full stop and slash where other fonts have ";", ":" and "=". Whatever such a
 * font is called, it seems to have a semicolon but no commoner punctuation.
 */
function isMathInDisguise({ isType3, glyphNames, widths }: PdfFont, { code, text }: PdfGlyph): boolean {
  const names = [...glyphNames.values()];
  const has = (character: string, name: string): boolean =>
    isType3 && text === String.fromCharCode(code) ? Boolean(widths[character.charCodeAt(0)]) : names.includes(name);
  return has(";", "semicolon") && !has(",", "comma") && !has(".", "period") && !has("(", "parenleft");
}

/** Returns the text that a glyph stands for. */
export function meaningOf(glyph: PdfGlyph, font: PdfFont): string {
  const { code, text, isMapped } = glyph;
  const family = font.name.replace(/^[A-Z]{6}\+/, "");
  const own = encodingsByFont.find(([pattern]) => pattern.test(family))?.[1];
  const name = font.glyphNames.get(code);
  const letters = /^msbm/i.test(family) ? blackboard : own;
  const named = letters?.find(([each]) => each === (name ?? text))?.[1];
  if (named !== undefined) return named;
  const sign = mathTimeSymbols.test(family) ? mathTimeSigns.get(name ?? "") : undefined;
  if (sign !== undefined) return sign;
  const mark = /^\p{L}$/u.test(text) ? punctuation.get(name ?? "") : undefined;
  if (mark !== undefined) return mark;
  if (name === "space" || (name === undefined && /^\s$/.test(text) && (isMapped || (code === 32 && !own)))) return " ";
  const known = textByName.get(name?.replace(/(?:[bB]igg?|text|display)$/, "") ?? "");
  const isDoubtful = !isMapped || unprintable.test(text);
  if (!own && /^[!-/:;=?@[-`{-~¡¿]$/.test(text) && isMathInDisguise(font, glyph)) return unknownSymbol;
  if (known !== undefined && (isDoubtful || own || symbolFont.test(family) || /^ff?[il]?$/.test(known))) return known;
  if (font.isType3 && text === String.fromCharCode(code) && !/^[a-z]{2,}$/i.test(name ?? ""))
    return bitmapMeaning(glyph, font);
  if (
    !own &&
    disguises.some(([pattern, shown]) => pattern.test(family) && shown.test(text)) &&
    (name === undefined || !textByName.has(name))
  )
    return unknownSymbol;
  // A font without names has kept its own codes, which the file may pass off as letters that the font does not have.
  const isCode =
    !isMapped ||
    unprintable.test(text) ||
    (text === String.fromCharCode(code) && own?.every(([, each]) => each !== text));
  const coded = name === undefined && isCode ? own?.[code]?.[1] : undefined;
  return coded ?? (unprintable.test(text) || (isCode && symbolFont.test(family)) ? unknownSymbol : text);
}

/** Old versions of Ghostscript number a font's bitmaps in order of use, from 0 and without long gaps. */
const isRenumbered = memoize((widths: PdfFont["widths"]): boolean => {
  const codes = Object.keys(widths)
    .map(Number)
    .filter((code) => widths[code]);
  // A font that was embedded whole has no gap either.
  const isWhole = codes.length >= 120 && codes.every((code, at) => at >= 120 || code === at);
  return codes.length >= 8 && !isWhole && codes.every((code, at) => code - (codes[at - 1] ?? 0) <= 8);
});

/** An old PDF has TeX's fonts as nameless bitmaps. Only the codes that a font uses, and their widths, show its kind. */
function bitmapMeaning({ code, text, isMapped }: PdfGlyph, { widths }: PdfFont): string {
  if (!isMapped && isRenumbered(widths)) return unknownSymbol;
  const widthOf = (character: string): number => widths[character.charCodeAt(0)] ?? 0;
  const hasAny = (characters: string): boolean => [...characters].some(widthOf);
  if (text === "6" && widthOf(text) === 0) return negation;
  // Mathematical fonts have their punctuation at other codes, and fonts of symbols have no small letters.
  const isProse = hasAny(",.-") && hasAny("aeot");
  const isSymbols = !hasAny("aot+") && mathSymbols.slice(0, 32).some((_, at) => widths[at]);
  if (isProse && code < 32) return roman[code >= 27 ? code - 16 : code]?.[1] ?? unknownSymbol;
  const isSlash = text === "=" && widthOf("=") < widthOf("n") && !isProse;
  return isSymbols || isSlash || unprintable.test(text) ? unknownSymbol : text;
}
