import { writeFileSync } from 'node:fs';

writeFileSync('/early', 'one');
writeFileSync('/late', 'one');
setTimeout(() => writeFileSync('/late', 'two'), 3000);
