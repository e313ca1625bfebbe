// The host of a simulation on a website: alone in a tab, or embedded in another page.
import * as z from "zod/mini";
import { lastThreadIn, withThread } from "#reading/ask/saved-threads";
import { labCoreContract, labPageContract } from "#programs/wire/lab";
import { linkCharactersMax } from "#programs/wire/link-text";
import type { RpcHandlers, RpcPeer } from "#programs/wire/rpc";
import { runFenceCharactersMax, runFileExtension, writeRunFence, writeRunFile } from "#programs/wire/run-text";
import type { SimulationData } from "#programs/wire/site";
import { withAnchor } from "#programs/wire/site-links";
import { announceFailure } from "../ui/status";
import { copyToClipboard, downloadFile, loadUserCode, openInNewTab, openPaper } from "./browser";
import { copyEmbedding, lastRun, parseRunFragment, encodeRunFragment } from "./run-urls";
import { quietButton } from "../platform/html-element";
import { storedValue } from "../platform/stored";
import { connectToPage } from "./transports";

type LabHandlers = RpcHandlers<typeof labCoreContract>;

export function startSimulationHost(data: SimulationData): void {
  const isFramed = parent !== window;
  const questions = storedValue(`${location.pathname} questions`, z.string());
  const handlers: LabHandlers = {
    ready: async () => {
      const fragment = location.hash.slice(1);
      const last = lastRun.get();
      const saved = last?.fragment === fragment ? last.saved : null;
      const target = saved ? null : ((await parseRunFragment(fragment)) ?? { lab: data.id });
      if (target && target.lab !== data.id) throw new Error("This link is damaged: its run is of another simulation.");
      return { target, saved };
    },
    place: async (saved) => {
      const { run } = await page.call("shownRun", {});
      if (!run) return;
      const fragment = await encodeRunFragment(run);
      lastRun.set({ fragment, saved });
      history.replaceState(null, "", `#${fragment}`);
    },
    openSession: ({ session: name, anchor }) => {
      const path = data.sentences.some((sentence) => sentence.session === name) ? name : data.home;
      if (path === undefined) throw new Error("No session on this site explains this simulation.");
      if (isFramed) openInNewTab(withAnchor(data.root + path, anchor));
      else location.assign(withAnchor(data.root + path, anchor));
    },
    sentences: () => ({ sentences: data.sentences }),
    hasPaper: () => ({ has: data.paperUrl !== undefined }),
    openPaper: ({ place }) => openPaper(data.paperUrl, place),
    savedThread: () => ({ thread: lastThreadIn(questions.get() ?? "") }),
    saveThread: ({ base, thread }) => {
      if (!questions.set(withThread(questions.get() ?? "", base, thread)))
        throw new Error("This browser cannot store the answer. Copy it to keep it.");
    },
    ...shareHandlers,
    codeOf: ({ lab }) => loadUserCode(data.code, lab),
  };
  const page: RpcPeer<typeof labCoreContract, typeof labPageContract> = connectToPage(
    { serves: labCoreContract, calls: labPageContract, handlers },
    { getState: () => undefined, setState: () => {} },
  );
  addEventListener("hashchange", () => location.reload());
  document.querySelector(".no-script")?.remove();
  document.body.classList.toggle("framed", isFramed);
  const embed = quietButton("Embed", () => announceFailure(copyEmbedding(location.href, data.title)));
  document.querySelector(".site-bar nav")?.append(embed);
}

const extensions = { svg: "svg", png: "png", json: "trace.json", csv: "csv", shiviz: "log" } as const;

export const shareHandlers: Pick<LabHandlers, "share" | "exportAs" | "copy"> = {
  share: async ({ how, run, title }) => {
    if (how === "file") return { said: downloadFile(`${title}.${runFileExtension}`, writeRunFile(run, "website")) };
    const isLink = how === "link";
    const noun = isLink ? "link" : "code block";
    const text = isLink ? new URL(`#${await encodeRunFragment(run)}`, location.href).href : writeRunFence(run, title);
    const limit = isLink ? linkCharactersMax : runFenceCharactersMax;
    if (text.length > limit) return { said: `This run is too long for a ${noun}. Save the run instead.` };
    await copyToClipboard(text);
    return { said: `Copied the ${noun}.` };
  },
  exportAs: ({ kind, data, name }) => {
    const content = kind === "png" ? Uint8Array.from(atob(data), (character) => character.charCodeAt(0)) : data;
    return { said: downloadFile(`${name}.${extensions[kind]}`, content) };
  },
  copy: ({ text }) => copyToClipboard(text),
};
