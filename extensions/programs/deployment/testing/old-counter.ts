import { serve } from './counter.ts';

serve('old', 'count');
