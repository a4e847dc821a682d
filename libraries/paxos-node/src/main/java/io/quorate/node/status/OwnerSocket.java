package io.quorate.node.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.file.BadFile;
import io.quorate.trunk.socket.SocketFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The Unix socket in a data directory, through which the node's owner reaches a {@code
 * OwnerServer}. A connection carries one request, a line such as {@code 1 backup stock} that begins
 * with the version. The answer is {@link #DONE} and the result, or {@link #FAILED} and a message.
 */
public final class OwnerSocket {

  public static final String STATUS = "1 status";
  public static final String BACKUP = "1 backup ";

  public static final int DONE = 0;
  public static final int FAILED = 1;

  /** Reads a result. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(InputStream in) throws IOException;
  }

  public final SocketFile file;

  public OwnerSocket(Path directory) {
    this.file = new SocketFile(directory.resolve("control.sock"));
  }

  /** Makes a request; the result is empty if no node listens. */
  public <T> Optional<T> call(String request, long timeoutSeconds, Reader<T> reader)
      throws IOException {
    if (!file.exists()) {
      return Optional.empty();
    }
    CompletableFuture<Void> watchdog = new CompletableFuture<>();
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      var _ =
          watchdog
              .completeOnTimeout(null, timeoutSeconds, TimeUnit.SECONDS)
              .thenRun(() -> close(channel));
      file.connect(channel);
      Channels.newOutputStream(channel).write(request.getBytes(UTF_8));
      channel.shutdownOutput();
      InputStream in = Channels.newInputStream(channel);
      return switch (in.read()) {
        case DONE -> Optional.of(reader.read(in));
        case FAILED -> throw new IOException(new String(in.readAllBytes(), UTF_8));
        default -> throw new IOException("its node has closed the connection");
      };
    } catch (ConnectException _) {
      return Optional.empty(); // The node was killed.
    } catch (BindException e) { // This is how Java reports a lack of permission.
      throw BadFile.whole(
          file.toString(), String.valueOf(e.getMessage()), "run this as the node's user");
    } catch (AsynchronousCloseException e) {
      throw new IOException("its node has not answered in " + timeoutSeconds + " s", e);
    } finally {
      watchdog.cancel(false);
    }
  }

  public static void close(Channel channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // Nothing more is sent on it.
    }
  }
}
