import { rounded } from './outline.ts';

/** A `Path2D` that keeps its segments as text. */
export class RecordingPath {
  segments: string[] = [];

  rect(x: number, y: number, width: number, height: number): void {
    this.segments.push(`${x},${y} ${width}×${height}`);
  }

  moveTo(x: number, y: number): void {
    this.segments.push(`${x},${y}`);
  }

  lineTo(x: number, y: number): void {
    this.segments.push(`${this.segments.pop()} → ${x},${y}`);
  }

  arc(x: number, y: number, radius: number, from: number, to: number): void {
    this.segments.push(`${x},${y} radius ${radius}, ${((to - from) * 180) / Math.PI}°`);
  }
}

/** A canvas context that lists the shapes which were drawn since it was cleared, each with its colour. */
export class RecordingCanvas extends RecordingPath {
  shapes: string[] = [];
  scale = 1;
  fillStyle = '';
  strokeStyle = '';

  setTransform(scale: number): void {
    this.scale = scale;
  }

  clearRect(): void {
    this.shapes = [];
  }

  beginPath(): void {
    this.segments = [];
  }

  fillRect(x: number, y: number, width: number, height: number): void {
    const path = new RecordingPath();
    path.rect(x, y, width, height);
    this.fill(path);
  }

  fillText(text: string, x: number, y: number): void {
    this.shapes.push(`text ${x},${y} ${text}`);
  }

  fill(path: RecordingPath = this): void {
    for (const segment of path.segments) this.shapes.push(`${this.fillStyle} ${rounded(segment)}`);
  }

  stroke(): void {
    for (const segment of this.segments) this.shapes.push(`${this.strokeStyle} ${rounded(segment)}`);
  }

  /** Returns the shapes of one colour. */
  inColour(colour: string): string[] {
    return this.shapes
      .filter((shape) => shape.startsWith(`${colour} `))
      .map((shape) => shape.slice(colour.length + 1));
  }
}
