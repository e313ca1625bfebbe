// "Explain this paper": gets a paper's commentary, one part after another, and saves each remark as it arrives. What is
// still to be written follows from what has been saved, so the work can be taken up again after any interruption.
import { formatCount } from "../../../base/text";
import type { TextSpan } from "../../../reading/anchors/searchable-text";
import {
  briefMarkdown,
  type CommentarySetting,
  readCommentaryReply,
  writeRemark,
} from "../../../reading/ask/commentary-reply";
import { type CommentaryRequest, commentaryRequests } from "../../../reading/ask/commentary-request";
import { locatePassage, locateRemarks } from "../../../reading/remarks/locate-remarks";
import { noRemarks, type WrittenRemark } from "../../../reading/remarks/remark";
import { ignoring } from "../../../wire/failures";
import { commentaryLengthMax, type LanguageModel } from "../../../wire/language-model";
import { announce, announceFailure, announceUnseen } from "../../ui/status";
import type { PaperProps } from "../step-props";
import { loadSource } from "./answer-source";
import { type ChatRequest, Exchange, pastedModel, type Prepared, roomIn } from "./exchange";
import { streamReply } from "./stream-reply";

type Editor = NonNullable<PaperProps["host"]["editor"]>;

interface Paper extends CommentarySetting {
  readonly title: string;
  readonly consentKey: string;
}

/** A reply that was cut off is continued unasked only if it got this far, since each request may cost something. */
const progressMin = 3;
/** A model may forget to say that it is done. It is if its remarks reach this share of their part. */
const coveredShare = 0.85;

const savedLater = ignoring("it is saved again, and reported, before the request is closed");

export class Explanation extends Exchange {
  readonly privacyNotice = "This paper is private, so it is not sent to a model.";
  /** The passages that have a remark. */
  #spans: readonly TextSpan[] = [];
  /** The passages whose remarks the reader has deleted. */
  #deleted: readonly TextSpan[] = [];
  /** The offset in the paper's text up to which replies have been complete. */
  #covered = 0;
  #needsBrief = true;
  #replyCount = 0;
  #droppedCount = 0;
  /** What has arrived but is not in the file yet, because saving is under way or has failed. */
  #unsaved: { brief: string | undefined; remarks: readonly WrittenRemark[] } = { brief: undefined, remarks: [] };
  #saving = Promise.resolve();
  #model = "";

  constructor(
    readonly subject: Pick<PaperProps, "path" | "reading" | "host">,
    readonly editor: Editor,
  ) {
    super(subject.host);
  }

  /** Whether everything that has arrived is in the file. */
  get isSaved(): boolean {
    return this.#unsaved.brief === undefined && this.#unsaved.remarks.length === 0;
  }

  /** Makes a last attempt to save what has arrived. */
  override close(): void {
    super.close();
    announceFailure(this.#save());
  }

  protected async prepare(): Promise<Prepared | undefined> {
    const { path, reading, host } = this.subject;
    const asked = { body: "", target: { session: path.session }, reading: reading.id };
    if ((await this.editor("isPrivateQuestion", asked)).isPrivate) return undefined;
    await this.#save();
    const { title, consentKey, pdf, menu, drafted = noRemarks } = await loadSource(undefined, reading.id, path, host);
    if (!pdf) throw new Error("This PDF has no text to send.");
    this.#spans = locateRemarks(drafted, pdf.passages).map(({ span }) => span);
    const { commentary } = await this.editor("commentary", { reading: reading.id });
    this.#deleted = (commentary?.deleted ?? []).flatMap((passage) => {
      const fragments = passage.split(" … ").map((words) => ({ words }));
      return locatePassage(fragments, pdf.passages)?.span ?? [];
    });
    this.#needsBrief &&= !drafted.brief;
    const figures = menu.filter(({ kind }) => kind === "figure");
    const paper = { ...pdf, title, consentKey, figures, steps: reading.steps };
    if (this.#requests(paper, Infinity).length === 0) await this.#finish();
    return {
      consentKey,
      contents: { title, hasPaper: true, extras: "" },
      send: (model, signal) => this.#send(paper, model, signal),
      forChat: () => this.#forChat(paper),
    };
  }

  get #from(): number {
    return Math.max(this.#covered, ...[...this.#spans, ...this.#deleted].map(({ end }) => end));
  }

  #requests({ passages, ...paper }: Paper, room: number): readonly CommentaryRequest[] {
    const subject = { ...paper, paper: passages.paper, from: this.#from, needsBrief: this.#needsBrief };
    const requests = commentaryRequests(subject, room);
    if (!requests) throw new Error(`${this.#model} cannot take enough text to explain a paper. Choose a larger model.`);
    return requests;
  }

  #partName({ length: left }: readonly CommentaryRequest[]): string | undefined {
    const count = this.#replyCount + left;
    return count > 1 ? `part ${this.#replyCount + 1} of ${count}` : undefined;
  }

  async #send(paper: Paper, model: LanguageModel, signal: AbortSignal): Promise<void> {
    this.#model = model.name;
    const requests = this.#requests(paper, roomIn(model));
    const [request] = requests;
    if (!request) return this.#finish();
    signal.throwIfAborted();
    this.phase.dispatch({ kind: "writing", model: model.name, text: "", scope: this.#partName(requests) });
    const take = this.#receiver(paper, request);
    const asked = { paper: paper.consentKey, id: model.id, text: request.text, isCommentary: true };
    const report = (text: string): void => void take(text, false);
    const reply = await streamReply(this.editor, asked, signal, report).finally(() => this.#save().catch(savedLater));
    const { added, isComplete } = take(reply, true);
    await this.#save();
    signal.throwIfAborted();
    if (!isComplete && added < progressMin)
      throw new Error(added > 0 ? `${model.name} stopped before the end.` : unusable(`${model.name}’s reply`));
    this.#replyCount++;
    return this.#send(paper, model, signal);
  }

  #forChat(paper: Paper): ChatRequest | undefined {
    const requests = this.#requests(paper, Infinity);
    const [request] = requests;
    if (!request) return undefined;
    const accept = (reply: string): string | undefined => {
      this.#model = pastedModel;
      const { added, isComplete } = this.#receiver(paper, request)(reply, true);
      if (added === 0 && !isComplete) return unusable("That text");
      this.#replyCount++;
      this.run((signal) =>
        this.#requests(paper, Infinity).length > 0 ? this.proceed("copy", signal) : this.#finish(),
      );
      return undefined;
    };
    return { text: request.text, part: this.#partName(requests), replyLengthMax: commentaryLengthMax, accept };
  }

  /** Returns a function that takes one request's reply so far, and saves whatever is new and complete in it. */
  #receiver(paper: Paper, { end, isExcerpt }: CommentaryRequest) {
    const from = this.#from;
    let readCount = 0;
    let added = 0;
    let hasBrief = false;
    return (text: string, isFinished: boolean) => {
      const { brief, remarks, hasEnded } = readCommentaryReply(text, isFinished);
      const markdown = this.#needsBrief && brief !== undefined ? briefMarkdown(brief, paper) : "";
      if (markdown !== "") {
        this.#unsaved.brief = isExcerpt ? `${markdown}\n\n${excerptNote}` : markdown;
        this.#needsBrief = false;
        hasBrief = true;
      }
      for (const source of remarks.slice(readCount)) added += Number(this.#add(source, paper));
      readCount = Math.max(readCount, remarks.length);
      this.#save().catch(savedLater);
      const isFarEnough = added > 0 && (hasEnded || this.#from - from >= coveredShare * (end - from));
      // A model may find nothing to say about one part, but not about a whole paper.
      const isSilent = hasEnded && remarks.length === 0 && this.#spans.length > 0;
      const isOnlyBrief = end === from;
      const isComplete = isFinished && (isOnlyBrief ? hasBrief : isFarEnough || isSilent);
      if (isComplete) this.#covered = end;
      return { added, isComplete };
    };
  }

  /** Returns false if the remark cannot be placed, or its passage has or had one already. */
  #add(source: string, paper: Paper): boolean {
    const remark = writeRemark(source, paper);
    if (!remark) this.#droppedCount++;
    if (!remark || this.#spans.some(({ start, end }) => start <= remark.span.start && remark.span.start < end))
      return false;
    const { span, ...written } = remark;
    if (this.#deleted.some(({ start, end }) => start < span.end && span.start < end)) return false;
    this.#spans = [...this.#spans, span];
    this.#unsaved.remarks = [...this.#unsaved.remarks, written];
    return true;
  }

  #save(isFinished = false): Promise<void> {
    const write = async (): Promise<void> => {
      if (this.isSaved && !isFinished) return;
      const { brief, remarks } = this.#unsaved;
      const reading = this.subject.reading.id;
      await this.editor("addToCommentary", { reading, model: this.#model, brief, remarks: [...remarks], isFinished });
      if (brief !== undefined) this.#unsaved.brief = undefined;
      this.#unsaved.remarks = this.#unsaved.remarks.slice(remarks.length);
    };
    return (this.#saving = this.#saving.then(write, write));
  }

  async #finish(): Promise<void> {
    await this.#save(true);
    const dropped = `${formatCount(this.#droppedCount, "more remark")} could not be placed in the paper.`;
    const count = `The commentary has ${formatCount(this.#spans.length, "remark")}.`;
    // The pane's foot has the count, but does not say what was dropped.
    if (this.#droppedCount > 0) announce(`${count} ${dropped}`);
    else announceUnseen(count);
    this.close();
  }
}

const excerptNote = "The model wrote this from the start and the end of the paper, because no more would fit.";
const unusable = (reply: string): string => `${reply} has no new remark on a passage of this paper.`;
