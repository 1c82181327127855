// Shows an imported cluster as of the selected log line: a one-line summary, the nodes with their roles, and their Raft logs as
// far as the lines reveal them.

import { type ReactNode, useRef } from 'react';
import { faultAt } from '../../../importers/faultPeriods.ts';
import type { FaultPeriod, ImportedMessage } from '../../../importers/importedTrace.ts';
import type { InferredNodeState } from '../../../importers/knownState.ts';
import { forcedClusterOf, type MemberStateSpan } from '../../../importers/why/leaderReport.ts';
import { absenceOfLane } from '../../../session/importedLogs/absenceOfLane.ts';
import { MessageShape, NodeShape } from '../../components/StageShapes.tsx';
import { termColors, termColorVars } from '../../components/termColors.ts';
import { useCurrentImportedLogs, useImportedLogsState } from '../../state/importedLogs/importedLogsStore.ts';
import { statementOfCitedLine } from '../../state/importedLogs/selectedMoment.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useElementSize } from '../../state/useElementSize.ts';
import { chevronPath } from '../../viz/glyphPaths.ts';
import { isRoleCrowdedOut, NODE_NAME_FONT } from '../../viz/labels/nodeLabels.ts';
import { truncateToWidth, truncateMiddleToWidth, estimateTextWidth } from '../../viz/labels/textWidth.ts';
import type { Point } from '../../viz/geometry.ts';
import { type PlacedNode, layoutStage, type StageGeometry } from '../../viz/ring.ts';
import { pointOnTrack, messageTrackBetween } from '../../viz/messageTracks.ts';
import { messageIconKindOf, ImportedRoleIcon } from './EventMark.tsx';
import { useNodeNames } from './useNodeNames.ts';
import { useLaneStatus, useProductTerms, useSelectedLineTimestamp, useStateAtSelectedLine } from './useSelectedLine.ts';
import styles from './ClusterAtLogLine.module.css';

interface PictureProps {
  readonly corner?: ReactNode;
  /** Leaves out the line's number, the cluster's summary and the note on what log files don't show. */
  readonly bare?: boolean;
}

/** Describes the selected line by its event or by the report, or else the last event before it. `corner` is rendered at the end. */
export function EventHeadline({ corner, bare = false }: PictureProps) {
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const { label } = useNodeNames();
  const { event: at, known } = useStateAtSelectedLine();
  const inProductTerms = useProductTerms();
  const event = logs.event(at);
  const node = label(logs.read.trace.lanes[event?.lane ?? -1]?.node ?? '');
  const eventText =
    event === null ? words.noEvent : words.told({ event, message: logs.messageOf(event), node, known: known[event.lane] ?? null, label });
  const statement = useImportedLogsState(statementOfCitedLine);
  const place = useImportedLogsState(({ selectedLine }) => (statement === undefined ? null : selectedLine)) ?? event;
  return (
    <div className={styles.headline}>
      <div>
        <h2>{inProductTerms(statement === undefined ? eventText : words.lostLeader.statement(statement))}</h2>{' '}
        {place !== null && !bare && words.place(logs.read.trace, place)}
      </div>
      {corner}
    </div>
  );
}

/** Draws every node in its state at the selected line, and the messages of that line. Anything that the logs don't reveal is dotted. */
export function ClusterAtLogLine({ corner, bare = false }: PictureProps) {
  const area = useRef<HTMLDivElement>(null);
  const box = useElementSize(area);
  const logs = useCurrentImportedLogs();
  const words = useImportedLogWords();
  const names = useNodeNames();
  const { known, lanes, event: moment } = useStateAtSelectedLine();
  const place = useImportedLogsState((state) => state.selectedLine);
  const time = useSelectedLineTimestamp();
  const statusOf = useLaneStatus();
  const all = logs.read.trace.lanes;
  const sideOf = (lane: number) => forcedClusterOf(logs.read.trace.why, all[lane], time);
  const geometry =
    box === null
      ? null
      : layoutStage(
          box.width,
          box.height,
          lanes.map((lane) => names.label(all[lane]?.node ?? '')),
        );
  const event = logs.event(logs.eventAt(place));
  const at = (node: string): PlacedNode | undefined => geometry?.nodes[lanes.findIndex((lane) => all[lane]?.node === node)];
  const { messages } = logs.read.trace;
  const about =
    event === null ? [] : [...event.sends, ...(event.receives === null ? [] : [event.receives])].flatMap((id) => messages[id] ?? []);
  return (
    <div className={styles.picture}>
      <EventHeadline corner={corner} bare={bare} />
      <div ref={area} className={styles.area}>
        {geometry !== null && (
          <svg width="100%" height="100%" viewBox={`0 0 ${geometry.width} ${geometry.height}`} role="group" aria-label={words.picture}>
            <Links nodes={geometry.nodes} />
            {about.map((message, i) => (
              <MessageLine key={i} message={message} from={at(message.from)} to={at(message.to)} disc={geometry.disc} />
            ))}
            {lanes.map((lane, i) => {
              const node = geometry.nodes[i];
              const state = known[lane];
              if (node === undefined || state === undefined) return null;
              return (
                <Node
                  key={lane}
                  place={node}
                  known={state}
                  isDown={statusOf(lane) === 'down'}
                  fault={all[lane] && faultAt(all[lane], moment)}
                  absence={absenceOfLane(logs.read.trace, lane, time)}
                  isSuperseded={lanes.some(
                    (other) =>
                      known[other]?.role === 'leader' &&
                      (known[other].term ?? 0) > (state.term ?? Infinity) &&
                      sideOf(other) === sideOf(lane),
                  )}
                  geometry={geometry}
                  wroteSelectedLine={event?.lane === lane}
                  voteOf={state.vote === null || state.vote === undefined ? null : names.label(state.vote)}
                />
              );
            })}
          </svg>
        )}
      </div>
      {!bare && [...Map.groupBy(lanes, sideOf)].map(([side, own]) => <ClusterSummary key={side?.founder ?? ''} lanes={own} />)}
      {!bare && <p className={styles.note}>{words.dotted}</p>}
    </div>
  );
}

/** Draws the link between each two nodes, dashed if it is cut in either direction or one of them is down. */
function Links({ nodes }: { nodes: readonly PlacedNode[] }) {
  const { trace } = useCurrentImportedLogs().read;
  const { known, lanes, event } = useStateAtSelectedLine();
  const isDown = lanes.map((lane) => faultAt(trace.lanes[lane] ?? { faults: [] }, event)?.state === 'down');
  const isCut = (from: number, to: number): boolean =>
    isDown[from] === true || known[lanes[from] ?? -1]?.cut.includes(trace.lanes[lanes[to] ?? -1]?.node ?? '') === true;
  return nodes.flatMap((a, i) =>
    nodes.map(
      (b, j) =>
        i < j && (
          <line
            key={`${i} ${j}`}
            x1={a.x}
            y1={a.y}
            x2={b.x}
            y2={b.y}
            className={styles.link}
            data-cut={isCut(i, j) || isCut(j, i) || undefined}
          />
        ),
    ),
  );
}

/** Lists the term and the leader at the selected line, and the commit index if a line shows a committed entry. */
function ClusterSummary({ lanes }: { lanes: readonly number[] }) {
  const { facts: words } = useImportedLogWords();
  const { trace } = useCurrentImportedLogs().read;
  const { known } = useStateAtSelectedLine();
  const terms = lanes.flatMap((lane) => known[lane]?.term ?? []);
  const term = terms.length === 0 ? null : Math.max(...terms);
  const names = useNodeNames();
  const statusOf = useLaneStatus();
  const inProductTerms = useProductTerms();
  const leading = lanes.find((lane) => known[lane]?.role === 'leader' && known[lane].term === term && statusOf(lane) !== 'down');
  // Fall back on the leader that followers name, since the leader's own log may be missing or start later.
  const followed = lanes.flatMap((lane) => (known[lane]?.term === term ? (known[lane].leader ?? []) : []));
  const leader =
    trace.lanes[leading ?? -1]?.node ??
    followed.find((id) => !lanes.some((lane) => trace.lanes[lane]?.node === id && known[lane]?.term === term));
  const commit = Math.max(0, ...lanes.map((lane) => known[lane]?.commit ?? 0));
  return (
    <dl className={styles.facts}>
      <div>
        <dt>{words.term}</dt>
        <dd style={{ color: termColors(term ?? 0).ink }}>{term ?? words.unknown}</dd>
      </div>
      <div>
        <dt>{inProductTerms(words.leader)}</dt>
        <dd>{leader === undefined ? words.none : names.label(leader)}</dd>
      </div>
      {commit > 0 && (
        <div>
          <dt>{words.commit}</dt>
          <dd>{words.atLeast(commit)}</dd>
        </div>
      )}
    </dl>
  );
}

interface NodeProps {
  place: PlacedNode;
  known: InferredNodeState;
  isDown: boolean;
  fault: FaultPeriod | undefined;
  /** The state that the explanation infers from all nodes' lines. */
  absence: MemberStateSpan | undefined;
  /** True if another node leads a later term. */
  isSuperseded: boolean;
  geometry: StageGeometry;
  /** True if this node wrote the selected line. */
  wroteSelectedLine: boolean;
  voteOf: string | null;
}

function Node({ place, known, isDown, fault, absence, isSuperseded, geometry, wroteSelectedLine, voteOf }: NodeProps) {
  const words = useImportedLogWords();
  const { role, term } = known;
  const names = useNodeNames();
  const inProductTerms = useProductTerms();
  const missing = absence?.state === 'stopped' && !isDown ? words.stopping : absence && words.lostLeader.state(absence);
  const inferred = missing ?? (isDown ? words.replaced : null);
  const trouble = fault === undefined ? inferred : words.fault(fault, names.label);
  const isOldLeader = role === 'leader' && (fault?.state === 'partitioned' || isSuperseded);
  const form = isDown ? 'crashed' : isOldLeader ? 'oldLeader' : (role ?? 'unknown');
  const status = isDown ? (trouble ?? '') : inProductTerms(isOldLeader ? words.oldLeader : words.role(role));
  const tally = known.tally ?? null;
  const { disc, rows } = geometry;
  const { label } = place;
  const name = truncateMiddleToWidth(place.id, label.room, NODE_NAME_FONT);
  const left = label.room - estimateTextWidth(name, NODE_NAME_FONT) - 6;
  const votes =
    tally !== null && role !== 'follower' ? words.votes(tally.granted, tally.refused) : voteOf === null ? '' : words.votedFor(voteOf);
  const isRoleBelow = isRoleCrowdedOut(estimateTextWidth(status, { size: 12 }), left);
  const detail = [isRoleBelow ? status : '', isDown ? '' : (trouble ?? votes)].filter((part) => part !== '').join(', ');
  return (
    <g data-form={form} style={termColorVars(term ?? 0)} role="img" aria-label={inProductTerms(words.node(place.id, known, trouble))}>
      <g transform={`translate(${place.x} ${place.y})`}>
        {wroteSelectedLine && <circle r={disc + 12} className={styles.speaking} />}
        <NodeShape form={form} radius={disc} paused={absence?.state === 'frozen'} numeral={term ?? words.unknownTerm} />
      </g>
      <text x={label.x} y={label.nameY} textAnchor={label.anchor}>
        <tspan className={styles.name}>{name}</tspan>
        {rows > 1 && !isRoleBelow && (
          <tspan className={styles.role} dx={6}>
            {truncateToWidth(status, left, { size: 12 })}
          </tspan>
        )}
      </text>
      {rows > 1 && (
        <text x={label.x} y={label.detailY} textAnchor={label.anchor} className={styles.detail}>
          {truncateToWidth(detail, label.room, { size: 11 })}
        </text>
      )}
    </g>
  );
}

/** Draws a message of the selected line: solid if both its sending and its receipt were logged, dotted if only one was. */
function MessageLine({
  message,
  from,
  to,
  disc,
}: {
  message: ImportedMessage;
  from: Point | undefined;
  to: Point | undefined;
  disc: number;
}) {
  if (from === undefined || to === undefined) return null;
  const track = messageTrackBetween(from, to, disc + 12);
  const middle = pointOnTrack(track, 0.5);
  const isWhole = message.sent !== null && message.received !== null;
  return (
    <g className={styles.message} style={termColorVars(message.term ?? 0)}>
      <line
        x1={track.a.x}
        y1={track.a.y}
        x2={track.b.x}
        y2={track.b.y}
        {...(isWhole ? {} : { strokeDasharray: '0.1 4.5', strokeLinecap: 'round' })}
      />
      <path d={chevronPath} transform={`translate(${track.b.x} ${track.b.y}) rotate(${track.angle})`} />
      <g transform={`translate(${middle.x} ${middle.y})`}>
        <circle r="12" className={styles.around} />
        <MessageShape kind={messageIconKindOf(message)} />
      </g>
    </g>
  );
}

/** The number of newest entries that fit, provided that no index or term has more than three digits. */
const COLUMNS = 12;

/**
 * Shows the nodes' Raft logs as inferred from the log files. An entry shows its term if a line names it, and is dotted if it is
 * only known to exist.
 */
export function InferredRaftLogs() {
  const words = useImportedLogWords().logs;
  const { trace } = useCurrentImportedLogs().read;
  const { known, lanes } = useStateAtSelectedLine();
  const last = Math.max(0, ...lanes.map((lane) => known[lane]?.log.last ?? 0));
  const digits = String(Math.max(last, ...lanes.map((lane) => known[lane]?.term ?? 0))).length;
  const first = Math.max(1, last - Math.floor((COLUMNS * 3) / Math.max(3, digits)) + 1);
  const columns = Array.from({ length: last === 0 ? 0 : last - first + 1 }, (_, i) => first + i);
  return (
    <section className={styles.logs} aria-label={words.title}>
      <h2>{words.title}</h2>
      {last === 0 ? (
        <p className={styles.none}>{words.none}</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">
                <span className="spoken">{words.node}</span>
              </th>
              {columns.map((index) => (
                <th key={index} scope="col">
                  {index}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {lanes.map((lane) => {
              const node = known[lane];
              return node === undefined ? null : (
                <Row key={lane} lane={lane} label={trace.lanes[lane]?.label ?? ''} node={node} columns={columns} />
              );
            })}
          </tbody>
        </table>
      )}
      {last > 0 && <p className={styles.key}>{words.key}</p>}
    </section>
  );
}

function Row({ lane, label, node, columns }: { lane: number; label: string; node: InferredNodeState; columns: readonly number[] }) {
  const words = useImportedLogWords().logs;
  const statusOf = useLaneStatus();
  return (
    <tr>
      <th scope="row">
        <span className={styles.nodeName}>
          <ImportedRoleIcon role={node.role} term={node.term} status={statusOf(lane)} />
          <span className="clip" title={label}>
            {label}
          </span>
        </span>
      </th>
      {columns.map((index) => {
        const term = node.log.terms.get(index);
        const isThere = index <= (node.log.last ?? 0);
        return (
          <td key={index} data-commit={node.commit === index || undefined}>
            {isThere && (
              <span
                className={styles.cell}
                data-known={term !== undefined || undefined}
                style={term === undefined ? undefined : termColorVars(term)}
                title={words.entry(index, term ?? null)}
              >
                {term ?? <span className="spoken">{words.there}</span>}
              </span>
            )}
          </td>
        );
      })}
    </tr>
  );
}
