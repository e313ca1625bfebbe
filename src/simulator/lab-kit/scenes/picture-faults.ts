// Finds the faults in a clip's pictures that its author cannot see in the code: text for which a small pane has no
// room, and messages that are labelled with the name of their type.
import { uniqueBy } from "#base/maps";
import type { Packet } from "#simulator/kernel/world";
import type { Mark, Notice } from "#simulator/views/diagram/board/contract";
import { allMarks, isNode } from "#simulator/views/diagram/board/tree";
import { isVisibleValue, type Keyframe } from "#simulator/views/diagram/keyframe";
import type { Size } from "#simulator/views/draw/geometry";
import { plainText } from "#simulator/views/draw/rich-text";
import { applyVocabulary } from "#simulator/views/presenter";
import { type Clip, stopsOf } from "../story/clip";
import { diagramSourceOf } from "../story/diagram-of-run";
import { reelOf } from "../story/reel";

export interface PictureFault {
  readonly kind: "dropped text" | "unlabelled message";
  /** The id of the mark, or the type of the message. */
  readonly subject: string;
  /** The first state whose picture has the fault. */
  readonly state: number;
  /** Describes the fault and its remedy, for the simulation's author. */
  readonly message: string;
}

/** The size of a remark's picture on a small laptop, in pixels. */
const PANE: Size = { width: 500, height: 400 };

interface DeclaredText {
  readonly id: string;
  readonly field: string;
  /** The start of the keys of the shapes that draw the text. */
  readonly key: string;
  /** The text, and then any shorter form that may replace it. */
  readonly forms: readonly (string | undefined)[];
}

function declaredTexts(mark: Mark): readonly DeclaredText[] {
  if (!("id" in mark) || mark.id === undefined) return [];
  const { id } = mark;
  const declare = (field: string, part: string, ...forms: DeclaredText["forms"]): DeclaredText => ({
    id,
    field,
    key: `${id} ${part}`,
    forms,
  });
  const ofNotice = (part: string, { text, detail }: Notice): readonly DeclaredText[] => [
    declare("screen", part, text),
    declare("screen's detail", part, detail),
  ];
  // A person's role, and an empty store's, are set in one block with the name.
  if (isNode(mark)) {
    const hasOneBlock = mark.kind === "person" || (mark.kind === "store" && !mark.holds);
    return [declare("name", "name", mark.name ?? id), declare("role", hasOneBlock ? "" : "role", mark.role)];
  }
  if (mark.kind === "cell" || mark.kind === "label")
    return [declare("text", "text", mark.text, mark.short), declare("detail", "text", mark.detail)];
  if (mark.kind === "message")
    return [declare("text", "text", mark.text, mark.short), declare("detail", "detail", mark.detail)];
  if (mark.kind !== "phone") return [];
  const { screen, status, button } = mark;
  // Earlier messages scroll off a phone, as they would off a real one.
  const latest = "messages" in screen ? screen.messages.at(-1) : undefined;
  return [
    ...("text" in screen ? ofNotice("notice", screen) : []),
    ...(latest ? ofNotice("message", latest) : []),
    button === undefined
      ? declare("status", "status", status?.text, status?.short)
      : declare("button", "status", button),
  ];
}

/** Lines may break anywhere, so texts are compared without their spaces. */
const withoutSpaces = (text: string): string => plainText(text).replaceAll(/\s/g, "");

function droppedTexts(clip: Clip, state: number, { bodies }: Keyframe): readonly PictureFault[] {
  const { picture } = diagramSourceOf({ ...clip, cursor: state });
  const isDrawn = ({ key, forms }: DeclaredText): boolean => {
    const lines = bodies.flatMap((shape) => (shape.kind === "text" && shape.key.startsWith(key) ? shape.text : []));
    const drawn = withoutSpaces(lines.join(""));
    return forms.some(
      (form) => form !== undefined && drawn.includes(withoutSpaces(applyVocabulary(form, clip.lab.presenter))),
    );
  };
  return (picture ? allMarks(picture.root) : [])
    .flatMap(declaredTexts)
    .filter((declared) => declared.forms[0] && !isDrawn(declared))
    .map(({ id, field, forms: [text] }) => ({
      kind: "dropped text",
      subject: id,
      state,
      message: `A picture of ${PANE.width}×${PANE.height} pixels has no room for “${text}”, the ${field} of “${id}”. Shorten it, or draw fewer things beside it.`,
    }));
}

function unlabelledMessages(clip: Clip, state: number, { wave, dots, past }: Keyframe): readonly PictureFault[] {
  const { presenter } = clip.lab;
  const { picture } = diagramSourceOf({ ...clip, cursor: state });
  const hasWords = ({ message, from, to, id }: Packet<unknown>): boolean =>
    (picture?.message?.(message, from, to, id)?.text ?? presenter.message(message).says) !== undefined;
  const labelled = [...wave.travellers, ...dots.filter(isVisibleValue)].filter(({ hasCard }) => !hasCard);
  return [...labelled, ...past]
    .filter(({ packet }) => !hasWords(packet))
    .map(({ packet }) => presenter.message(packet.message).term)
    .map((term) => ({
      kind: "unlabelled message",
      subject: term,
      state,
      message: `The picture labels a message with its type, “${term}”. Return { says } for it from “label”, in two or three plain words.`,
    }));
}

/**
 * Checks every picture at which a clip can stop, and reports each mark or type of message once. A clip that hides part
 * of its picture has no faults.
 */
export function findPictureFaults(clip: Clip): readonly PictureFault[] {
  if (clip.staging.hidden?.length) return [];
  const reel = reelOf(clip, PANE);
  const faults = stopsOf(clip).flatMap((state, stop) => [
    ...droppedTexts(clip, state, reel.keyframe(stop)),
    ...unlabelledMessages(clip, state, reel.keyframe(stop)),
  ]);
  return uniqueBy(faults, ({ kind, subject }) => `${kind} ${subject}`);
}
