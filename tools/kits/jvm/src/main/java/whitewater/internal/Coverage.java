package whitewater.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Saves the counters of JaCoCo, whose agent the builder adds for {@code --coverage}. */
public final class Coverage {
  private static final String FILE = ProcessHandle.current().pid() + ".exec";

  private Coverage() {}

  /** Writes this process's coverage counters to its file in the folder, replacing older ones. */
  public static void save(Path folder) throws IOException {
    try {
      Object agent = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent").invoke(null);
      Class<?> type = Class.forName("org.jacoco.agent.rt.IAgent");
      Object counters = type.getMethod("getExecutionData", boolean.class).invoke(agent, false);
      Path draft = Files.write(folder.resolve(FILE + ".new"), (byte[]) counters);
      Files.move(draft, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    } catch (ReflectiveOperationException failure) {
      throw new IOException("--coverage needs JaCoCo's agent", failure);
    }
  }
}
