package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.fastpath.LoadedProgram;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.Classifier;
import io.quorate.fabric.switchprogram.WayToLeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The order in which the process of a switch does things. A turn is any number of frames ({@link
 * #receive}) and other events ({@link #run}), and then {@link #finish}, which says how long the
 * process may sleep. The services of a switch share their turns. Not thread-safe.
 *
 * <p>A commit takes a dozen turns, so this class uses plain loops.
 */
public final class SwitchTurn {

  /** The longest sleep, after which a full disk is checked again. */
  private static final long SLEEP_NS_MAX = 100_000_000;

  /** The sleep while a port refuses packets for a host, or the process ends. */
  private static final long RETRY_NS = 200_000;

  /** What a turn needs of its surroundings. */
  public interface Driver {

    /** Reads the clock, which the instances' drivers must then show too. */
    long readClock();

    /** The driver may restart the member, or {@link SwitchTurn#put} another in its place. */
    void diskChanged(int serviceIndex, SwitchInstance.DiskChange change);

    /** The port has given its wire the last frame of this turn. */
    void flushed();
  }

  private final Classifier classifier;
  private final PaxosPort port;
  private final Driver driver;
  private final List<SwitchInstance> instances = new ArrayList<>();

  /** By service index. */
  private final List<WayToLeader> ways = new ArrayList<>();

  /** When this turn began, or the last one ended. */
  private long turnNs;

  private boolean haveLeases;
  private boolean isAsleep;

  /** The instances must send by {@code port}. */
  public SwitchTurn(Fabric fabric, PaxosPort port, Driver driver) {
    this.classifier = new Classifier(fabric);
    this.port = port;
    this.driver = driver;
    port.steerBy(this::steered);
  }

  /** Adds the instance of the next service, or replaces that of an earlier one. */
  public void put(int serviceIndex, SwitchInstance instance) {
    if (serviceIndex == instances.size()) {
      instances.add(instance);
      ways.add(instance.newWayToLeader());
    } else {
      instances.set(serviceIndex, instance);
    }
    instance.syncOnRequest();
    haveLeases |= instance.clock().hasLeases();
  }

  /** Takes a frame that the fast path has left to the process, with its tag; -1 for none. */
  public interface Reader {
    void read(int tag, byte[] frame);
  }

  /** Lets a program run ahead of a service's instance, which must not have booted yet. */
  public void runBehind(int serviceIndex, LoadedProgram program, Reader reader) {
    SwitchInstance instance = instances.get(serviceIndex);
    WayToLeader way = ways.get(serviceIndex);
    instance.runBehind(
        program,
        new FastPath.Driver() {
          @Override
          public long nowNs() {
            return instance.nowNs();
          }

          @Override
          public void run(int switchProgram, byte[] frame) {
            if (switchProgram == Programs.STAMPED) {
              var _ = way.send(nowNs());
            } else if (switchProgram == Programs.CONSOLIDATE) {
              way.answered();
            }
            var _ = instance.run(switchProgram, new Frame(frame));
          }

          @Override
          public void read(int tag, byte[] frame) {
            reader.read(tag, frame);
          }

          @Override
          public boolean isDetour() {
            return way.isDetour();
          }
        });
  }

  private void forFastPaths(Consumer<FastPath> action) {
    for (int i = 0; i < instances.size(); i++) {
      FastPath fastPath = instances.get(i).fastPath();
      if (fastPath != null) {
        action.accept(fastPath);
      }
    }
  }

  /**
   * Runs a program on each message of an untagged frame.
   *
   * @param tag the VLAN tag by which the frame named its program
   * @param goesOn takes each frame that the program gives back to the pipeline
   */
  public void receive(int program, int tag, byte[] frame, Consumer<byte[]> goesOn) {
    port.receive(
        frame,
        bytes -> {
          wake();
          Frame message = new Frame(bytes);
          if (dispatch(program, tag, message) == Verdict.GO_ON) {
            goesOn.accept(port.sealedCopy(message.share()));
          }
        });
  }

  /**
   * Handles a client's datagram that the switch's process has received on an ordinary socket,
   * instead of through the switch's flow tables.
   */
  public void admit(byte[] frame) {
    wake();
    Frame message = new Frame(frame);
    if (dispatch(Programs.INGRESS, 0, message) == Verdict.GO_ON) {
      port.emit(message.bytes().clone());
    }
  }

  /** An ARP request is offered to each service until one knows the address. */
  private Verdict dispatch(int program, int tag, Frame frame) {
    if (program != Programs.PROXY_ARP) {
      int serviceIndex = classifier.serviceIndexOf(frame.bytes());
      if (program == Programs.CONSOLIDATE) {
        ways.get(serviceIndex).answered();
      }
      return instances.get(serviceIndex).receive(program, tag, frame);
    }
    for (int i = 0; i < instances.size(); i++) {
      if (instances.get(i).run(program, frame) == Verdict.GO_ON) {
        return Verdict.GO_ON;
      }
    }
    return Verdict.STOP;
  }

  /** Gives a request of this edge its address. The program's own frame is left for its digest. */
  private byte[] steered(byte[] frame) {
    long given = Ethernet.destination(frame);
    for (WayToLeader way : ways) {
      if (way.isFor(given)) {
        long chosen = way.send(turnNs);
        if (way.copyTo() != 0) {
          port.emit(addressed(frame, way.copyTo()));
        }
        return chosen == given ? frame : addressed(frame, chosen);
      }
    }
    return frame;
  }

  private static byte[] addressed(byte[] frame, long destination) {
    byte[] copy = frame.clone();
    Ethernet.setDestination(copy, destination);
    return copy;
  }

  /** Handles an event other than a frame: a command, a completed sync, or a look at a host. */
  public void run(Runnable event) {
    wake();
    forFastPaths(FastPath::hold);
    var _ = driver.readClock();
    event.run();
  }

  /**
   * Delivers the ticks that passed during a sleep, before any other event. With leases it does so
   * before every event: a paused leader must not answer a read by a lease that has ended.
   */
  private void wake() {
    if (isAsleep || haveLeases) {
      isAsleep = false;
      turnNs = driver.readClock();
      for (int i = 0; i < instances.size(); i++) {
        instances.get(i).wake(turnNs);
      }
    }
  }

  /**
   * Ends the turn. Ticks follow the frames that waited, so that a pause starts no election. Frames
   * leave before the sync starts, so that all members' disks work at the same time. The packet log
   * is written before it too, or a checkpoint could reach the disk without its deliveries.
   *
   * @param isEnding true while the process hands over before it ends
   * @return the time of the next turn, unless an event comes first
   */
  public long finish(boolean isEnding) {
    var _ = driver.readClock();
    forFastPaths(FastPath::readJournal);
    long nowNs = driver.readClock();
    for (int i = 0; i < instances.size(); i++) {
      instances.get(i).tick(nowNs);
      SwitchInstance.DiskChange change = instances.get(i).checkDisk();
      if (change != SwitchInstance.DiskChange.NONE) {
        driver.diskChanged(i, change);
      }
    }
    long sleepNs = isEnding ? RETRY_NS : SLEEP_NS_MAX;
    forFastPaths(each -> each.offer(isEnding));
    nowNs = driver.readClock();
    turnNs = nowNs;
    for (int i = 0; i < instances.size(); i++) {
      instances.get(i).pump();
    }
    port.flush();
    driver.flushed();
    for (int i = 0; i < instances.size(); i++) {
      SwitchInstance instance = instances.get(i);
      instance.sync();
      FastPath fastPath = instance.fastPath();
      sleepNs = fastPath == null ? sleepNs : Math.min(sleepNs, fastPath.release(isEnding));
      sleepNs = Math.min(sleepNs, instance.sleep(nowNs));
      sleepNs = instance.hostSide().isWaiting() ? Math.min(sleepNs, RETRY_NS) : sleepNs;
    }
    isAsleep = true;
    return nowNs + sleepNs;
  }
}
