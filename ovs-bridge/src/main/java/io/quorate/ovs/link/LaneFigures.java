package io.quorate.ovs.link;

import io.quorate.fabric.link.DropReason;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one direction of a link has done since the link process started.
 *
 * @param link name of the link
 * @param from node at the end where frames come in
 * @param to node at the other end
 * @param carrier false while the link is down
 * @param received frames that came in
 * @param forwarded frames that went out; a duplicate counts
 * @param inFlight copies on their way
 * @param duplicated frames that were duplicated
 * @param corrupted copies in which a bit was flipped
 * @param reordered copies that were held back
 * @param dropped frames lost, by reason, as the simulator counts them
 * @param kernelDrops frames that came in faster than they were read
 * @param unsent frames that the other end's interface did not take
 */
public record LaneFigures(
    String link,
    String from,
    String to,
    boolean carrier,
    long received,
    long forwarded,
    long inFlight,
    long duplicated,
    long corrupted,
    long reordered,
    Map<DropReason, Long> dropped,
    long kernelDrops,
    long unsent) {

  public LaneFigures {
    dropped = Collections.unmodifiableMap(new TreeMap<>(dropped));
  }

  public long dropped(DropReason reason) {
    return dropped.getOrDefault(reason, 0L);
  }
}
