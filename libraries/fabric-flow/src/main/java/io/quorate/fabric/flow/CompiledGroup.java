package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group made ready to execute: each bucket's actions in action-set order. */
final class CompiledGroup {
  private static final Field[] HASHED_BY_DEFAULT = {
    Field.ETH_SRC,
    Field.ETH_DST,
    Field.ETH_TYPE,
    Field.VLAN_TCI,
    Field.IP_PROTO,
    Field.IP_SRC,
    Field.IP_DST,
    Field.TP_SRC,
    Field.TP_DST
  };

  private final Group group;
  private final Field[] hashFields;
  private final Action[][] actions;
  private final int[] watchPorts;

  CompiledGroup(Group group) {
    this.group = group;
    this.watchPorts = group.buckets().stream().mapToInt(Group.Bucket::watchPort).toArray();
    List<Field> fields = group.hashFields();
    this.hashFields = fields.isEmpty() ? HASHED_BY_DEFAULT : fields.toArray(new Field[0]);
    this.actions =
        group.buckets().stream()
            .map(bucket -> ActionSet.ordered(bucket.actions()).toArray(new Action[0]))
            .toArray(Action[][]::new);
  }

  Group group() {
    return group;
  }

  Group.Type type() {
    return group.type();
  }

  int buckets() {
    return actions.length;
  }

  /** A bucket's actions; null for -1, which means no bucket. */
  Action @Nullable [] actions(int bucket) {
    return bucket < 0 ? null : actions[bucket];
  }

  /** The first bucket whose watched port is live, or -1. */
  int firstLive(Datapath datapath) {
    for (int i = 0; i < actions.length; i++) {
      if (isLive(i, datapath)) {
        return i;
      }
    }
    return -1;
  }

  /**
   * The live bucket with the highest product of its weight and a hash of the frame and the bucket
   * (rendezvous hashing: when a bucket goes, only its own frames move), or -1.
   */
  int select(FlowKey key, Datapath datapath) {
    long hash = 0;
    for (Field field : hashFields) {
      Bits128 value = key.wide(field);
      hash = HashFields.mix(hash ^ value.low());
      if (field.isWide()) {
        hash = HashFields.mix(hash ^ value.high());
      }
    }
    int best = -1;
    long bestScore = -1;
    for (int i = 0; i < actions.length; i++) {
      int weight = group.buckets().get(i).weight();
      long score = (HashFields.mix(hash + i) >>> 48) * weight;
      if (weight > 0 && score > bestScore && isLive(i, datapath)) {
        best = i;
        bestScore = score;
      }
    }
    return best;
  }

  private boolean isLive(int bucket, Datapath datapath) {
    int port = watchPorts[bucket];
    return port == Ports.NONE || datapath.isLive(port);
  }
}
