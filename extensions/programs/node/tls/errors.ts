/** OpenSSL's handshake failure reasons, with their codes. */
const REASONS = {
  'no suitable key share': 101,
  'binder does not verify': 253,
  'decryption failed or bad record mac': 281,
  'http request': 156,
  'no application protocol': 235,
  'no protocols available': 191,
  'no shared cipher': 193,
  'no suitable signature algorithm': 118,
  'peer did not return a certificate': 199,
  'psk identity not found': 223,
  'unsupported protocol': 258,
  'wrong ssl version': 266,
  'wrong version number': 267,
  'ssl/tls alert bad record mac': 1020,
  'ssl/tls alert handshake failure': 1040,
  'tlsv1 alert decrypt error': 1051,
  'tlsv1 alert no application protocol': 1120,
  'tlsv1 alert protocol version': 1070,
  'tlsv1 alert unknown psk identity': 1115,
  'tlsv13 alert certificate required': 1116,
} as const;

/** An OpenSSL failure reason. */
export type Reason = keyof typeof REASONS;

/**
 * The offset of the OpenSSL reason codes that stand for alerts from the peer: such a code is this offset plus
 * the alert number.
 */
const FIRST_ALERT = 1000;

function messageOf(reason: Reason): string {
  const number = REASONS[reason];
  const alert = number < FIRST_ALERT ? '' : `:SSL alert number ${number - FIRST_ALERT}`;
  return `error:0A${number.toString(16).toUpperCase().padStart(6, '0')}:SSL routines::${reason}${alert}`;
}

/** An error of OpenSSL, such as `wrong version number`, as Node reports it. */
export function sslError(reason: Reason): Error {
  const code = `ERR_SSL_${reason.toUpperCase().replaceAll(' ', '_')}`;
  return Object.assign(new Error(messageOf(reason)), {
    library: 'SSL routines',
    reason,
    code,
  });
}

/** An OpenSSL error that fails a pending write. */
export function writeError(reason: Reason): Error {
  const details = { errno: -71, code: 'EPROTO', syscall: 'write' };
  return Object.assign(new Error(`write EPROTO ${messageOf(reason)}`), details);
}

/** The error for a peer that disconnects during the handshake. */
export function connResetError(message: string): Error {
  return Object.assign(new Error(message), { code: 'ECONNRESET' });
}
