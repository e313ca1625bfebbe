// The paper in brief, with or without the PDF.
import type { JSX } from "preact";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { Brief } from "#reading/remarks/remark";
import { DraftedNotice } from "../drafted-notice";
import { rendered } from "../step-props";

export const BriefWords = ({ paragraphs, isDrafted, isPrivate }: Brief): JSX.Element => (
  <>
    <div class="remark paper-brief" {...shadingIf(isPrivate)}>
      <div {...rendered(`<p>${paragraphs.join("</p><p>")}</p>`)} />
    </div>
    {isDrafted && <DraftedNotice />}
  </>
);
