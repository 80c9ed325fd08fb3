import { tableRoots } from '../api-table.ts';
import { RealApi, findUnexported, qualifiedName } from '../real-api.ts';

// Prints the members of the running Node that the table does not list.
await findUnexported();
const unlisted = new RealApi().membersOf(tableRoots()).filter(({ treatment }) => treatment === null);
console.log(JSON.stringify(unlisted.map(qualifiedName)));
