package io.quorate.control.etcd;

import io.quorate.store.proto.Event;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import java.io.IOException;
import java.util.List;

/**
 * The calls of etcd's API that a controller makes, to a server or within its process. They block.
 */
public interface EtcdCalls extends AutoCloseable {

  /** An open watch. */
  interface Events extends AutoCloseable {
    /** Whole revisions; none if the next has been compacted. */
    List<Event> next() throws IOException, InterruptedException;

    @Override
    void close();
  }

  RangeResponse range(RangeRequest request) throws IOException, InterruptedException;

  TxnResponse txn(TxnRequest request) throws IOException, InterruptedException;

  void compact(long revision) throws IOException, InterruptedException;

  Events watch(WatchCreateRequest request) throws IOException;

  @Override
  void close();
}
