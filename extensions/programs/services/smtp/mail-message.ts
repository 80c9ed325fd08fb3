import type PostalMime from 'postal-mime';

/** A message that the mock SMTP server has accepted, decoded. */
export interface MailMessage {
  /** The envelope's sender. */
  readonly from: string;
  /** The envelope's recipients: To, Cc and Bcc. */
  readonly to: readonly string[];
  readonly subject: string;
  /** The plain text body; empty if there is none. */
  readonly text: string;
  /** The HTML body; empty if there is none. */
  readonly html: string;
  /** The message headers by lower-case name. A repeated header has its last value. */
  readonly headers: Readonly<Record<string, string>>;
  /** The attachments, each with its `size` in bytes. */
  readonly attachments: readonly {
    readonly filename: string;
    readonly contentType: string;
    readonly size: number;
  }[];
  /** The arrival time on the virtual clock, in milliseconds since the Unix epoch. */
  readonly receivedAt: number;
}

/** The state of {@link smtpService} that properties can read. */
export interface SmtpState {
  /** The accepted messages, in order of arrival. */
  readonly messages: readonly MailMessage[];
}

/** The sender, recipients and undecoded data of an SMTP transaction. */
export interface Envelope {
  readonly from: string;
  readonly to: readonly string[];
  readonly data: Uint8Array;
}

/** Loads the MIME parser on demand, because few systems send mail. */
export async function loadMimeParser(): Promise<typeof PostalMime> {
  return (await import('postal-mime')).default;
}

/** Decodes MIME. A message that is nested too deeply to decode becomes its own `text`. */
export async function decode({ from, to, data }: Envelope, receivedAt: number): Promise<MailMessage> {
  const mail = await (await loadMimeParser()).parse(data).catch(() => null);
  return {
    from,
    to,
    subject: mail?.subject ?? '',
    text: mail === null ? Buffer.from(data).toString() : (mail.text ?? ''),
    html: mail?.html ?? '',
    headers: Object.fromEntries(mail?.headers.map(({ key, value }) => [key, value]) ?? []),
    attachments: (mail?.attachments ?? []).map(({ filename, mimeType, content }) => ({
      filename: filename ?? '',
      contentType: mimeType,
      size: Buffer.byteLength(content),
    })),
    receivedAt,
  };
}
