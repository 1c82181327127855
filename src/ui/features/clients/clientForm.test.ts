import { describe, expect, it } from 'vitest';
import { type AutoClientState, defaultAutoClientSettings } from '../../../trace/client.ts';
import { englishWords } from '../../../i18n/en/en.ts';
import { validateClientForm, defaultClientForm, nextClientName } from './clientForm.ts';

const client = (id: string, phase: AutoClientState['phase'] = 'thinks'): AutoClientState => ({
  id,
  settings: defaultAutoClientSettings,
  phase,
  target: 'S1',
  wakeAt: 1,
  timeoutAt: 1,
  operation: null,
  request: null,
});
const { forms } = englishWords;
const words = englishWords.clients.form;
const none = { clients: [], nodeIds: ['S1'] };
const form = defaultClientForm(none);

describe('the form of a client', () => {
  it('starts with the default settings and an unused name', () => {
    expect(validateClientForm(form, none, englishWords)).toEqual({ settings: defaultAutoClientSettings, errors: [], warnings: [] });
    expect(nextClientName({ clients: [client('c1'), client('c3')] })).toBe('c2');
  });

  it('turns what is typed into settings', () => {
    const typed = { ...form, reads: 'lease', session: false, loss: '12.5', timeout: '80', key: ' k ' } as const;
    expect(validateClientForm(typed, none, englishWords).settings).toMatchObject({
      reads: 'lease',
      session: false,
      loss: 0.125,
      timeoutMs: 80,
      key: 'k',
    });
  });

  it.each([
    [{ name: ' ' }, words.length(words.name.label, 32, 0)],
    [{ name: 'S1' }, words.nodeName('S1')],
    [{ key: '' }, words.length(words.key.label, 256, 0)],
    [{ loss: '101' }, forms.number({ where: words.loss.label, low: 0, high: 100, whole: false, unit: ' %', found: '101' })],
    [{ timeout: '0' }, forms.number({ where: words.timeout.label, low: 1, high: 60_000, whole: false, unit: ' ms', found: '0' })],
    [{ think: { low: '9', high: '3' } }, forms.lowAboveHigh(words.think.label, 9, 3)],
    [{ think: { low: '0', high: '0' }, latency: { low: '0', high: '0' } }, words.standsStill],
  ])('refuses %j', (typed, text) => {
    const { settings, errors } = validateClientForm({ ...form, ...typed }, none, englishWords);
    expect(settings).toBeNull();
    expect(errors.map((error) => error.text).join()).toContain(text);
  });

  it('warns of a timeout that is too short and of a name already in use', () => {
    expect(validateClientForm({ ...form, timeout: '20' }, none, englishWords).warnings).toMatchObject([{ field: 'timeout' }]);
    expect(validateClientForm({ ...form, name: 'c1' }, { ...none, clients: [client('c1')] }, englishWords).warnings).toMatchObject([
      { field: 'name' },
    ]);
    expect(validateClientForm({ ...form, name: 'c1' }, { ...none, clients: [client('c1', 'stopped')] }, englishWords).warnings).toEqual([]);
  });
});
