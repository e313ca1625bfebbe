// A tiny guest program, whose result depends on the instruction at which a timer interrupt lands (VMware FT, §2.1).

export type Instruction = "lock" | "busy" | "add" | "refuse" | "timer";

/** The number of instructions that the primary has executed when its timer fires. */
export const primaryInterruptAt = 1;

/**
 * Returns the instructions that serve one request. The request locks the list and adds its item. The interrupt starts a
 * job that takes the lock if it is free, and a request that finds it taken is refused.
 */
export function runGuest({ interruptAt }: { readonly interruptAt: number }): readonly Instruction[] {
  const request: readonly Instruction[] = interruptAt > 0 ? ["lock", "add"] : ["busy", "refuse"];
  return request.toSpliced(interruptAt, 0, "timer");
}
