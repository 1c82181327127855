/**
 * Installs a default Trusted Types policy that allows same-origin script URLs. Without it, workers can't be started from a plain
 * URL when the server enforces Trusted Types. Every module that starts a worker, on any thread, imports this one first.
 */
interface TrustedTypes {
  createPolicy(name: 'default', rules: { readonly createScriptURL: (address: string) => string | null }): unknown;
}

/**
 * Returns `address` if it has the same origin as `base`, and otherwise null, which makes the browser refuse it. An unparsable
 * address is let through, since it can't start anything.
 */
export function filterSameOriginUrl(address: string, base: string): string | null {
  return !URL.canParse(address, base) || new URL(address, base).origin === new URL(base).origin ? address : null;
}

const { trustedTypes } = globalThis as { readonly trustedTypes?: TrustedTypes };
try {
  trustedTypes?.createPolicy('default', { createScriptURL: (address) => filterSameOriginUrl(address, location.href) });
} catch {
  // The server forbids policies too. The code that starts a worker will get the browser's error.
}
