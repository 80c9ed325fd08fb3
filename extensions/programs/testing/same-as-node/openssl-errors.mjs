// A process starts without errors in OpenSSL's queue. This one leaves an error there, which the next must not see.
import { getCipherInfo, hash } from 'node:crypto';

try {
  hash('sha224', '', { outputLength: 32 });
} catch (error) {
  console.log(error.message);
}
getCipherInfo('aes-128-cbc', { keyLength: 12 });
