/** Defines the form that adds an automatic client: its fields, their defaults and their validation. */
import type { ReadMode } from '../../../raft/types.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { hasNonzeroClientDelay } from '../../../simulation/clients.ts';
import { type AutoClientSettings, defaultAutoClientSettings } from '../../../trace/client.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import type { LazyDialogWords } from '../../../i18n/catalogue.ts';
import {
  type FormFieldError,
  FormValidator,
  type NumberBounds,
  type NumberRangeDraft,
  toNumberRangeDraft,
} from '../../state/formDrafts.ts';

/** The fields of the Add client form as typed, before validation. Numbers are kept as strings. */
export interface ClientFormValues {
  readonly name: string;
  readonly does: AutoClientSettings['does'];
  readonly key: string;
  /** The read mode, or `'never'` for a client that only writes. */
  readonly reads: ReadMode | 'never';
  readonly session: boolean;
  readonly think: NumberRangeDraft;
  readonly latency: NumberRangeDraft;
  readonly timeout: string;
  /** Message loss, in percent. */
  readonly loss: string;
}

export type ClientFormFieldName = keyof ClientFormValues;

/** The result of validating the Add client form. */
export interface ClientFormValidation {
  /** The parsed settings, or null if there are errors. */
  readonly settings: AutoClientSettings | null;
  readonly errors: readonly FormFieldError<ClientFormFieldName>[];
  /** Remarks on values that are allowed but probably unintended. */
  readonly warnings: readonly FormFieldError<ClientFormFieldName>[];
}

const MS_BOUNDS: NumberBounds = { low: 0, high: 60_000, whole: false, unit: ' ms' };
const MAX_KEY_LENGTH = 256;

/** Returns the form for a new automatic client, with default values and an unused client name. */
export function defaultClientForm(frame: Pick<Frame, 'clients'>): ClientFormValues {
  const { does, key, reads, session, thinkMs, latencyMs, timeoutMs, loss } = defaultAutoClientSettings;
  return {
    name: nextClientName(frame),
    does,
    key,
    reads: reads ?? 'never',
    session,
    think: toNumberRangeDraft(thinkMs),
    latency: toNumberRangeDraft(latencyMs),
    timeout: String(timeoutMs),
    loss: String(loss * 100),
  };
}

/** Returns the first of `c1`, `c2`, … that no client uses. */
export function nextClientName({ clients }: Pick<Frame, 'clients'>): string {
  const taken = new Set(clients.map(({ id }) => id));
  for (let number = 1; ; number += 1) if (!taken.has(`c${number}`)) return `c${number}`;
}

/** Validates every field and, if there are no errors, returns the client's settings. */
export function validateClientForm(
  form: ClientFormValues,
  { clients, nodeIds }: Pick<Frame, 'clients'> & { readonly nodeIds: readonly string[] },
  { forms, clients: { form: words } }: Pick<LazyDialogWords, 'forms' | 'clients'>,
): ClientFormValidation {
  const remarks = new FormValidator<ClientFormFieldName>(forms);
  const name = form.name.trim();
  const acting = clients.some(({ id, phase }) => id === name && phase !== 'stopped');
  const key = form.key.trim();
  if (name.length < 1 || name.length > NODE_ID_MAX)
    remarks.errors.push({ field: 'name', text: words.length(words.name.label, NODE_ID_MAX, name.length) });
  if (nodeIds.includes(name)) remarks.errors.push({ field: 'name', text: words.nodeName(name) });
  if (key.length < 1 || key.length > MAX_KEY_LENGTH)
    remarks.errors.push({ field: 'key', text: words.length(words.key.label, MAX_KEY_LENGTH, key.length) });
  const thinkMs = remarks.range('think', words.think.label, form.think, MS_BOUNDS);
  const latencyMs = remarks.range('latency', words.latency.label, form.latency, MS_BOUNDS);
  const timeoutMs = remarks.number('timeout', words.timeout.label, form.timeout, { ...MS_BOUNDS, low: 1 });
  const loss = remarks.number('loss', words.loss.label, form.loss, { low: 0, high: 100, whole: false, unit: ' %' });
  if (!Number.isNaN(thinkMs[1] + latencyMs[1]) && !hasNonzeroClientDelay({ thinkMs, latencyMs })) {
    remarks.errors.push({ field: 'think', text: words.standsStill });
  }
  const { errors } = remarks;
  const warnings: FormFieldError<ClientFormFieldName>[] = [];
  if (timeoutMs <= 2 * latencyMs[1]) {
    warnings.push({ field: 'timeout', text: words.alwaysLate(2 * latencyMs[1]) });
  }
  if (acting) warnings.push({ field: 'name', text: words.actsAlready(name) });
  if (errors.length > 0) return { settings: null, errors, warnings };
  const { does, session, reads } = form;
  return {
    settings: {
      does,
      key,
      reads: reads === 'never' ? null : reads,
      session,
      thinkMs,
      latencyMs,
      timeoutMs,
      loss: loss / 100,
      remembers: true,
    },
    errors,
    warnings,
  };
}
