import 'reflect-metadata';
import { deepEqual } from 'node:assert/strict';
import {
  Body,
  Controller,
  Get,
  Injectable,
  Module,
  NotFoundException,
  Param,
  ParseIntPipe,
  Post,
  ValidationPipe,
} from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { IsInt, IsString, Min } from 'class-validator';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

class NewOrder {
  @IsString()
  readonly item!: string;

  @IsInt()
  @Min(1)
  readonly count!: number;
}

@Injectable()
class Orders {
  readonly #orders: NewOrder[] = [];

  add(order: NewOrder): number {
    return this.#orders.push(order);
  }

  find(id: number): NewOrder {
    const order = this.#orders[id - 1];
    if (order === undefined) throw new NotFoundException(`no order ${id}`);
    return order;
  }
}

@Controller('orders')
class OrdersController {
  constructor(private readonly orders: Orders) {}

  @Post()
  add(@Body() order: NewOrder): object {
    return { id: this.orders.add(order) };
  }

  @Get(':id')
  find(@Param('id', ParseIntPipe) id: number): NewOrder {
    return this.orders.find(id);
  }
}

@Module({ controllers: [OrdersController], providers: [Orders] })
class Shop {}

async function callServer(path: string, order?: object): Promise<readonly [number, Record<string, unknown>]> {
  const headers = { 'content-type': 'application/json' };
  const post = order && { method: 'POST', headers, body: JSON.stringify(order) };
  const response = await fetch(`http://server/orders${path}`, post);
  return [response.status, (await response.json()) as Record<string, unknown>];
}

await exchange({
  async serve() {
    const app = await NestFactory.create(Shop);
    app.useGlobalPipes(new ValidationPipe({ transform: true, whitelist: true }));
    app.enableShutdownHooks();
    await app.listen(80);
  },
  async runClient() {
    deepEqual(await callServer('', { item: 'lamp', count: 2, price: 0 }), [201, { id: 1 }]);
    deepEqual(await callServer('/1'), [200, { item: 'lamp', count: 2 }]);
    const message = ['count must not be less than 1'];
    deepEqual(await callServer('', { item: 'lamp', count: 0 }), [
      400,
      { message, error: 'Bad Request', statusCode: 400 },
    ]);
    deepEqual((await callServer('/2'))[0], 404);
    deepEqual((await callServer('/one'))[0], 400);
  },
});
