package io.quorate.ovs.server;

import io.quorate.fabric.app.UdpService;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.hosts.step.Bundle;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UserFailure;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** An ordinary UDP server on a thread of its own, unaware of replication. */
final class KeyValueServer implements Server {

  private static final int DATAGRAM_BYTES_MAX = 65_507;
  private static final int BUFFER_BYTES = 8 << 20;

  private final DatagramChannel socket;
  private final Thread thread;
  private final UserFailure report;
  private long droppedAnswers;
  private volatile boolean paused;
  private volatile String failure = "it was stopped";

  /** Logs and handles a datagram, and returns those for its sender. */
  interface Handler {
    List<byte[]> received(int sender, int senderPort, byte[] datagram);
  }

  static Handler plain(UdpService service, DatagramLog log) {
    return (sender, senderPort, request) -> {
      log.received(sender, senderPort, request);
      byte[] answer = service.answer(request);
      return answer == null ? List.of() : List.of(answer);
    };
  }

  /** Under the log's clock, {@code log} gets each request and tick that runs. */
  static Handler stepped(SteppedServer server, DatagramLog log) {
    return (_, _, datagram) ->
        Bundle.answer(
            datagram,
            step -> {
              if (server.isNext(step)) {
                SteppedLog.add(step, log);
              }
              return server.take(step);
            });
  }

  /** Serves on all addresses of a network namespace; its thread first runs {@code begin}. */
  KeyValueServer(
      Path namespace, ServicePort of, Handler handler, UserFailure report, Runnable begin) {
    this.report = report;
    this.socket = NetworkNamespace.callIn(namespace, () -> listen(of.port()));
    this.thread =
        Thread.ofPlatform()
            .name("server " + of.host().name())
            .uncaughtExceptionHandler(this::failed)
            .unstarted(() -> {
              begin.run();
              serve(handler);
            });
    thread.start();
  }

  private static DatagramChannel listen(int port) {
    try {
      DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
      try {
        socket.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
        return socket.bind(new InetSocketAddress(port));
      } catch (IOException e) {
        socket.close();
        throw e;
      }
    } catch (IOException e) {
      throw new TopologyException("cannot listen on UDP port " + port + ": " + e.getMessage(), e);
    }
  }

  private void serve(Handler handler) {
    ByteBuffer buffer = ByteBuffer.allocateDirect(DATAGRAM_BYTES_MAX);
    try (socket) {
      while (socket.receive(buffer.clear()) instanceof InetSocketAddress from) {
        while (paused) {
          LockSupport.park();
        }
        byte[] request = new byte[buffer.position()];
        buffer.get(0, request);
        int sender = ByteBuffer.wrap(from.getAddress().getAddress()).getInt();
        for (byte[] answer : handler.received(sender, from.getPort(), request)) {
          if (answer.length > DATAGRAM_BYTES_MAX) {
            dropped("no datagram holds " + answer.length + " bytes");
          } else {
            answer(from, buffer.clear().put(answer).flip());
          }
        }
      }
    } catch (ClosedChannelException killed) {
      // That is how it is told to end.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(InetSocketAddress to, ByteBuffer answer) throws ClosedChannelException {
    try {
      socket.send(answer, to);
    } catch (ClosedChannelException killed) {
      throw killed;
    } catch (IOException e) {
      dropped(String.valueOf(e.getMessage()));
    }
  }

  /** Logs the first, second, fourth, eighth and so on. */
  private void dropped(String why) {
    if (Long.bitCount(++droppedAnswers) == 1) {
      System.err.println(
          LogLine.of(
              thread.getName() + " drops an answer (" + droppedAnswers + " so far): " + why));
    }
  }

  private void failed(Thread server, Throwable thrown) {
    failure = thrown.toString();
    System.err.println(LogLine.of(server.getName() + " has failed"));
    thrown.printStackTrace(System.err);
    if (thrown instanceof ServiceFailure) {
      report.write("in the " + server.getName(), thrown);
    }
  }

  @Override
  public boolean isAlive() {
    return thread.isAlive();
  }

  @Override
  public String lastWords() {
    return failure;
  }

  @Override
  public void pause(boolean on) {
    paused = on;
    LockSupport.unpark(thread);
  }

  @Override
  public void kill() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new TopologyException("cannot close the server's socket: " + e.getMessage(), e);
    }
    pause(false);
    Wait.until("the service is stuck in a request", () -> !thread.isAlive());
  }
}
