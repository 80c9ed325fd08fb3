#!/usr/bin/env node
import { setFlagsFromString } from 'node:v8';

/** The entry point of `npx lockstep …`, which equals `npm run sim -- …` in a checkout. */

// The checkout's script sets the same flag, which makes campaigns a tenth faster. Here it only affects the
// worker threads.
setFlagsFromString('--max-semi-space-size=32');
process.argv.splice(2, 0, 'sim');
await import('./launch.mjs');
