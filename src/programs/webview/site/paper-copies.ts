// A member's own PDFs, by paper id. They are kept in IndexedDB, and never sent anywhere.
import { ignoring } from "#programs/wire/failures";
import type { DatabaseName, ObjectStoreName } from "#programs/wire/stored-keys";

const storeName: ObjectStoreName = "copies";

interface PaperCopies {
  get(paper: string): Promise<Blob | undefined>;
  /** Resolves to false if storage is disabled or full. The copy then lasts until the page closes. */
  set(paper: string, bytes: ArrayBuffer): Promise<boolean>;
  delete(paper: string): Promise<void>;
}

/** `site` is the site's base path, because all the projects on one github.io host share their storage. */
export function paperCopies(site: string): PaperCopies {
  const database: DatabaseName = `idsrg ${site} papers`;
  const loaded = new Map<string, Blob>();
  return {
    get: async (paper) => {
      if (!loaded.has(paper)) {
        const stored = await transact(database, "readonly", (store) => store.get(paper)).catch(
          ignoring("the browser may have no storage"),
        );
        if (stored instanceof ArrayBuffer) loaded.set(paper, new Blob([stored]));
      }
      return loaded.get(paper);
    },
    set: (paper, bytes) => {
      loaded.set(paper, new Blob([bytes]));
      // Safari's private windows cannot store a Blob.
      return transact(database, "readwrite", (store) => store.put(bytes, paper)).then(
        () => true,
        () => false,
      );
    },
    delete: async (paper) => {
      loaded.delete(paper);
      await transact(database, "readwrite", (store) => store.delete(paper)).catch(
        ignoring("the browser may have no storage"),
      );
    },
  };
}

/** Resolves to a request's result once its transaction has committed. */
async function transact(
  name: DatabaseName,
  mode: IDBTransactionMode,
  act: (store: IDBObjectStore) => IDBRequest,
): Promise<unknown> {
  const opening = indexedDB.open(name, 1);
  opening.addEventListener("upgradeneeded", () => opening.result.createObjectStore(storeName));
  await outcome(opening, "success", "error");
  try {
    const transaction = opening.result.transaction(storeName, mode);
    const request = act(transaction.objectStore(storeName));
    await outcome(transaction, "complete", "abort");
    return request.result;
  } finally {
    opening.result.close();
  }
}

const outcome = (operation: IDBRequest | IDBTransaction, success: string, failure: string): Promise<unknown> =>
  new Promise((resolve, reject) => {
    operation.addEventListener(success, resolve);
    operation.addEventListener(failure, () => reject(operation.error));
  });
