// Recognises the address of a page that asks the reader to sign in or to give consent.

const gateHost = /^(?:log[io]n|signin|sso|idp|auth|accounts?|consent)\./;
const gatePath =
  /\/(?:log[-_]?[io]n|wp-login|sign[-_]?in|sso|idp|saml2?|authori[sz]e|consent|cookie[-_]?(?:consent|wall))(?:[/.;]|$)/i;

export function isGateUrl(url: string): boolean {
  const { hostname, pathname } = new URL(url);
  return gateHost.test(hostname) || gatePath.test(pathname);
}
