package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.fabric.packet.Ethernet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an app asks the controller to do. The controller saves the store, then updates the tables,
 * then flushes zones and sends the frames. If the store cannot be saved, it does none of this.
 *
 * <p>Each method adds to this reaction and returns it.
 */
public final class Reaction {

  /**
   * A change to the store or to the timers.
   *
   * @param value null removes the key
   * @param lifetime null for no limit
   */
  public record Write(String key, @Nullable String value, @Nullable Duration lifetime) {
    public Write {
      if (lifetime != null && !lifetime.isPositive()) {
        throw AppErrors.refusal(
            "the lifetime of " + Entry.quoted(key) + " is " + lifetime, "give a positive one");
      }
    }
  }

  /** A frame as it leaves a port. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Send(Port port, byte[] frame) {}

  private static final int ZONE_MAX = 0xffff;

  private final List<Write> writes = new ArrayList<>();
  private final List<Write> timers = new ArrayList<>();
  private final List<Send> sends = new ArrayList<>();
  private final List<Packet> resubmits = new ArrayList<>();
  private final List<Integer> flushedZones = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** Stores a value until it is removed. */
  public Reaction put(String key, String value) {
    writes.add(new Write(key, value, null));
    return this;
  }

  /** Stores a value for some time; then the controller calls {@link SwitchApp#expired}. */
  public Reaction put(String key, String value, Duration lifetime) {
    writes.add(new Write(key, value, lifetime));
    return this;
  }

  public Reaction remove(String key) {
    writes.add(new Write(key, null, null));
    return this;
  }

  /**
   * Starts or restarts a timer that carries a value. Timers are cheap: they are not saved, and they
   * do not update the tables.
   */
  public Reaction startTimer(String key, String value, Duration delay) {
    timers.add(new Write(key, value, delay));
    return this;
  }

  public Reaction cancelTimer(String key) {
    timers.add(new Write(key, null, null));
    return this;
  }

  /** Sends an untagged frame out of a port of any switch, adding the VLAN's tag where needed. */
  public Reaction send(Port port, int vlan, byte[] frame) {
    if (!Ethernet.isWhole(frame)) {
      throw AppErrors.refusal(
          "a frame of " + frame.length + " bytes", "it must begin with an Ethernet header");
    }
    boolean tagged = vlan != 0 && vlan != port.untagged();
    sends.add(
        new Send(port, tagged ? Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, vlan) : frame.clone()));
    return this;
  }

  /** Sends an untagged frame out of the port, and in the VLAN, on which the packet arrived. */
  public Reaction reply(Packet packet, byte[] frame) {
    return send(packet.port(), packet.vlan(), frame);
  }

  /**
   * Hands a packet back to this app's table, on the switch and port where it arrived. It keeps its
   * VLAN, and all registers are 0. From there it meets the same entries and links as any other
   * packet. Store what makes the table forward it, or it comes to the controller again.
   */
  public Reaction resubmit(Packet packet) {
    resubmits.add(packet);
    return this;
  }

  /** Removes the tracked connections of a conntrack zone, 0 to 65535, on all connected switches. */
  public Reaction flushZone(int zone) {
    if (zone < 0 || zone > ZONE_MAX) {
      throw AppErrors.refusal("there is no zone " + zone, "use 0 to " + ZONE_MAX);
    }
    flushedZones.add(zone);
    return this;
  }

  /** Reports one line to the operator. */
  public Reaction warn(String line) {
    warnings.add(line);
    return this;
  }

  public List<Write> writes() {
    return List.copyOf(writes);
  }

  public List<Write> timers() {
    return List.copyOf(timers);
  }

  public List<Send> sends() {
    return List.copyOf(sends);
  }

  public List<Packet> resubmits() {
    return List.copyOf(resubmits);
  }

  public List<Integer> flushedZones() {
    return List.copyOf(flushedZones);
  }

  public List<String> warnings() {
    return List.copyOf(warnings);
  }
}
