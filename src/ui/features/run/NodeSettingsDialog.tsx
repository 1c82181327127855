// Renders the dialog that restarts the selected node with options and known bugs of its own.

import { useState } from 'react';
import type { RaftOptions } from '../../../raft/types.ts';
import type { NodeFrame } from '../../../session/contract/frame.ts';
import { clusterOptionDescriptors } from '../../../session/facts/optionTable.ts';
import { CLUSTER_WIDE_OPTIONS, optionsOfNode } from '../../../trace/nodeOverrides.ts';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { ClusterOptionField, InputField, RangeField } from '../../components/Field.tsx';
import {
  bindFields,
  draftToRaftOptions,
  type EditableRaftOptionKey,
  FormValidator,
  raftOptionsToDraft,
  toNumberRangeDraft,
} from '../../state/formDrafts.ts';
import { useLazyDialogWords } from '../../state/language.tsx';
import { useCluster, useClusterState } from '../../state/PageProvider.tsx';
import { BugsPart } from './BugsPart.tsx';
import styles from './NewRunDialog.module.css';
import { msFrom } from './runForm.ts';

const nodeOptions = clusterOptionDescriptors.filter(({ key }) => !CLUSTER_WIDE_OPTIONS.some((shared) => shared === key));

export function NodeSettingsDialog({ onClose }: { onClose: () => void }) {
  const node = useClusterState(({ frame, selection }) => frame.nodes.find(({ id }) => selection?.kind === 'node' && selection.node === id));
  return node === undefined ? null : <NodeSettingsForm node={node} onClose={onClose} />;
}

function NodeSettingsForm({ node, onClose }: { node: NodeFrame; onClose: () => void }) {
  const cluster = useCluster();
  const {
    options: optionWords,
    run: { fields, broken },
  } = useLazyDialogWords();
  const words = optionWords.ofNode;
  const shared = useClusterState((state) => state.setup.cluster);
  const current = optionsOfNode(shared, node);
  const { id, bugs = shared.bugs } = node;
  const [form, setForm] = useState({
    election: toNumberRangeDraft(current.electionTimeoutMs),
    heartbeat: String(current.heartbeatMs),
    options: raftOptionsToDraft(current),
    bugs,
  });
  const change = (part: Partial<typeof form>) => setForm((before) => ({ ...before, ...part }));
  const validator = new FormValidator<EditableRaftOptionKey | 'election' | 'heartbeat'>(useLazyDialogWords().forms);
  const wanted: RaftOptions = {
    electionTimeoutMs: validator.range('election', fields.election.label, form.election, msFrom(1)),
    heartbeatMs: validator.number('heartbeat', fields.heartbeat.label, form.heartbeat, msFrom(1)),
    ...draftToRaftOptions(form.options, validator, optionWords),
  };
  const { errors } = validator;
  const bind = bindFields({ form, checked: { errors, warnings: [] }, change });
  const changed = Object.entries(wanted).filter(([key, value]) => String(value) !== String(current[key as keyof RaftOptions]));
  const hasOtherBugs = form.bugs.join() !== bugs.join();
  const restart = async () => {
    onClose();
    // Sent together, the two commands happen at the same moment, and are undone as one.
    if (node.status !== 'down') void cluster.command({ type: 'crash', node: id });
    await cluster.command({
      type: 'restart',
      node: id,
      ...(changed.length > 0 && { options: Object.fromEntries(changed) }),
      ...(hasOtherBugs && { bugs: form.bugs }),
    });
  };
  const disabledReason = errors.length > 0 ? words.invalid : changed.length > 0 || hasOtherBugs ? null : words.unchanged;
  return (
    <Dialog
      title={words.title(id)}
      detail={words.detail}
      onClose={onClose}
      width={560}
      footer={
        <>
          {errors.length > 0 && <p className={styles.broken}>{broken(errors.length)}</p>}
          <Button onClick={onClose}>{words.cancel}</Button>
          <Button look="strong" disabledReason={disabledReason} onClick={() => void restart()}>
            {words.restart(id)}
          </Button>
        </>
      }
    >
      <section className={styles.part}>
        <RangeField {...fields.election} unit="ms" {...bind('election')} />
        <InputField {...fields.heartbeat} unit="ms" {...bind('heartbeat')} />
        {nodeOptions.map((entry) => (
          <ClusterOptionField
            key={entry.key}
            entry={entry}
            value={form.options[entry.key]}
            errors={errors.filter(({ field }) => field === entry.key)}
            onChange={(value) => change({ options: { ...form.options, [entry.key]: value } })}
          />
        ))}
      </section>
      <BugsPart form={form} change={change} />
    </Dialog>
  );
}
