// The icons of the panels, as polygons for the canvas and as SVG elements.
import type { Place } from '../drawing/geometry.js';
import type { Pen } from '../drawing/pen.js';
import { boltCorners, placed } from '../drawing/shapes.js';
import type { Theme } from '../drawing/theme.js';
import type { StepRow } from '../stage/facts.js';

export type Icon = StepRow['icon'];

// Corners as x, y, x, y, … within -1 and 1.
const polygons: Record<Icon, number[]> = {
  leader: [-1, 0.6, -1, -0.4, -0.45, 0.1, 0, -0.7, 0.45, 0.1, 1, -0.4, 1, 0.6],
  client: [-0.9, -0.8, 0.9, 0, -0.9, 0.8, -0.4, 0],
  fault: boltCorners,
  heal: [ // a plus
    -0.9, -0.25, -0.25, -0.25, -0.25, -0.9, 0.25, -0.9, 0.25, -0.25, 0.9, -0.25, 0.9, 0.25,
    0.25, 0.25, 0.25, 0.9, -0.25, 0.9, -0.25, 0.25, -0.9, 0.25,
  ],
  wait: [-0.6, -0.9, 0.6, -0.9, 0.1, 0, 0.6, 0.9, -0.6, 0.9, -0.1, 0],
  violation: [ // an exclamation mark
    -0.4, -1.2, 0.4, -1.2, 0.22, 0.3, 0, 0.3, 0, 0.6, 0.3, 0.6, 0.3, 1.2, -0.3, 1.2, -0.3, 0.6,
    0, 0.6, 0, 0.3, -0.22, 0.3,
  ],
  note: [-0.6, -0.9, 0.9, -0.3, -0.3, 0.2, -0.3, 1, -0.6, 1],
  event: [-0.5, -0.15, 0.5, -0.15, 0.5, 0.15, -0.5, 0.15],
};

function iconColor(icon: Icon, theme: Theme): string {
  if (icon === 'client') return theme.message.client;
  if (icon === 'fault' || icon === 'heal') return theme.fault;
  return icon === 'violation' ? theme.violation : theme.accent;
}

export function drawIcon(pen: Pen, theme: Theme, icon: Icon, place: Place): void {
  pen.poly(placed(polygons[icon], place, 5.5), { fill: iconColor(icon, theme) });
}

export function stepIcon(icon: Icon): SVGSVGElement {
  return picture('-1.2 -1.2 2.4 2.4', `M${polygons[icon].join(' ')}z`);
}

const controls = {
  play: 'M5 3.2v13.6L16.5 10z',
  pause: 'M5 4h3.6v12H5zM11.4 4H15v12h-3.6z',
  previous: 'M4 4h2.4v12H4zM16 4v12l-8.5-6z',
  next: 'M13.6 4H16v12h-2.4zM4 4l8.5 6L4 16z',
};

export function controlIcon(name: keyof typeof controls): SVGSVGElement {
  return picture('0 0 20 20', controls[name]);
}

function picture(viewBox: string, path: string): SVGSVGElement {
  const namespace = 'http://www.w3.org/2000/svg';
  const element = document.createElementNS(namespace, 'svg');
  element.setAttribute('viewBox', viewBox);
  element.ariaHidden = 'true';
  element.appendChild(document.createElementNS(namespace, 'path')).setAttribute('d', path);
  return element;
}
