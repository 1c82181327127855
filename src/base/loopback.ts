/** Recognises host names and addresses that refer to the local machine. */

/** Returns true if `host` is a loopback host: 127.x.x.x, ::1, localhost or a subdomain of localhost. */
export function isLoopbackHost(host: string): boolean {
  return /^(127(\.\d+){3}|\[?::1\]?|(.+\.)?localhost\.?)$/i.test(host);
}
