// The error for a damaged or unsupported trace file. Its message is shown to the user.

export class Damage extends Error {
  override name = 'Damage';
}

export function messageOf(problem: unknown): string {
  return problem instanceof Error ? problem.message : String(problem);
}
