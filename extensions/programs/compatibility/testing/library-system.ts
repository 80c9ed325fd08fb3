import { resolve } from 'node:path';
import { exchangeSystem } from './exchange-system.ts';

/**
 * The system for one library, for debugging: `LIBRARY=FILE npm run sim -- --system
 * extensions/programs/compatibility/testing/library-system.ts`.
 */
export default exchangeSystem(resolve(process.env['LIBRARY'] ?? ''));
