// What the reader can do with remarks that a model has drafted: read, correct or delete them.
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { shadingIf } from "#reading/markdown/shading-plugin";
import type { Remark } from "#reading/remarks/remark";
import { useStore } from "../../platform/store";
import type { MenuItem } from "../../ui/menu";
import { announce, announceFailure } from "../../ui/status";
import { consentKeyOf, useConsentItems } from "../ask/consent";
import { DraftedNotice } from "../drafted-notice";
import { type PaperProps, rendered } from "../step-props";
import { CitedClaims } from "../ask/cited-claims";
import type { OfferProps } from "./commentary-offer";
import type { Annotations } from "./use-annotations";

type UnopenedProps = Pick<PaperProps, "paper"> & { readonly annotations: Annotations };

/** Only one remark opens on each screenful, so the answers of the others on it take the room that is left. */
export function UnopenedRemarks({ paper, annotations }: UnopenedProps): JSX.Element {
  const { listed, current, seen, held } = annotations;
  const unopened = listed.filter((each) => each.isDrafted && each !== current && !seen.includes(each.id));
  return (
    <>
      {unopened.map(({ id, scene, paragraphs, isPrivate }) => (
        <CitedClaims key={id} paper={paper} follow={(evidence) => held.follow(evidence, id)}>
          <div class="unopened-remark" {...shadingIf(isPrivate)}>
            <p>
              <b>{scene.headline}</b>
            </p>
            <div {...rendered(`<p>${paragraphs.join("</p><p>")}</p>`)} />
            <DraftedNotice />
          </div>
        </CitedClaims>
      ))}
    </>
  );
}

/** `shown` is the remark that has the pane, or else the brief if that has it. */
export function useDraftedItems(
  { reading, host, own, paper: viewer }: OfferProps,
  shown: Remark | "brief" | undefined,
): readonly MenuItem[] {
  const { editor } = host;
  const content = own.commentary && viewer.state.content;
  const consentKey = useMemo(() => content && consentKeyOf(content), [content]);
  const consentItems = useConsentItems(host, consentKey);
  const { commentaries, simulations } = host.conversations;
  const isBeingWritten = [useStore(commentaries), useStore(simulations)].some((work) => work.has(reading.id));
  if (!editor) return [];
  const paper = { reading: reading.id };
  const item = (title: string, act: () => Promise<unknown>): MenuItem => ({
    title,
    group: "draft",
    choose: () => announceFailure(act()),
  });
  const remove = async ({ id: remark }: Remark): Promise<void> => {
    await editor("deleteRemark", { ...paper, remark });
    const undo = { name: "Undo", act: () => announceFailure(editor("restoreRemark", paper)) };
    announce(own.commentary ? "Remark deleted." : "Remark deleted from the group’s file.", undo);
  };
  const ofShown =
    shown === "brief"
      ? [item("Correct the brief", () => editor("correctCommentary", paper))]
      : shown && [
          item("Correct this remark", () => editor("correctCommentary", { ...paper, remark: shown.id })),
          item("Delete this remark", () => remove(shown)),
        ];
  const isWritten = own.commentary && !isBeingWritten;
  const ofAll = isWritten && [
    ...consentItems.map((each) => ({ ...each, group: "draft" })),
    item("Delete the commentary…", () => editor("deleteCommentary", paper)),
  ];
  return [...(ofShown ?? []), ...(ofAll || [])];
}
