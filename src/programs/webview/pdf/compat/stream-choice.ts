// Earlier releases stored the choice of one column among the other choices of layout.
import * as z from "zod/mini";
import { storedValue } from "../../platform/stored";

export const earlierStreamChoice = (): boolean | undefined =>
  storedValue("paper layout", z.object({ isStream: z.optional(z.boolean()) })).get()?.isStream;
