import { readFileSync, readdirSync } from 'node:fs';
import winston from 'winston';

const file = new winston.transports.File({ filename: 'logs/app.log', maxsize: 300, lazy: true });
const logger = winston.createLogger({ transports: [file] });

export function log(key: string, value: string): void {
  logger.info(`${key} ${value}`);
}

export const read = (): string[] => readdirSync('logs').map((name) => readFileSync(`logs/${name}`, 'utf8'));
