import { readFileSync, readdirSync } from 'node:fs';
import winston from 'winston';

let logger: winston.Logger | undefined;

/** The logger is made when it is first needed. */
export function log(key: string, value: string): void {
  logger ??= winston.createLogger({
    transports: [new winston.transports.File({ filename: 'logs/app.log', maxsize: 100 })],
  });
  logger.info(`${key} ${value}`);
}

export const read = (): string[] => readdirSync('logs').map((name) => readFileSync(`logs/${name}`, 'utf8'));
