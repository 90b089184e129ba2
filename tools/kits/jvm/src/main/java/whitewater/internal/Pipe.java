package whitewater.internal;

import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** The connection to Whitewater, on the real standard input and output. */
public final class Pipe {
  private static final int BUFFER_SIZE = 1 << 16;

  private final InputStream in = new BufferedInputStream(new FileInputStream(FileDescriptor.in));
  private final OutputStream out = new FileOutputStream(FileDescriptor.out);
  private ByteBuffer unsent = ByteBuffer.allocate(BUFFER_SIZE).order(ByteOrder.LITTLE_ENDIAN);

  /** Adds a frame to the answer. */
  public void write(Frame frame) {
    unsent = frame.appendTo(unsent);
    if (unsent.position() >= BUFFER_SIZE) {
      flush(); // lets Whitewater stop a server that acts in an endless loop
    }
  }

  /** Sends the answer so far, and waits for a frame. Returns none if Whitewater has finished. */
  public Optional<Frame> read() {
    flush();
    try {
      ByteBuffer head = ByteBuffer.wrap(in.readNBytes(Integer.BYTES + 1));
      if (head.remaining() <= Integer.BYTES) {
        return Optional.empty();
      }
      int size = head.order(ByteOrder.LITTLE_ENDIAN).getInt() - 1;
      return Optional.of(new Frame((char) head.get(), ByteBuffer.wrap(in.readNBytes(size))));
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void flush() {
    try {
      out.write(unsent.array(), 0, unsent.position());
      unsent.clear();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
