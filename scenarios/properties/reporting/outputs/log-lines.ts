import { dequal } from 'dequal';
import type { ControllerNote, ControllerState, StatusAudit } from '../../../../core/controller/index.ts';
import { SECOND } from '../../../../sim/index.ts';
import { entryOf, memberOf } from '../../tracking/log-reading.ts';
import { receivedIn, restartsRaft } from '../../tracking/steps/step.ts';
import { joinDisk } from '../note-rules.ts';
import { firstFalse, isVague, timesOutAs } from './output-record.ts';
import type { ControllerStep, OutputRecord } from './output-record.ts';

type Kind = ControllerNote['kind'];
type Line<K extends Kind> = Extract<ControllerNote, { readonly kind: K }>;
type Facts<K extends Kind> = (
  line: Line<K>,
  step: ControllerStep,
  record: OutputRecord,
) => Readonly<Record<string, boolean>>;

/**
 * For each kind of line: its fields, each with whether it is true. The lines and fields that are missing here have
 * properties of their own, which the job `outputs` shows.
 */
const FACTS: { readonly [K in Kind]?: Facts<K> } = {
  candidate: ({ transfer }, { cause }) => ({ cause: transfer === (cause === 'timeout-now') }),
  'leadership-lost': ({ reason }, { cause, before, after }) => {
    const own = cause === 'transfer timer' ? 'transfer-failed' : 'check-quorum';
    return { reason: reason === (after.durable.term > before.durable.term ? 'higher-term' : own) };
  },
  'transfer-started': ({ term }, { after }) => ({ term: term === after.durable.term }),
  'snapshot-installed': ({ from }, step) => ({ sender: from === step.from }),
  removed: ({ index }, _step, { configurations }) => ({ index: configurations.has(index) }),
  configuration: ({ configuration: { index, members, removed } }, step) => {
    const { log, snapshot } = step.after.durable;
    const entry =
      [step.after.configuration, snapshot.configuration].find((each) => each.index === index) ??
      entryOf(log, index) ??
      entryOf(step.before.durable.log, index);
    const isTrue =
      entry !== undefined && 'members' in entry && dequal([members, removed], [entry.members, entry.removed]);
    return { 'list of members': isTrue || restartsRaft(step) };
  },
  audit: ({ audit }, step) => ({
    record: restartsRaft(step) || newAudits(step).some((each) => dequal(each, audit)),
  }),
  evicted: ({ node, silentFor }, { now, after: { role } }) => {
    const since =
      role.kind === 'leader' ? Math.max(role.electedAt, role.progress[node]?.ackedSentAt ?? 0) : now;
    // A leader records contacts to the second.
    return { duration: silentFor <= now - since + SECOND };
  },
  'operator-wish': ({ wish, outcome }, step) => {
    const [was, is] = [step.was.membership.operating.serving, step.is.membership.operating.serving];
    const ended = was.operations.length + is.count - was.count - is.operations.length;
    const isUnderWay = was.operations.some(
      (each) =>
        dequal(each.operation, wish) &&
        (each.hasChangedConfiguration || (each.waiting && each.deadline <= step.now)),
    );
    return {
      'number of lines': step.notes.filter(({ kind }) => kind === 'operator-wish').length <= ended,
      outcome: outcome.kind === 'done' || !isVague(outcome.refusal.code) || isUnderWay,
    };
  },
  'join-audit': ({ cluster, join, outcome, remedy }, { notes, was }) => {
    const end = notes.find(
      (each): each is Line<'join-ended'> => each.kind === 'join-ended' && each.join === join,
    );
    const failure = end === undefined || isVague(end.outcome) ? 'unknown' : 'refused';
    return { cluster: cluster === was.cluster, outcome: outcome === (remedy === '' ? 'passed' : failure) };
  },
  'join-ended': ({ join, node, outcome, found }, { now, was, before, sent }) => {
    const { forwarding, leading } = was.membership.joining;
    const isLate = forwarding.pending.some(
      (each) => each.payload.node === node && timesOutAs(outcome, each, now),
    );
    const isUnderWay = leading.job?.step === 'binding' || memberOf(before.configuration, node) !== undefined;
    const codes = sent.flatMap(({ message }) =>
      message.kind === 'join-refused' && message.refusal.found === found ? [message.refusal.code] : [],
    );
    const isAsSent = codes.length === 0 || codes.some((code) => code === outcome);
    return { outcome: isAsSent && (!isVague(outcome) || (join < 0 ? isLate : isUnderWay)) };
  },
  'join-given-up': ({ cluster, found }, { was }) => ({
    cluster: cluster === was.cluster,
    reason: found !== '',
  }),
  'join-reservation': ({ cluster, ticket, event }, step) => {
    const [was, is] = [joinDisk(step.was).reservation, joinDisk(step.is).reservation];
    const named = event === 'granted' ? is : was;
    const end =
      was !== null && was.expiresAt <= step.now ? 'expired' : is === null ? 'released' : 'superseded';
    return {
      reservation: named?.cluster === cluster && named.ticket === ticket,
      reason: event === 'granted' || event === end || step.cause === 'join-release',
    };
  },
  'join-binding': ({ cluster, ticket, event }, { was, is }) => {
    const disk = joinDisk(event === 'bound' ? is : was);
    return { membership: disk.cluster === cluster && disk.ticket === ticket };
  },
  'contact-refused': ({ node, code, message }, step) => {
    const isForeign = greetingIn(step)?.deployment !== step.is.fixed.settings.discovery.deployment;
    return {
      node: node === step.from,
      code: isForeign === (code === 'OTHER_DEPLOYMENT'),
      reason: message !== '',
    };
  },
  'hints-refused': ({ from, message }, step) => ({ sender: from === step.from, reason: message !== '' }),
  'rival-cluster': ({ node, known, cluster }, step) => {
    const contacts = step.was.membership.discovery.known.map(({ contact }) => contact?.cluster);
    return {
      node: node === step.from,
      cluster: cluster === greetingIn(step)?.cluster && [step.was.cluster, ...contacts].includes(known),
      known: known !== 0 && known !== cluster,
    };
  },
  'founding-conflict': (line, step) => ({ cluster: dequal([line.known, line.told], conflictIn(step)) }),
};

/** Two requests can end alike in one step. Any other line that repeats the one before it is a duplicate. */
function mayRepeat(line: ControllerNote): boolean {
  return line.kind === 'operator-wish' || (line.kind === 'join-ended' && line.join < 0);
}

/** For log-lines-are-true, returns the name of a field that a line has wrong, or null. */
export function wrongFieldOfLine(
  line: ControllerNote,
  step: ControllerStep,
  record: OutputRecord,
): string | null {
  const next = step.notes[step.notes.indexOf(line) + 1];
  if (next?.kind === line.kind && dequal(next, line) && !mayRepeat(line)) return 'number of lines';
  const facts = FACTS[line.kind] as Facts<Kind> | undefined;
  return facts === undefined ? null : firstFalse(facts(line, step, record));
}

/** Returns the kind of a line that a step lacks, or null. */
export function missingLine(step: ControllerStep): Kind | null {
  const { notes, from, was, is } = step;
  const count = (kind: Kind): number => notes.filter((each) => each.kind === kind).length;
  if (was.raft.replica !== is.raft.replica && !restartsRaft(step) && count('audit') < newAudits(step).length)
    return 'audit';
  if (conflictIn(step) !== null && count('founding-conflict') === 0) return 'founding-conflict';
  if (was.membership.discovery === is.membership.discovery) return null;
  const refusal = ({ membership }: ControllerState): unknown =>
    membership.discovery.known.find(({ node }) => node === from)?.refused ?? null;
  return refusal(is) !== null && refusal(is) !== refusal(was) && count('contact-refused') === 0
    ? 'contact-refused'
    : null;
}

/** Returns the audit records that a step has applied, as far as the state keeps them. */
function newAudits({ before, after }: ControllerStep): readonly StatusAudit[] {
  const count = after.replica.machine.audited - before.replica.machine.audited;
  return count > 0 ? after.replica.machine.audit.slice(-count) : [];
}

function greetingIn(
  step: ControllerStep,
): { readonly deployment: string; readonly cluster: number } | undefined {
  return receivedIn(step, 'hello') ?? receivedIn(step, 'hello-answer');
}

/** Returns the cluster that a controller knows, and another one of which the input of its step tells it, or null. */
function conflictIn(step: ControllerStep): readonly [number, number] | null {
  const chosen = receivedIn(step, 'founding-chosen');
  if (chosen?.to !== joinDisk(step.was).incarnation) return null;
  const known = step.was.membership.bootstrap.durable.decided?.cluster ?? step.was.cluster;
  return known === 0 || known === chosen.charter.cluster ? null : [known, chosen.charter.cluster];
}
