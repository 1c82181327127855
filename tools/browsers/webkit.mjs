// Lets Playwright drive the system's WebKit. WebKitGTK's driver only speaks W3C WebDriver, so this program translates the subset
// of WebDriver BiDi that the browser tests need.

import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startBidiServer, insertTextScript } from './bidiServer.mjs';
import { repaintScript, toExpression } from './realm.mjs';
import { uniqueId, UserContext } from './views.mjs';
import { startDriver } from './webDriver.mjs';

const home = process.argv[process.argv.indexOf('--profile') + 1] ?? '.';
if (process.argv.includes('--reduced-motion')) disableGtkAnimations();
const call = await startDriver(home);

startBidiServer((client) => {
  const commands = commandsFor((method, params) => client.tell({ type: 'event', method, params }));
  client.onCommand(async ({ id, method, params }) => {
    try {
      const command = commands[method];
      if (command === undefined) throw new Error(`unknown command: ${method}`);
      client.tell({ type: 'success', id, result: await command(params) });
    } catch (error) {
      const [code = 'unknown error', ...message] = (error instanceof Error ? error.message : String(error)).split(': ');
      client.tell({ type: 'error', id, error: code, message: message.join(': ') });
    }
  });
});

/** @param {import('./views.mjs').Emit} emit @returns {Record<string, (params: any) => unknown>} */
function commandsFor(emit) {
  /** @type {Map<string, UserContext>} */
  const visits = new Map();

  /** @param {string | undefined} id */
  const visitOf = (id) => {
    const visit = id === undefined ? undefined : visits.get(id);
    if (visit === undefined) throw new Error('no such user context');
    return visit;
  };
  /** @param {{ context: string }} params */
  const viewOf = ({ context }) => {
    const view = [...visits.values()].map(({ views }) => views.get(context)).find((found) => found !== undefined);
    if (view === undefined) throw new Error('no such frame');
    return view;
  };
  /** @param {any} params @returns {import('./realm.mjs').Call} */
  const callOf = ({ arguments: args = [], resultOwnership, serializationOptions }) => ({
    args,
    keep: resultOwnership === 'root',
    deep: serializationOptions?.maxObjectDepth !== 0,
  });
  const nothing = () => ({});

  return {
    'session.new': () => ({ sessionId: 'webkit', capabilities: { browserName: 'WebKit', browserVersion: 'WebKitGTK' } }),
    'session.subscribe': nothing,
    'browser.close': () => process.exit(),

    'browser.createUserContext': async () => {
      const { sessionId } = await call('POST', '/session', {
        capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': { binary: miniBrowser(), args: ['--automation'] } } },
      });
      const userContext = uniqueId('visit');
      const visit = new UserContext(userContext, (method, path, body) => call(method, `/session/${sessionId}${path}`, body), emit);
      // Tests have time limits of their own.
      await visit.call('POST', '/timeouts', { script: 600_000, pageLoad: 600_000 });
      visit.preloads.set('typing', insertTextScript);
      visits.set(userContext, visit);
      return { userContext };
    },
    'browser.removeUserContext': async ({ userContext }) => {
      const visit = visitOf(userContext);
      for (const view of visit.views.values()) if (view.parent === null) view.leave();
      visits.delete(userContext);
      // The driver crashes if a session ends during another command.
      await visit.inTurn(() => visit.call('DELETE', ''));
      return {};
    },
    'browser.setDownloadBehavior': nothing,

    'browsingContext.create': async ({ userContext }) => {
      const visit = visitOf(userContext);
      return { context: (await visit.inTurn(() => visit.open())).id };
    },
    'browsingContext.close': async (params) => {
      const view = viewOf(params);
      await view.visit.inTurn(async () => {
        await view.focus();
        view.leave();
        // Don't close the last window, which would end the browser.
        if (view.visit.views.size > 0) await view.visit.call('DELETE', '/window');
        view.visit.at = null;
      });
      return {};
    },
    'browsingContext.activate': nothing,
    'browsingContext.setViewport': async ({ viewport, userContexts = [], context }) => {
      for (const id of userContexts) visitOf(id).size = viewport;
      if (context === undefined) return {};
      const view = viewOf({ context });
      view.visit.size = viewport;
      await view.visit.inTurn(() => view.fit());
      return {};
    },
    'browsingContext.navigate': (params) => viewOf(params).go('/url', { url: params.url }),
    'browsingContext.reload': (params) => viewOf(params).go('/refresh'),
    'browsingContext.traverseHistory': (params) => viewOf(params).go(params.delta < 0 ? '/back' : '/forward'),
    'browsingContext.captureScreenshot': (params) => {
      const { window, visit } = viewOf(params);
      return visit.inTurn(async () => {
        await window.focus();
        await visit.script(repaintScript, true);
        const data = await visit.call('GET', '/screenshot');
        await visit.script(repaintScript, false);
        return { data };
      });
    },
    'browsingContext.locateNodes': async ({ context, locator }) => {
      const frame = { type: 'string', value: locator.value.context };
      const found = await viewOf({ context }).run('(name) => window.__bidi.frame(name)', { args: [frame], keep: true, deep: false });
      return { nodes: 'result' in found ? [found.result] : [] };
    },

    'script.evaluate': (params) => viewOf(params.target).run(`() => (${toExpression(params.expression)}\n)`, callOf(params)),
    'script.callFunction': (params) => viewOf(params.target).run(params.functionDeclaration, callOf(params)),
    'script.disown': nothing,
    'script.addPreloadScript': ({ functionDeclaration, userContexts = [], contexts = [] }) => {
      const script = uniqueId('script');
      for (const id of userContexts) visitOf(id).preloads.set(script, functionDeclaration);
      // A script for one page also runs in the other pages of its user context.
      for (const context of contexts) viewOf({ context }).visit.preloads.set(script, functionDeclaration);
      return { script };
    },

    'input.performActions': (params) => {
      const { window, visit } = viewOf(params);
      return visit.inTurn(async () => {
        await window.focus();
        await visit.call('POST', '/actions', { actions: params.actions });
        return {};
      });
    },
    'input.setFiles': (params) => {
      const view = viewOf(params);
      return view.visit.inTurn(async () => {
        const [id] = Object.values(await view.element(params.element.sharedId));
        await view.visit.call('POST', `/element/${id}/value`, { text: params.files.join('\n') });
        return {};
      });
    },

    // Playwright sends these before every test. They can be ignored, because the defaults already fit.
    'network.addIntercept': () => ({ intercept: uniqueId('intercept') }),
    'network.addDataCollector': () => ({ collector: uniqueId('collector') }),
    'network.setCacheBehavior': nothing,
    'emulation.setLocaleOverride': nothing,
    'emulation.setMediaFeaturesOverride': nothing,
    'emulation.setScreenOrientationOverride': nothing,
    'emulation.setScreenSettingsOverride': nothing,
  };
}

/** WebKitGTK takes `prefers-reduced-motion` from GTK's settings. */
function disableGtkAnimations() {
  for (const version of ['gtk-3.0', 'gtk-4.0']) {
    mkdirSync(join(home, version), { recursive: true });
    writeFileSync(join(home, version, 'settings.ini'), '[Settings]\ngtk-enable-animations=false\n');
  }
}

/** @returns {string} the browser that comes with the library, whatever machine and version this is */
function miniBrowser() {
  for (const machine of readdirSync('/usr/lib')) {
    for (const version of ['4.1', '6.0', '4.0']) {
      const path = join('/usr/lib', machine, `webkit2gtk-${version}`, 'MiniBrowser');
      if (existsSync(path)) return path;
    }
  }
  throw new Error('WebKitGTK has no MiniBrowser here.');
}
