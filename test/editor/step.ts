/** Runs one part of a longer test. If it fails, the error starts with its name. */
export async function step<T>(name: string, run: () => Promise<T> | T): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof Error) error.message = `In the step “${name}”: ${error.message}`;
    throw error;
  }
}
