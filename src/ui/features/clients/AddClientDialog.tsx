// Renders the dialog that adds an automatic client: a simulated client that keeps sending requests by itself (paper §8, thesis
// §6.3).

import { type FormEvent, useState } from 'react';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import { ruleByReadMode } from '../../../session/facts/readModeRules.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { InputField, RangeField, Switch, ChoiceField } from '../../components/Field.tsx';
import { PaperSectionTag } from '../../components/InlineMarks.tsx';
import { translateToPageLanguage, useLazyDialogWords } from '../../state/language.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { showPanelBesideStage } from '../../state/uiStore.ts';
import styles from './AddClientDialog.module.css';
import { bindFields } from '../../state/formDrafts.ts';
import { type ClientFormValues, type ClientFormValidation, defaultClientForm, validateClientForm } from './clientForm.ts';

const workloads: readonly ClientFormValues['does'][] = ['append', 'set', 'mixed'];
const readChoices = ['never', ...Object.keys(ruleByReadMode)] as readonly ClientFormValues['reads'][];

interface ClientFormPartProps {
  form: ClientFormValues;
  checked: ClientFormValidation;
  change: (is: Partial<ClientFormValues>) => void;
}

/** Lets the user configure an automatic client (its workload and its timing) and start it. */
export function AddClientDialog({ onClose }: { onClose: () => void }) {
  const { clients, forms } = useLazyDialogWords();
  const { form: words, add } = clients;
  const cluster = useCluster();
  const existing = useClusterState((state) => state.frame.clients);
  const nodeIds = useClusterState((state) => state.frame.nodes.map(({ id }) => id), 'shallow');
  const manual = useClusterState((state) => state.frame.network.mode === 'manual');
  const [edits, setEdits] = useState<Partial<ClientFormValues>>({});
  // The default name follows the run, because the client that was added last may start only after this dialog has opened.
  const form = { ...defaultClientForm({ clients: existing }), ...edits };
  const checked = validateClientForm(form, { clients: existing, nodeIds }, { forms, clients });
  const change = (is: Partial<ClientFormValues>) => setEdits((before) => ({ ...before, ...is }));
  const parts = { form, checked, change };
  const start = (event: FormEvent) => {
    event.preventDefault();
    if (checked.settings === null || manual) return;
    onClose();
    void cluster.command({ type: 'startClient', client: form.name.trim(), settings: checked.settings });
    showPanelBesideStage('clients');
  };
  const why = manual ? words.manual : checked.settings === null ? words.invalid : null;
  return (
    <Dialog
      title={words.title}
      detail={words.detail}
      onClose={onClose}
      width={720}
      footer={
        <>
          <p className={styles.warning}>{manual ? why : ''}</p>
          <Button onClick={onClose}>{words.cancel}</Button>
          <Button look="strong" type="submit" form="add-client" gives="startClient" disabledReason={why}>
            {add}
          </Button>
        </>
      }
    >
      <form id="add-client" className={styles.form} onSubmit={start} noValidate>
        <WorkloadFields {...parts} />
        <TimingFields {...parts} />
      </form>
    </Dialog>
  );
}

/** Renders the fields for the client's name, its writes and reads, and whether it uses a session. */
function WorkloadFields(part: ClientFormPartProps) {
  const { form, change } = part;
  const bind = bindFields(part);
  const words = useLazyDialogWords().clients.form;
  return (
    <div className={styles.part}>
      <InputField isText {...words.name} {...bind('name')} />
      <ChoiceField label={<span>{words.writes}</span>} sentence={words.does[form.does].sentence}>
        <SegmentedControl
          label={words.writes}
          value={form.does}
          options={workloads.map((value) => ({ value, label: words.does[value].label }))}
          onChange={(does) => change({ does })}
        />
      </ChoiceField>
      <InputField isText {...words.key} {...bind('key')} />
      <ChoiceField label={<span>{words.reads}</span>} sentence={<ReadModeDescription reads={form.reads} />}>
        <SegmentedControl
          label={words.reads}
          value={form.reads}
          options={readChoices.map((value) => ({ value, label: words.readings[value] }))}
          onChange={(reads) => change({ reads })}
        />
      </ChoiceField>
      <Switch
        label={words.session.label}
        detail={
          <>
            {words.session.sentence} <PaperSectionTag sections={['T6.3']} />
          </>
        }
        checked={form.session}
        onChange={(session) => change({ session })}
      />
    </div>
  );
}

function ReadModeDescription({ reads }: { reads: ClientFormValues['reads'] }) {
  const words = useLazyDialogWords().clients.form;
  const id = reads === 'never' ? null : ruleByReadMode[reads];
  if (id === null) return words.onlyWrites;
  const rule = ruleDescriptions[id];
  return (
    <>
      {words.everySecond} {translateToPageLanguage(rule.sentence)} <PaperSectionTag sections={[rule.section]} />
    </>
  );
}

/** Renders the fields for the client's think time and timeout, and for the latency and loss of its link to the nodes. */
function TimingFields(part: ClientFormPartProps) {
  const bind = bindFields(part);
  const words = useLazyDialogWords().clients.form;
  return (
    <div className={styles.part}>
      <RangeField {...words.think} unit="ms" {...bind('think')} />
      <InputField {...words.timeout} unit="ms" {...bind('timeout')} />
      <RangeField {...words.latency} unit="ms" {...bind('latency')} />
      <InputField {...words.loss} unit="%" {...bind('loss')} />
    </div>
  );
}
