// The pane while the reader has a question of their own. It is set like a remark, whose title is that question.
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { isOwnPicture, pictureOf } from "#reading/ask/pictures";
import { turnsIn } from "#reading/model/asked-question";
import { castsFor } from "#reading/model/scene";
import type { PathStep } from "#reading/path/path";
import { turnStopId } from "#reading/path/talk";
import { isPrivateNote } from "#reading/publishing/privacy";
import { truncate } from "../../notes/note-card";
import { onFreeEscape } from "../../pane/free-escape";
import { openQuestionOf, type PaneQuestion } from "../../pane/state";
import { useSelected, useStore } from "../../platform/store";
import { TalkButton } from "../../ui/talk-item";
import { useLoaded } from "../../ui/use-loaded";
import { focusForward, type StepProps } from "../step-props";
import { AnswerFigure } from "./answer-picture";
import { passageOf } from "./answer-source";
import { AnswerView, focusAnswer } from "./answer-view";
import { WayBack } from "./evidence-views";
import { EvidenceVisit } from "./evidence-visit";
import { pageLabs, type Question } from "./question";
import { QuestionBox } from "./question-box";
import { RelatedList } from "./related-list";

export interface AnswerProps extends Pick<StepProps<PathStep>, "path" | "progress" | "update" | "host"> {
  /** What the reader has asked the pane to show. */
  readonly asked: PaneQuestion;
  readonly question: Question;
  /** Identifies the screen: by its reading, if it shows a paper. The answer closes when the reader goes to another. */
  readonly place: string | undefined;
}

export function AnswerPane(props: AnswerProps): JSX.Element {
  const { question, host, place } = props;
  const visit = useMemo(() => new EvidenceVisit(host), []);
  useStore(question.note.service);
  useStore(question.conversation);
  const isCovered = useSelected(host.pane.store, ({ content }) => content.kind === "run");
  const { value: firstSource } = useLoaded(() => question.source());
  const source = question.latestSource ?? firstSource;
  const { root, close } = usePaneLife(props, visit);
  const path = useMemo(() => ({ ...props.path, casts: castsFor(props.path, question.reading) }), [props.path]);
  const paper = useStore(host.papers.loads).get(place ?? "")?.paper;
  const { current, isOwn, isSaved, id } = question.note;
  return (
    <AnswerView
      {...{ root, close, isCovered }}
      thread={question}
      labs={pageLabs}
      take={(target) => host.pane.openLink(target)}
      consentKey={source?.consentKey}
      kept={isSaved ? "Your question is saved." : ""}
      paper={{ source, visit }}
      passage={truncate(passageOf(current, path))}
      action={(index) =>
        isOwn && !isPrivateNote(current) && <TalkButton stop={turnStopId(current.id, turnsIn(current.body), index)} />
      }
      related={(text, isFolded) => <RelatedList {...{ question, source, visit, text, isFolded }} />}
      picture={(reply, text, index) => {
        const picture = source && pictureOf(reply, source.menu);
        return (
          picture && (
            <AnswerFigure
              key={`${index} ${picture.id}`}
              {...props}
              {...{ path, picture, source }}
              isOwn={isOwnPicture(picture, text, reply)}
            />
          )
        );
      }}
      box={(box) =>
        (box.followUp ?? paper ?? box.stop) && (
          <QuestionBox {...box} {...{ host, paper }} note={isOwn && current.body !== "" ? id : undefined} />
        )
      }
    >
      <WayBack visit={visit} />
    </AnswerView>
  );
}

/** Gives the pane the focus, and closes it on Escape, on another screen, or when its note is deleted. */
function usePaneLife({ asked, question, place, host: { pane } }: AnswerProps, visit: EvidenceVisit) {
  const root = useRef<HTMLElement>(null);
  const dismiss = (): void => pane.store.dispatch({ kind: "answerDismissed" });
  const close = (): void => {
    dismiss();
    if (asked.resumes) return pane.store.dispatch({ kind: "resumed", run: asked.resumes });
    // The focus would unfold the card behind an answered question's mark.
    const card = `[data-note="${CSS.escape(asked.note.id)}"]:not(.notes-column .answered) [data-edit]`;
    const targets = [card, ".path-body .sheets"].flatMap((selector) => [
      ...document.querySelectorAll<HTMLElement>(selector),
    ]);
    const target = targets.find((each) => each.checkVisibility());
    if (target) target.focus({ preventScroll: true });
    else focusForward();
  };
  useLayoutEffect(() => focusAnswer(root.current, question), [asked]);
  useLayoutEffect(() => (pane.showsRun ? undefined : onFreeEscape(() => visit.goBack() || close())), [pane.showsRun]);
  const leave = (): void => {
    visit.end();
    // A meeting has no place for an answer.
    if (openQuestionOf(pane.state)?.note.id === asked.note.id) dismiss();
  };
  useLayoutEffect(() => leave, []);
  const origin = useRef(place).current;
  const { isDeleted } = question.note;
  useLayoutEffect(() => {
    const isAtEvidence = visit.wayBack.state !== undefined && place === question.reading;
    if (isDeleted || (place !== origin && !isAtEvidence)) dismiss();
  }, [place, isDeleted]);
  return { root, close };
}
