// Defines the built site's content security policy. The page carries it in a meta element, and a server can also send it as a
// header for each file. Vite's development server needs inline scripts and a socket, so it runs without a policy.

import { createHash } from 'node:crypto';

/**
 * The default policy: only the site's own files, and no network requests at run time. Inline styles are allowed because the
 * dialog libraries set some.
 */
const defaultPolicy = {
  'default-src': "'none'",
  'script-src': "'self'",
  'worker-src': "'self'",
  'style-src': "'self' 'unsafe-inline'",
  'img-src': "'self' data: blob:",
  'font-src': "'self'",
  'manifest-src': "'self'",
  'connect-src': "'none'",
  // For sandbox.html.
  'frame-src': "'self'",
  'base-uri': "'none'",
  'form-action': "'none'",
  // src/session/page/channel/trustedTypes.ts defines the only Trusted Types policy.
  'require-trusted-types-for': "'script'",
  'trusted-types': 'default',
};

/** @type {Readonly<Record<string, Partial<typeof defaultPolicy>>>} */
const exceptions = {
  // The example of a third-party page with embedded runs.
  'embed.html': { 'base-uri': "'self'" },
  // The service worker fetches the files that it caches.
  'serviceWorker.js': { 'connect-src': "'self'" },
};

/**
 * The policy for user code: it may be evaluated from a string, but can't reach the network. The frame and its workers inherit
 * this from sandbox.html.
 */
const sandboxed = {
  'default-src': "'none'",
  'script-src': "'unsafe-eval'",
  'worker-src': 'blob:',
  'frame-src': "'none'",
  'base-uri': "'none'",
  'form-action': "'none'",
};

/**
 * Returns the content security policy for one built file.
 * @param {string} path such as `index.html` or `assets/index-1a2b.js`
 * @param {string} text the file's contents; a page's inline scripts are allowed by their hash
 * @returns {string}
 */
export function contentPolicy(path, text) {
  const rules = path === 'sandbox.html' ? sandboxed : { ...defaultPolicy, ...exceptions[path] };
  const scripts = path.endsWith('.html') ? [rules['script-src'], ...inlineHashes(text)].join(' ') : rules['script-src'];
  return Object.entries({ ...rules, 'script-src': scripts })
    .map((rule) => rule.join(' '))
    .join('; ');
}

/** A browser's parser turns every line ending into LF before the script is hashed. @param {string} html */
function inlineHashes(html) {
  const scripts = [...html.replaceAll(/\r\n?/g, '\n').matchAll(/<script>([^]*?)<\/script>/g)];
  return scripts.map(([, text = '']) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
}

/** Returns the Vite plugin that adds the policy to index.html in the production build. */
export function contentPolicyPlugin() {
  return {
    name: 'content-policy',
    apply: /** @type {const} */ ('build'),
    /** @param {string} html */
    transformIndexHtml: (html) => [
      {
        tag: 'meta',
        attrs: { 'http-equiv': 'Content-Security-Policy', content: contentPolicy('index.html', html) },
        injectTo: /** @type {const} */ ('head-prepend'),
      },
    ],
  };
}
