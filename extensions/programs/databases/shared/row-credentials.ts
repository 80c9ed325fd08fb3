import { isCredentialName } from '../../../../platform/secrets/recognise.ts';
import { noteCredentials } from '../../../../platform/secrets/secrets.ts';

/** Notes the credentials of a row that is about to be shown without the names of its columns. */
export function noteRow(columns: readonly string[], values: readonly unknown[]): void {
  for (const [at, name] of columns.entries()) {
    const value = values[at];
    if (isCredentialName(name) && (typeof value === 'string' || Buffer.isBuffer(value)))
      noteCredentials(JSON.stringify({ [name]: value.toString() }));
  }
}
