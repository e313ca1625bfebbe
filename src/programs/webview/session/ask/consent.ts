// The reader's consent to send a paper to a language model, and the menu item that withdraws it.
import { hashText } from "#reading/hash";
import type { languageModelContract } from "#programs/wire/language-model";
import type { RpcCall } from "#programs/wire/rpc";
import type { PaperState } from "../../pdf/paper-state";
import { createStore, useStore } from "../../platform/store";
import type { MenuItem } from "../../ui/menu";
import { announce, announceFailure } from "../../ui/status";
import { useLoaded } from "../../ui/use-loaded";

export interface ModelHost {
  /** Undefined on a website. */
  readonly editor: RpcCall<typeof languageModelContract> | undefined;
}

const consentChanges = createStore<number, void>(0, (count) => count + 1);

/** Identifies a PDF or, without one, a title. Pictures are sent too, so the text alone would not do. */
export const consentKeyOf = (paper: NonNullable<PaperState["content"]> | string): string =>
  hashText(typeof paper === "string" ? paper : `${paper.pdf.fingerprints.join(" ")}\n${paper.passages.paper.text}`);

/** `paper` is the paper's consent key. Without a model's `id`, consent is withdrawn. */
export async function setConsent({ editor }: ModelHost, paper: string, id?: string): Promise<void> {
  await editor?.("allowModel", { paper, id });
  consentChanges.dispatch();
}

/** Returns no item unless a model is allowed for the paper. `stop` ends a request that is in flight. */
export function useConsentItems(host: ModelHost, paper: string | undefined, stop?: () => void): readonly MenuItem[] {
  const { value } = useLoaded(
    async () => (paper === undefined ? undefined : host.editor?.("isModelAllowed", { paper })),
    `${paper} ${useStore(consentChanges)}`,
  );
  if (paper === undefined || !value?.isAllowed) return [];
  const withdraw = async (): Promise<void> => {
    stop?.();
    await setConsent(host, paper);
    announce("You will be asked before this paper is sent to a model again.");
  };
  return [{ title: "Change or stop using the model", choose: () => announceFailure(withdraw()) }];
}
