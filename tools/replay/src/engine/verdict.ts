// Shortens the findings for the bar at the top of the page.
import type { Finding } from './report.js';

export interface VerdictText {
  summary: string;
  details: string[];
}

const maxLength = 260; // characters in the bar

// The details have whatever the summary leaves out.
export function verdictText(findings: Finding[]): VerdictText {
  if (findings.length === 0) return { summary: '', details: [] };
  const [first, ...others] = findings;
  const summary = cutAtWord(first.summary);
  const details = [...(summary === first.sentence ? [] : [first.sentence]),
    ...others.map((other) => `also ${other.name.replaceAll('_', ' ')}: ${other.sentence}`)];
  return { summary, details };
}

function cutAtWord(text: string): string {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, Math.max(maxLength / 3, text.lastIndexOf(' ', maxLength)))} …`;
}
