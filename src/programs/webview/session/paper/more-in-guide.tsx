// The passages of the written guide that cite a section of the paper.
import type { JSX } from "preact";
import type { ReadStep } from "#reading/path/path";
import { excerptHtml } from "../guide-excerpt";
import { renderedWithImages } from "../step-props";

export const MoreInGuide = ({ step: { passages = [] } }: { readonly step: ReadStep }): JSX.Element => (
  <div class="read-more">
    {passages.map((passage) => (
      <section key={passage.anchor}>
        <h2>{passage.title}</h2>
        <div class="note-body" {...renderedWithImages(excerptHtml(passage))} />
      </section>
    ))}
  </div>
);
