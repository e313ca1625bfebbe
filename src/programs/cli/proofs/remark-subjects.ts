// Lists the remarks of one file and their switches, each with its words. Nothing is run here.
import { splitIntoLines } from "#reading/markdown/block-model";
import { labHref } from "#reading/model/destination";
import { quotationOf } from "#reading/remarks/remark";
import type { OwnRemarks } from "#reading/remarks/remarks-problems";
import { labOf } from "#reading/model/scene";
import { quotedIn, type Subject } from "./subjects";

/** The index of a subject's scene is that of its remark. */
export function remarkSubjects({ remarks, lines, file, source }: OwnRemarks): readonly Subject[] {
  const written = splitIntoLines(source);
  return remarks.flatMap((remark, at): readonly Subject[] => {
    const { scene, fragments, symbols } = remark;
    const { cue: line = 0, quotation = 0, end = 0 } = lines.get(remark.id) ?? {};
    const { cue } = scene;
    const key = symbols.map(({ term, meaning }) => `${term}: ${meaning}`);
    const switches = scene.switches.map(({ lab, id, sentence }, rule): Subject => {
      const name = `${scene.id} rule:${lab}/${id}`;
      return { kind: "switch", id: name, file, lab, scene: at, rule, line: quotation, text: [sentence], quoted: [] };
    });
    return [
      {
        kind: "remark",
        id: cue.kind === "run" ? `${scene.id} ${labHref(cue.target)}` : scene.id,
        file,
        lab: labOf(cue),
        scene: at,
        line,
        watches: [...new Set(fragments.flatMap(({ watch }) => watch ?? []))],
        text: [`“${quotationOf(fragments)}”`, remark.text, ...key],
        quoted: quotedIn({ markdown: written.slice(quotation, end).join("\n"), start: quotation }),
      },
      ...switches,
    ];
  });
}
