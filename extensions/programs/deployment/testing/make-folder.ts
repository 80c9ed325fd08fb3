import { mkdirSync } from 'node:fs';

/** A migration that takes one second. It is idempotent only with `AGAIN=yes`. */
export const run = async (): Promise<void> => {
  console.log('begins');
  mkdirSync('orders', { recursive: process.env['AGAIN'] === 'yes' });
  await new Promise((resolve) => setTimeout(resolve, 1000));
};

await run();
