// Answers the host's requests about articles from a bundle that is loaded on demand.
import type { articlePageContract } from "#programs/wire/article";
import type { RpcHandlers } from "#programs/wire/rpc";
import { importWithRetry } from "../platform/import-with-retry";
import type * as Tools from "./article";

const loadTools = (): Promise<typeof Tools> => importWithRetry(() => import("./article"));

export const articleHandlers: RpcHandlers<typeof articlePageContract> = {
  findArticle: async (page) => (await loadTools()).findArticle(page),
  typesetArticles: async (set) => ({ bytes: await (await loadTools()).typesetArticles(set) }),
};
