// A notification turns `[label](command:…)` into a link that runs the command, so it must not quote a file as it is.

export const withoutLinks = (text: string): string => text.replaceAll("](", "] (");
