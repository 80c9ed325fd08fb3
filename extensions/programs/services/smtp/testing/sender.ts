import nodemailer from 'nodemailer';

/** Sends a message with nodemailer. Returns the server's reply, or the error. */
export async function send(transport: string, message: Readonly<Record<string, unknown>>): Promise<string> {
  try {
    const sent = await nodemailer
      .createTransport(transport)
      .sendMail({ from: 'shop@example.org', ...message });
    return String(sent.response);
  } catch (error) {
    return String(error);
  }
}
