// Runs in the PDF worker, and lets the painter use the document that the page has opened there. The file is parsed
// once, and its fonts have the same names on both sides. This depends on the form of pdf.js's internal messages,
// so test/pages/pdf/painter.test.ts fails if an upgrade changes them.

interface Message {
  readonly sourceName?: string;
  readonly targetName?: string;
  readonly action?: string;
  readonly callbackId?: number;
  readonly callback?: number;
  readonly streamId?: number;
  readonly stream?: number;
  /** Its type depends on the action. */
  readonly data?: unknown;
  readonly chunk?: { readonly fnArray?: readonly number[]; readonly argsArray: readonly (readonly string[])[] };
}

const scope = globalThis as unknown as Worker;
const painter = "painter";
/** Keeps the two sides' streams and pages apart, since each side numbers its own from the start. */
const idOffset = 1e9;
/** pdf.js's `OPS.dependency` and `CallbackKind.DATA`. */
const dependency = 1;
const answered = 1;

/** The messages that name one side's object for a page, and the key under which their data has its id. */
const pageIdKeys: Readonly<Record<string, string | number>> = {
  GetOperatorList: "pageProxyId",
  CleanupPage: "pageProxyId",
  StartRenderPage: "pageProxyId",
  obj: 1,
};

function pageIdOf({ action = "", data }: Message): number | undefined {
  const key = pageIdKeys[action];
  return key === undefined ? undefined : (data as Readonly<Record<string, number>>)[key];
}

/** Returns a copy for the other side, with the ids of its stream and its page moved. */
function renumbered(message: Message, by: number, transfer: Transferable[] = []): Message {
  const copy = structuredClone(message, { transfer });
  const key = pageIdKeys[copy.action ?? ""];
  if (key !== undefined) Object.assign(copy.data as object, { [key]: (pageIdOf(copy) ?? 0) + by });
  return copy.streamId === undefined ? copy : { ...copy, streamId: copy.streamId + by };
}

/** Returns the painter's port to the parser, and a function that posts to the page. */
export function shareDocument() {
  const toPage = scope.postMessage.bind(scope) as (message: unknown, transfers?: Transferable[]) => void;
  const toParser = (data: Message): void =>
    queueMicrotask(() => scope.dispatchEvent(new MessageEvent("message", { data })));
  const port = new EventTarget();
  let opened: Message | undefined;
  let painterName = "";
  let isPainterReady = false;
  /** A font in the page's document lays all of its text out again, so the page gets only those that it asks for. */
  const withheld = new Map<string, Message>();
  /** What the page caused to be loaded before the painter had started. */
  const early: Message[] = [];
  const deliver = (data: Message): void =>
    queueMicrotask(() => port.dispatchEvent(new MessageEvent("message", { data })));
  const toPainter = (message: Message): void =>
    isPainterReady ? deliver({ ...message, targetName: painterName }) : void early.push(message);

  scope.postMessage = (message: Message, options?: unknown): void => {
    const { action, targetName, sourceName = "", callbackId } = message;
    const transfers = (options ?? []) as Transferable[];
    if (targetName === painter || (pageIdOf(message) ?? 0) >= idOffset)
      return toPainter(renumbered(message, -idOffset, transfers));
    if (action === "GetDoc") opened = structuredClone(message);
    // Neither side can copy an image for the other, so the parser decodes it again.
    if (action === "commonobj" && callbackId)
      return toParser({ targetName: sourceName, callback: answered, callbackId, data: null });
    if (action === "commonobj") {
      const [id, type] = message.data as readonly [string, string];
      // Operations use a glyph's outline or a pattern without naming it as a dependency.
      if (type === "FontPath" || type === "Pattern") toPage(message);
      else withheld.set(id, structuredClone(message));
      return toPainter(structuredClone(message, { transfer: transfers }));
    }
    message.chunk?.fnArray?.forEach((operation, at) => {
      for (const id of operation === dependency ? (message.chunk?.argsArray[at] ?? []) : []) {
        if (withheld.has(id)) toPage(withheld.get(id));
        withheld.delete(id);
      }
    });
    toPage(message, transfers);
  };

  const postMessage = (message: Message): void => {
    const { action, data, callbackId = 0 } = message;
    if (action === "configure") return;
    if (action === "GetDocRequest") {
      painterName = (data as { readonly docId: string }).docId;
      return deliver({ targetName: "main", callback: answered, callbackId, data: `${painterName}_worker` });
    }
    if (action === "Ready") {
      isPainterReady = true;
      return [opened ?? {}, ...early.splice(0)].forEach(toPainter);
    }
    toParser({ ...renumbered(message, idOffset), sourceName: painter, targetName: opened?.sourceName ?? "" });
  };
  return { port: Object.assign(port, { postMessage }), toPage };
}
