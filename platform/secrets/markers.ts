import { cutEndsIn } from './cut-ends.ts';
import { FORMS } from './forms.ts';
import { HiddenSecrets } from './hidden-secrets.ts';
import { findPrintedBytes } from './printed-bytes.ts';
import type { Edges } from './printed-bytes.ts';
import { SecretFinder, isWhole } from './secret-finder.ts';
import type { Cuts, Occurrence, Secret } from './secret-finder.ts';
import { SIGNED_TOKENS } from './signatures.ts';

/*
 * A marker stands for exactly one text, so masking can be undone. It needs no escaping in JSON, YAML or XML.
 *
 *   ((secret:NAME))                      the secret
 *   ((secret:NAME:url))                  the secret in one of its forms, or the signature that it gives a token
 *   ((secret:NAME:0-24))                 a fragment, which may have a form too
 *   ((base64:ann%3A((secret:NAME))))     an encoded text with a secret, whose length may change
 */

/** The text that begins the marker of each secret. */
export const MARKER_START = '((secret:';

const NAME = String.raw`[\w.@/-]+`;
const MARKER = String.raw`\(\(secret:(${NAME})(?::([a-z][\w+]*))?(?::(\d+)-(\d+))?\)\)`;
const ENCODED = String.raw`\(\((base64(?:url)?):((?:[\w.%-]|\(\(secret:[^()]+\)\))+)\)\)`;
const MARKERS = new RegExp(MARKER, 'g');
const ENCODED_TEXTS = new RegExp(ENCODED, 'g');
/** Splits a text so that the pieces at odd positions are markers. */
const AT_MARKERS = /(\(\((?:secret:[^()\s]+|base64(?:url)?:(?:[\w.%-]|\(\(secret:[^()\s]+\)\))+)\)\))/;

const MIN_TEXT_LENGTH = 4;
const MAX_NAME_LENGTH = 200;

const ALPHABETS = { base64: /[A-Za-z\d+/]/, base64url: /[\w-]/ } as const;
type Alphabet = keyof typeof ALPHABETS;

const SIGNED = [...SIGNED_TOKENS].map(([form, { head, signature, sign }]) => ({
  form,
  sign,
  plain: new RegExp(`${head}(${signature})`, 'g'),
  masked: new RegExp(String.raw`${head}(\(\(secret:(${NAME}):${form}\)\))`, 'g'),
}));

function mapPieces(text: string, map: (piece: string, edges: Edges) => string): string {
  if (!text.includes(MARKER_START)) return map(text, { start: true, end: true });
  return text
    .split(AT_MARKERS)
    .map((piece, at, all) =>
      at % 2 === 0 ? map(piece, { start: at === 0, end: at === all.length - 1 }) : piece,
    )
    .join('');
}

/** Replaces secrets with markers. */
export class Masker {
  /** Whether there is nothing to replace. */
  readonly isEmpty: boolean;
  private readonly secrets: readonly Secret[];
  private readonly finder: SecretFinder;
  private hidden: HiddenSecrets | undefined;
  /** The name of the secret that has made a signature, or null if none has. */
  private readonly signers = new Map<string, string | null>();

  constructor(secrets: readonly Secret[]) {
    this.isEmpty = secrets.length === 0;
    this.secrets = secrets;
    this.finder = new SecretFinder(secrets);
  }

  /** Returns a text without secrets. Markers that it already has stay as they are. */
  mask(text: string, cuts: Cuts): string {
    if (this.isEmpty || text.length < MIN_TEXT_LENGTH) return text;
    const masked = this.maskFound(cuts === 'edges' ? this.withoutPrintedBytes(text) : text, cuts);
    return cuts === 'edges' ? this.withoutCutEnds(masked) : masked;
  }

  /** Whether a packet cuts a secret, or has one under the mask of a WebSocket frame. Nothing of it may then be shown. */
  isHiddenIn(packet: string): boolean {
    return (this.hidden ??= new HiddenSecrets(this.secrets)).areIn(packet);
  }

  private withoutPrintedBytes(text: string): string {
    return mapPieces(text, (piece, edges) => {
      let [masked, at] = ['', 0];
      for (const { start, end, name, form, from } of findPrintedBytes(piece, this.secrets, edges)) {
        masked += `${piece.slice(at, start)}${MARKER_START}${name}:${form}:${from}-${from + end - start}))`;
        at = end;
      }
      return masked + piece.slice(at);
    });
  }

  private maskFound(text: string, cuts: Cuts): string {
    const signed = this.withoutSignatures(text);
    if (!signed.includes(MARKER_START)) return this.maskPiece(signed, cuts);
    const pieces = signed.split(AT_MARKERS);
    return pieces
      .map((piece, at) => {
        if (at % 2 === 1) return piece;
        // The text does not begin or end beside a marker, so nothing has been cut there.
        const [before, after] = [at === 0 ? '' : '\0', at === pieces.length - 1 ? '' : '\0'];
        const masked = this.maskPiece(before + piece + after, cuts);
        return masked.slice(before.length, masked.length - after.length);
      })
      .join('');
  }

  private withoutSignatures(text: string): string {
    if (!text.includes('eyJ') && !text.includes('s%3A')) return text;
    return SIGNED.reduce(
      (masked, { form, sign, plain }) =>
        masked.replace(plain, (token, signed: string, signature: string) => {
          // A token that is a secret itself gets its own name.
          if (this.secrets.some(({ value }) => value === token)) return token;
          if (!this.signers.has(token))
            this.signers.set(
              token,
              this.secrets.find(({ value }) => sign(signed, value) === signature)?.name ?? null,
            );
          const name = this.signers.get(token) ?? null;
          return name === null
            ? token
            : `${token.slice(0, -signature.length)}${MARKER_START}${name}:${form}))`;
        }),
      text,
    );
  }

  private maskPiece(text: string, cuts: Cuts): string {
    let masked = '';
    let at = 0;
    for (let found; (found = this.finder.next(text, at, cuts)) !== null;) {
      const { start, end, marker } = this.encodedText(text, at, found) ?? {
        ...found,
        marker: markerOf(found),
      };
      masked += text.slice(at, start) + marker;
      at = end;
    }
    return masked + text.slice(at);
  }

  private withoutCutEnds(text: string): string {
    if (!text.includes('…') && !text.includes('...')) return text;
    return mapPieces(text, (piece) => {
      let [masked, at] = ['', 0];
      for (const found of cutEndsIn(piece, this.finder.encoded)) {
        masked += piece.slice(at, found.start) + markerOf(found);
        at = found.end;
      }
      return masked + piece.slice(at);
    });
  }

  /**
   * Returns the marker of the whole Base64 text around a secret, such as the login of Basic authentication. Returns null
   * if there is none, or if the marker would not give that text back.
   */
  private encodedText(
    text: string,
    from: number,
    found: Occurrence,
  ): { start: number; end: number; marker: string } | null {
    const [, shift = '0'] = /^base64(?:url)?(?:\+(\d))?$/.exec(found.secret.form) ?? [null, null];
    if (shift === null || !isWhole(found)) return null;
    const group = found.start - Math.ceil((Number(shift) * 4) / 3);
    if (group < from) return null;
    for (const alphabet of ['base64', 'base64url'] as const) {
      const letter = ALPHABETS[alphabet];
      let [start, end] = [group, group];
      while (start > from && letter.test(text.charAt(start - 1))) start -= 1;
      while (letter.test(text.charAt(end)) || (alphabet === 'base64' && text[end] === '=')) end += 1;
      start += (group - start) % 4;
      const bytes = Buffer.from(text.slice(start, end), alphabet);
      if (end < found.end || bytes.toString(alphabet) !== text.slice(start, end)) continue;
      const inner = this.mask(bytes.toString('latin1'), 'ellipses');
      if (inner.includes(MARKER_START) && !inner.includes('((base64'))
        return { start, end, marker: `((${alphabet}:${mapPieces(inner, escapeBytes)}))` };
    }
    return null;
  }
}

function markerOf(found: Occurrence): string {
  const { secret, start, end, offset } = found;
  const range = isWhole(found) ? '' : `${offset}-${offset + end - start}`;
  return `${MARKER_START}${[secret.name, secret.form, range].filter((part) => part !== '').join(':')}))`;
}

function escapeBytes(text: string): string {
  return text.replace(
    /[^\w.-]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}

function unescapeBytes(text: string): string {
  return text.replace(/%([\dA-F]{2})/g, (_, digits: string) =>
    String.fromCharCode(Number.parseInt(digits, 16)),
  );
}

/** Replaces markers with what they stand for. A marker stays if `valueOf` has no value for its name. */
export function unmask(text: string, valueOf: (name: string) => string | undefined): string {
  if (!text.includes(MARKER_START)) return text;
  const withValues = (piece: string, convert = (value: string): string => value): string =>
    piece.replace(MARKERS, (marker, name: string, form: string = '', start?: string, end?: string) => {
      const [value, encode] = [valueOf(name), FORMS.get(form)];
      if (value === undefined || encode === undefined) return marker;
      const whole = form.endsWith('latin1') ? encode(value) : convert(encode(value));
      return start === undefined ? whole : whole.slice(Number(start), Number(end));
    });
  const withSignatures = (piece: string): string =>
    SIGNED.reduce(
      (done, { sign, masked }) =>
        done.replace(masked, (token, signed: string, marker: string, name: string) => {
          const value = valueOf(name);
          return value === undefined ? token : token.slice(0, -marker.length) + sign(signed, value);
        }),
      piece,
    );
  const decoded = text.replace(ENCODED_TEXTS, (marker, alphabet: Alphabet, inner: string) => {
    const asBytes = (value: string): string => Buffer.from(value).toString('latin1');
    const bytes = withSignatures(withValues(mapPieces(inner, unescapeBytes), asBytes));
    return bytes.includes(MARKER_START) ? marker : Buffer.from(bytes, 'latin1').toString(alphabet);
  });
  return withSignatures(withValues(decoded));
}

/** Makes all markers alike, because machines may know one secret under different names. */
export function withoutNames(text: string): string {
  return text.replace(MARKERS, '((secret))');
}

/** Returns the variables that the markers in a text name. */
export function variablesNamedIn(text: string | Buffer): readonly string[] {
  const names = new Set<string>();
  for (let at = text.indexOf(MARKER_START); at >= 0; at = text.indexOf(MARKER_START, at + 1)) {
    const start = at + MARKER_START.length;
    const rest =
      typeof text === 'string'
        ? text.slice(start, start + MAX_NAME_LENGTH)
        : text.toString('latin1', start, start + MAX_NAME_LENGTH);
    const [name] = /^[\w-]+/.exec(rest) ?? [];
    if (name !== undefined) names.add(name);
  }
  return [...names];
}
