import { serve } from './counter.ts';

serve('next', 'total');
