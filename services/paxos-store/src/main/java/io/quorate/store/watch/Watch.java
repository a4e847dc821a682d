package io.quorate.store.watch;

import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchCreateRequest.FilterType;

/** One watch: what it selects, and how far it has read. It holds no events. */
final class Watch {

  /** Watches with equal selections share their batches of events. */
  record Selection(KeyRange range, boolean puts, boolean deletes, boolean withPrevious) {}

  final WatchStream stream;
  final long id;
  final Selection selection;

  /** As the client named it; 0 for "from now on". */
  final long startRevision;

  /** How many watches it counts as: long keys take the memory of several. */
  final int weight;

  final boolean wantsProgress;
  final boolean wantsFragments;

  /** The first revision that it has not read. While it is not behind, this may lag. */
  long next;

  /** Whether it is in its stream's queue. Otherwise no change that is known concerns it. */
  boolean isBehind;

  boolean isEnded;
  boolean hasRecentEvents;

  Watch(WatchStream stream, long id, KeyRange range, WatchCreateRequest request, long revision) {
    this.stream = stream;
    this.id = id;
    this.selection =
        new Selection(
            range,
            !request.getFiltersList().contains(FilterType.NOPUT),
            !request.getFiltersList().contains(FilterType.NODELETE),
            request.getPrevKv());
    this.startRevision = request.getStartRevision();
    this.weight = 1 + (request.getKey().size() + request.getRangeEnd().size()) / 1024;
    this.wantsProgress = request.getProgressNotify();
    this.wantsFragments = request.getFragment();
    this.next = startRevision == 0 ? revision + 1 : startRevision;
  }
}
