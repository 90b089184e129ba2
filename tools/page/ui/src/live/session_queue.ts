// Runs jobs one after another. Gestures go before work in the background.
type Job = () => Promise<void>;

export class Queue {
  private readonly urgent: Job[] = [];
  private readonly background: Job[] = [];
  private isBusy = false;

  // Adds a job after all other gestures.
  next<T>(job: () => Promise<T>): Promise<T> {
    return this.add(this.urgent, job);
  }

  // Adds a job that can wait until there are no gestures to handle.
  later<T>(job: () => Promise<T>): Promise<T> {
    return this.add(this.background, job);
  }

  private add<T>(list: Job[], job: () => Promise<T>): Promise<T> {
    const result = new Promise<T>((resolve, reject) => {
      list.push(() => job().then(resolve, reject));
    });
    void this.work();
    return result;
  }

  private async work(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    for (;;) {
      const job = this.urgent.shift() ?? this.background.shift();
      if (!job) break;
      await job();
    }
    this.isBusy = false;
  }
}
