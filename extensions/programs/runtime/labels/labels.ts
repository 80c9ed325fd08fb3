import { MASKED_TEXT_FRAME } from '../../../../platform/secrets/byte-withholder.ts';
import { knownSecrets, maskWhole } from '../../../../platform/secrets/secrets.ts';
import type { ReportFormatters } from '../../../../sim/index.ts';
import { GapFacts } from '../../calls/gap-facts.ts';
import { formatPackets } from '../../databases/mariadb/format-packets.ts';
import { formatMongoMessage } from '../../databases/mongodb/commands.ts';
import { formatExchange } from '../../databases/redis/command-action.ts';
import { formatRows } from '../../databases/shared/invariants.ts';
import type { InvariantNote } from '../../databases/shared/invariants.ts';
import {
  formatConversation,
  formatStatement,
  isRejected,
  isStatementAction,
} from '../../databases/shared/statement-action.ts';
import type { StatementAction } from '../../databases/shared/statement-action.ts';
import type { AssertionNote } from '../../node/assert/assertion-notes.ts';
import type { UnsimulatedNote } from '../../go/linux/linux-process.ts';
import type { CommandNote } from '../../node/children/missing-commands.ts';
import { formatFrames } from '../../node/http2/protocol/format-frames.ts';
import { afterHandshake, isHandshake } from '../../node/tls/handshake.ts';
import { formatFileAction } from '../../os/disk/file-action.ts';
import type { MemoryLostNote } from '../../databases/redis/snapshot.ts';
import type { FileAction } from '../../os/disk/file-action.ts';
import type { SyncNote } from '../../os/disk/files.ts';
import { formatLoss } from '../../os/disk/power-loss/lost-files.ts';
import type { LostNote } from '../../os/disk/power-loss/lost-files.ts';
import type { BlackholeNote } from '../../os/tcp/blackhole.ts';
import type { UnreachedNote } from '../../os/tcp/failures.ts';
import { maskedSegments } from '../../os/tcp/masked-segments.ts';
import { isSegment } from '../../os/tcp/segment.ts';
import type { Segment, Side } from '../../os/tcp/segment.ts';
import { isServiceFault } from '../../services/service-faults.ts';
import type { ServiceNote } from '../../services/service-faults.ts';
import type { AddonNote } from '../addons/load-addon.ts';
import { formatRequest, formatResponse, isFetch } from '../requests/requests.ts';
import { isFaultTimer, isSignal } from '../signals.ts';
import type { EndNote, StartNote } from '../termination.ts';
import { readableLine } from './log-lines.ts';
import type { LogNote } from './log-lines.ts';
import { formatSender, withSenderOf } from './sending-lines.ts';
import { shorten, shortenContent } from './short-text.ts';
import type { IgnoredNote } from '../../node/unsupported/unsupported.ts';
import type { WithheldBytes } from '../../../../sim/runs/trace/withheld-bytes.ts';

const SEGMENTS: Readonly<Record<Exclude<Segment['kind'], 'data' | 'datagram'>, string>> = {
  syn: 'a connection request',
  'syn-ack': 'a connection accept',
  ack: 'an acknowledgement',
  fin: 'a connection close',
  rst: 'a connection reset',
  'keep-alive': 'a keep-alive probe',
};

/** Formatters for the messages and notes of programs. */
export const programLabels: ReportFormatters = {
  message(payload: unknown) {
    if (!isSegment(payload)) {
      const formatted = formatResponse(payload) ?? formatRequest(payload);
      return formatted === undefined ? undefined : shorten(formatted);
    }
    const withheld = withheldTextOf(payload);
    if (withheld !== undefined) return withheld;
    if (payload.kind === 'datagram') return `a datagram ${quote(payload.data)}`;
    if (payload.kind !== 'data') return SEGMENTS[payload.kind];
    const { data, request, to } = payload;
    if (data === '') return 'a part of a message';
    // Masked bytes mean nothing to a reader, but could be unmasked.
    if (maskedSegments.has(payload) && !MASKED_TEXT_FRAME.test(data)) return `${data.length} bytes`;
    return formatData(data, to, request, () => formatSender(payload));
  },
  request(body: unknown) {
    const request = formatRequest(body);
    return request === undefined ? undefined : `${isFetch(body) ? 'sends' : 'calls'} ${shorten(request)}`;
  },
  isRoutine(payload: unknown) {
    if (isSegment(payload))
      return payload.kind === 'data'
        ? payload.data === '' && withheldTextOf(payload) === undefined
        : payload.kind !== 'rst' && payload.kind !== 'datagram';
    return isPassedCheck(payload) || (payload as Partial<SyncNote> | null)?.isRoutine === true;
  },
  isAnswer: (payload: unknown) =>
    isSegment(payload) &&
    payload.kind === 'data' &&
    (payload.data.startsWith('HTTP/1.') || /^\d{3} (?!bytes)/.test(withheldTextOf(payload) ?? '')),
  isFault: isServiceFault,
  isLoss: (note: { kind?: string } | null) =>
    ['lost', 'memory-lost', 'fsync-failed'].includes(note?.kind ?? ''),
  isStorage: (note: { kind?: string } | null) => note?.kind === 'fsync' || note?.kind === 'fsync-done',
  logLine: (note: LogNote | null) => (note?.kind === 'log' ? readableLine(note.text) : undefined),
  joined: mergeSegments,
  action: (action) =>
    isStatementAction(action as FileAction | StatementAction)
      ? formatStatement(action as StatementAction)
      : formatFileAction(action as FileAction),
  hasFailed: (action) => isRejected(action as FileAction | StatementAction),
  facts: (view) => new GapFacts(view),
  // The machine has one timer for all of a program's timers.
  timer(name) {
    if (isSignal(name)) return `receives ${name}`;
    if (name === 'hold' || name === 'release') return name === 'hold' ? 'is kept down' : 'may start again';
    if (name === 'holdResponse') return 'has a response held back';
    if (name === 'releaseResponse') return 'has its response released';
    return isFaultTimer(name) ? 'loses a connection' : 'resumes after a wait';
  },
  note(note: unknown) {
    const typedNote = note as
      | LogNote
      | AssertionNote
      | InvariantNote
      | SyncNote
      | LostNote
      | MemoryLostNote
      | EndNote
      | StartNote
      | UnreachedNote
      | BlackholeNote
      | ServiceNote
      | AddonNote
      | CommandNote
      | IgnoredNote
      | UnsimulatedNote
      | null;
    switch (typedNote?.kind) {
      case 'start':
        if (typedNote.version === undefined) return 'restarts';
        return typedNote.version === 'migration'
          ? 'starts the migration'
          : `starts the ${typedNote.version} version`;
      case 'end':
        if (typedNote.signal !== null) return `is killed by ${typedNote.signal}`;
        return typedNote.error === null
          ? `exits with code ${typedNote.exitCode}`
          : `exits with ${quote(typedNote.error.message)}`;
      case 'blackhole':
        return `loses all further packets of a connection to ${typedNote.address}`;
      case 'unreached':
        return `cannot connect: ${shorten(typedNote.message)}`;
      case 'addon-refused':
        return `cannot load the native addon ${typedNote.addon}`;
      case 'command-missing':
        return `cannot find the command ${typedNote.command}`;
      case 'api-ignored':
      case 'call-unsimulated':
        return `cannot use ${typedNote.what}`;
      case 'mishap':
      case 'service':
        return typedNote.text;
      case 'log':
        return `logs ${quote(readableLine(typedNote.text))}`;
      case 'fsync':
        return `syncs ${typedNote.file}`;
      case 'fsync-done':
        return `finishes syncing ${typedNote.file}`;
      case 'fsync-failed':
        return `fails to sync ${typedNote.file}, and loses its unsynced data`;
      case 'lost':
        return formatLoss(typedNote);
      case 'memory-lost':
        return `has lost ${typedNote.changes === 1 ? '1 change' : `${typedNote.changes} changes`} of its keys, as appendOnly is off`;
      case 'always':
      case 'sometimes':
        return `finds that ${quote(typedNote.sentence)}${typedNote.holds ? '' : ' is false'}`;
      case 'invariant':
        if (typedNote.unavailable !== undefined)
          return `cannot check ${quote(typedNote.sentence)}: ${shorten(typedNote.unavailable.message)}`;
        return typedNote.broken.length === 0
          ? `finds that ${quote(typedNote.sentence)}`
          : `violates an invariant with ${formatRows(typedNote.broken)}`;
      case 'operation':
        return `invokes ${shortenContent(JSON.stringify(typedNote.input))}`;
      case 'operation-ok':
        return `completes with ${shortenContent(JSON.stringify(typedNote.output ?? null))}`;
      case 'operation-failed':
        return 'fails an operation, with no effect';
      case 'done':
        return `completes ${shorten(typedNote.job)}`;
      case 'owns':
        return `acquires ${shorten(typedNote.name)}`;
      case 'owns-no-more':
        return `releases ${shorten(typedNote.name)}`;
      case undefined:
      default:
        return undefined;
    }
  },
};

/** The description that a stored trace has in place of a packet's bytes. */
function withheldTextOf(packet: Segment): string | undefined {
  return (packet as { readonly withheld?: WithheldBytes }).withheld?.text;
}

/** Whether a note records that an assertion or a database invariant holds. */
function isPassedCheck(note: unknown): boolean {
  const { kind, holds, broken } = (note ?? {}) as {
    readonly kind?: string;
    readonly holds?: boolean;
    readonly broken?: readonly unknown[];
  };
  return (kind === 'always' && holds === true) || (kind === 'invariant' && broken?.length === 0);
}

/** Merges contiguous data segments of one sender: the last segment gets all the data, and the others none. */
function mergeSegments(messages: readonly unknown[]): readonly unknown[] {
  const whole = [...messages];
  const latest = new Map<string, number>();
  for (const [at, next] of messages.entries()) {
    if (!isSegment(next) || next.kind !== 'data') continue;
    const end = `${next.connection} ${next.to}`;
    const before = latest.get(end);
    const piece = before === undefined ? undefined : (whole[before] as typeof next);
    latest.set(end, at);
    if (before === undefined || piece === undefined || piece.at + piece.data.length !== next.at) continue;
    whole[before] = { ...piece, data: '' };
    const joined = withSenderOf(piece, { ...next, ...piece, data: piece.data + next.data });
    if (maskedSegments.has(piece)) maskedSegments.add(joined);
    whole[at] = joined;
  }
  return whole;
}

/**
 * Formats the data of a TCP segment for a report: a message of a known protocol by its meaning, an HTTP
 * message by its first line and body, and any other data by its first bytes. A database's statement ends with its `sender`.
 */
function formatData(bytes: string, to: Side, requestLine: string | undefined, sender: () => string): string {
  const frame = textOfFrame(Buffer.from(bytes, 'latin1'));
  if (frame !== null) return `a WebSocket message ${quote(frame)}`;
  const sent = Buffer.from(bytes, 'latin1');
  if (MASKED_TEXT_FRAME.test(bytes) || knownSecrets().masker.isHiddenIn(bytes)) return `${sent.length} bytes`;
  if (isHandshake(sent)) {
    // The first request travels with the end of the handshake.
    const request = afterHandshake(sent);
    return request.length === 0
      ? 'a TLS handshake'
      : formatData(request.toString('latin1'), to, requestLine, sender);
  }
  const protocolText =
    formatConversation(sent) ?? formatExchange(sent, to) ?? formatMongoMessage(sent) ?? formatPackets(sent);
  if (protocolText !== null) return shorten(maskWhole(protocolText)) + sender();
  const framed = formatFrames(sent);
  if (framed !== null) return shorten(maskWhole(framed));
  const data = Buffer.from(bytes, 'latin1').toString('utf8');
  const [head = '', ...rest] = data.split('\r\n\r\n');
  const body = maskWhole(decodeChunked(rest.join('\r\n\r\n')).trim());
  const [, request] = /^([A-Z]+ \S+) HTTP\/1\.[01]/.exec(head) ?? [];
  const [, response] = /^HTTP\/1\.[01] (.+)/.exec(head) ?? [];
  const first = request ?? response;
  const about = requestLine === undefined ? '' : ` (${shorten(maskWhole(requestLine))})`;
  const content = body === '' ? about : `${about} ${shortenContent(readableParts(body))}`;
  if (first !== undefined) return `${first}${content}`;
  // A message may arrive in pieces.
  if (body !== '' || data.includes('HTTP/1.')) return `the rest of a message${content}`;
  const text = readableParts(maskWhole(data));
  return text === '…' ? `${sent.length} bytes` : `${sent.length} bytes ${quote(text)}`;
}

/** Control characters and invalid UTF-8. */
const UNREADABLE = /[\u0000-\u0008\u000e-\u001f\u007f\ufffd]+/;

/** The length from which readable characters within binary data count as text. Shorter runs occur by chance. */
const MIN_TEXT_LENGTH = 4;

/** Returns text as it is. Of binary data, it returns the texts within, with `…` for everything else. */
function readableParts(data: string): string {
  const parts = data.split(UNREADABLE);
  if (parts.length === 1) return data;
  return parts
    .map((part) => (part.trim().length < MIN_TEXT_LENGTH ? '' : part))
    .join('…')
    .replace(/…+/g, '…');
}

/** The text of a WebSocket message that has arrived in one piece; null for anything else. */
function textOfFrame(bytes: Buffer): string | null {
  const [first = 0, second = 0] = bytes;
  const isMasked = second >= 128;
  const isLong = second % 128 === 126 && bytes.length >= 4;
  const length = isLong ? bytes.readUInt16BE(2) : second % 128;
  const key = isLong ? 4 : 2;
  const start = isMasked ? key + 4 : key;
  if (first !== 0x81 || second % 128 === 127 || bytes.length !== start + length) return null;
  const content = bytes.subarray(start);
  return Buffer.from(
    isMasked ? content.map((byte, at) => byte ^ (bytes[key + (at % 4)] ?? 0)) : content,
  ).toString();
}

/** Removes the framing of chunked transfer encoding. */
function decodeChunked(body: string): string {
  return /^[0-9a-f]+\r\n/.test(body) ? body.replace(/(^|\r\n)[0-9a-f]+(\r\n|$)/g, '') : body;
}

function quote(text: string): string {
  return `"${shorten(text)}"`;
}
