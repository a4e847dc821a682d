package io.quorate.ovs.link;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.link.LinkRequest.Active;
import io.quorate.ovs.link.LinkRequest.Attach;
import io.quorate.ovs.link.LinkRequest.Begin;
import io.quorate.ovs.link.LinkRequest.Detach;
import io.quorate.ovs.link.LinkRequest.End;
import io.quorate.ovs.link.LinkRequest.Figures;
import io.quorate.ovs.link.LinkRequest.Heal;
import io.quorate.ovs.link.LinkRequest.Missed;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Injects faults into the link process of a live fabric, and reads its statistics. Each call is one
 * round trip over a unix socket and returns once it is done. Any thread may call, one at a time.
 */
public final class LinkControl implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path socket;
  private final ControlSocket.Client client;

  private LinkControl(Path socket, ControlSocket.Client client) {
    this.socket = socket;
    this.client = client;
  }

  public static LinkControl connect(Path socket) {
    try {
      return new LinkControl(socket, ControlSocket.Client.connect(socket));
    } catch (IOException e) {
      throw new LinkException(
          "no link process answers at " + socket + "; is the fabric running with emulated links?",
          e);
    }
  }

  /**
   * Starts a fault.
   *
   * @return its number, for {@link #end}
   * @throws LinkException if it is not a link fault, or names one that the fabric lacks
   */
  public long begin(Fault fault) {
    TimedFault now = new TimedFault(0, TimedFault.UNTIL_HEALED, fault);
    String file = FaultFile.write(new FaultSchedule(List.of(now)));
    return send(new Begin(file), Begin.Answer.class).number();
  }

  /** Ends a fault that {@link #begin} began; others continue. */
  public void end(long number) {
    var _ = send(new End(number), ControlSocket.Done.class);
  }

  /** True if this active fault names particular frames, none of which has come. */
  public boolean hasMissed(long number) {
    return send(new Missed(number), Missed.Answer.class).missed();
  }

  public void heal() {
    var _ = send(new Heal(), ControlSocket.Done.class);
  }

  /**
   * Has the process read its description again, end all faults and close the links that have gone.
   *
   * @return the number for the ends of the first new link; further ones count up from it
   */
  public int detachRemoved() {
    return send(new Detach(), Detach.Answer.class).firstNumber();
  }

  /** After {@link #detachRemoved}, when the ends of the new links exist: starts to relay them. */
  public void attachAdded() {
    var _ = send(new Attach(), ControlSocket.Done.class);
  }

  /** Descriptions of the active faults, by number. */
  public Map<Long, String> active() {
    Map<Long, String> faults = new LinkedHashMap<>();
    for (Active.Numbered each : send(new Active(), Active.Answer.class).faults()) {
      faults.put(each.number(), each.what());
    }
    return faults;
  }

  /** What each direction of each link has done: in link order, forward and then reverse. */
  public List<LaneFigures> figures() {
    return send(new Figures(), Figures.Answer.class).lanes();
  }

  private <A extends Record> A send(LinkRequest request, Class<A> answerType) {
    try {
      return client.send(request, answerType, TIMEOUT);
    } catch (ControlSocket.Refusal e) {
      throw new LinkException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new LinkException("the link process at " + socket + " does not answer; see its log", e);
    }
  }

  @Override
  public void close() {
    try {
      client.close();
    } catch (IOException e) {
      throw new LinkException("cannot close " + socket + ": " + e.getMessage(), e);
    }
  }
}
