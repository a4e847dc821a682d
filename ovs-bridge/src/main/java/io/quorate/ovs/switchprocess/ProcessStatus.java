package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a switch process. The counters start with the process.
 *
 * @param instances by service index
 * @param flowRepairs times that the process changed the switch's flows
 * @param flowsPointed true if the flows point to the leaders that the process trusts
 * @param framesSaved messages that were sent in another's frame; null from an older process
 * @param framesAuthenticated null, like {@code framesRefusedByKey}, if the fabric has no key
 * @param cacheEntries those in use in the XDP cache; null if the switch has none
 * @param fastPath null from an older process
 */
public record ProcessStatus(
    @JsonKey("switch") String switchName,
    List<InstanceStatus> instances,
    @JsonKey("flow-repairs") long flowRepairs,
    @JsonKey("flows-pointed") boolean flowsPointed,
    @JsonKey("frames-received") long framesReceived,
    @JsonKey("frames-sent") long framesSent,
    @JsonKey("frames-saved") @Nullable Long framesSaved,
    @JsonKey("frames-dropped-by-kernel") long framesDroppedByKernel,
    @JsonKey("frames-without-program") long framesWithoutProgram,
    @JsonKey("frames-authenticated") @Nullable Long framesAuthenticated,
    @JsonKey("frames-refused-by-key") @Nullable Long framesRefusedByKey,
    @JsonKey("cache-entries") @Nullable Integer cacheEntries,
    @JsonKey("fast-path") @Nullable FastPathStatus fastPath) {

  public InstanceStatus instance(int serviceIndex) {
    return instances.get(serviceIndex);
  }
}
