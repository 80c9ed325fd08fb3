import { STATUS_CODES } from 'node:http';
import { shortenContent } from '../../../runtime/labels/short-text.ts';
import { FRAME, FrameReader, PREFACE, hasValidLength } from './frames.ts';
import type { Frame } from './frames.ts';
import { HeaderDecoder } from './header-decoder.ts';

/** The default max frame size, which applies unless a program raises it. */
const MAX_FRAME_LENGTH = 16_384;
const MAX_STREAMS = 2 ** 24;
const ALL_FLAGS = 0x2f;

/** Descriptions of control frames. */
const CONTROL_FRAME_NAMES: Readonly<Record<number, string>> = {
  [FRAME.settings]: 'settings',
  [FRAME.ping]: 'a ping',
  [FRAME.windowUpdate]: 'a window update',
};

/**
 * Summarizes HTTP/2 frames: requests by method and path, responses by status, and data if it is text. Null if the
 * bytes are not frames.
 */
export function formatFrames(bytes: Buffer): string | null {
  const hasPreface = bytes.subarray(0, PREFACE.length).equals(PREFACE);
  const frames = new FrameReader().read(
    hasPreface ? bytes.subarray(PREFACE.length) : bytes,
    MAX_FRAME_LENGTH,
  );
  if (frames === null || frames.length === 0 || !frames.every(isFrame)) return null;
  const descriptions = frames.flatMap(formatContent);
  const controlFrames = frames.flatMap(({ type }) => CONTROL_FRAME_NAMES[type] ?? []);
  return (
    (descriptions.length > 0 ? descriptions : [...new Set(controlFrames)]).join(', ') ||
    'the end of a message'
  );
}

function isFrame(frame: Frame): boolean {
  const isKnown = (Object.values(FRAME) as number[]).includes(frame.type);
  return isKnown && hasValidLength(frame) && frame.flags <= ALL_FLAGS && frame.stream < MAX_STREAMS;
}

function formatContent({ type, payload }: Frame): readonly string[] {
  if (type === FRAME.headers) return formatHeaders(payload);
  if (type === FRAME.data && payload.length > 0) return [formatData(payload)];
  if (type === FRAME.reset) return ['a stream reset'];
  return type === FRAME.goaway ? ['a disconnect'] : [];
}

function formatHeaders(block: Buffer): readonly string[] {
  const decoded = new HeaderDecoder().decode(block);
  // The block refers to earlier ones of its connection.
  if (decoded === null) return ['compressed headers'];
  const fields = new Map(decoded.map(({ name, value }) => [name, value]));
  const status = fields.get(':status');
  const result = fields.get('grpc-status');
  return [
    ...(fields.has(':method') ? [`${fields.get(':method')} ${fields.get(':path') ?? ''}`.trim()] : []),
    ...(status === undefined ? [] : [`${status} ${STATUS_CODES[status] ?? ''}`.trim()]),
    ...(result === undefined ? [] : [`gRPC status ${result} ${fields.get('grpc-message') ?? ''}`.trim()]),
  ];
}

/**
 * Formats the payload of a DATA frame as text, or as a byte count if it is binary. The length prefix of a
 * gRPC message is removed.
 */
function formatData(payload: Buffer): string {
  const isMessage = payload.length >= 5 && payload.readUInt32BE(1) === payload.length - 5;
  const content = isMessage ? payload.subarray(5) : payload;
  const text = content.toString('utf8');
  return /[^\P{C}\s]|\uFFFD/u.test(text) ? `${content.length} bytes` : shortenContent(text);
}
