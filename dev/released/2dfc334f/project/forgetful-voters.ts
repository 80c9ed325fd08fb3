import { voters } from './voters.ts';

export default voters(false);
