// Finds details that rarely belong on a public website: email addresses, telephone numbers and internal links.

const email = /[\w.+'-]{1,64}@[\w-]+(?:\.[\w-]+)*\.[a-z][\w-]*/gi;
/** A group publishes its own address on purpose, and a repository's is no person's. */
const listAddress = /^git@|^(?:[\w.+-]*[.-])?(?:group|club|seminar)@|@(?:lists\.|googlegroups\.com$|groups\.io$)/i;
const url = /https?:\/\/([^\s/:?#)\]>]+)[^\s)\]>]*/gi;
const internalHost =
  /^(?!localhost$)[^.]+$|^(?:wiki|intranet|confluence|jira|10|192\.168)\.(?!.*\.org$)|(?:^|\.)(?:internal|corp|local|lan|intra)(?:\.|$)|(?:atlassian\.net|sharepoint\.com|notion\.so|(?<!^join\.)slack\.com)$/i;
/** Public groups share their slides and sign-up sheets on the same host. */
const sharedDocument = /^https:\/\/docs\.google\.com\/document\//i;
/** An international number, a national one with a leading zero, or a North American one. */
const telephone = /(?<![\w.-])(?:(?:\+|\(?00?)[1-9](?:[ ()/-]{0,2}\d){7,13}|\(?\d{3}\)?[ .-]\d{3}[ .-]\d{4})(?!\w)/g;

export function findContactDetails(text: string): readonly string[] {
  const links = [...text.matchAll(url)].flatMap(([link, host = ""]) =>
    internalHost.test(host) || sharedDocument.test(link) ? link : [],
  );
  const rest = text.replace(url, " ").replace(/\b\d\d?[/-]\d\d?[/-]\d{4}\b/g, "…");
  const addresses = rest.includes("@") ? (rest.match(email) ?? []).filter((each) => !listAddress.test(each)) : [];
  return [...new Set([...addresses, ...(rest.match(telephone) ?? []), ...links])];
}
