package io.quorate.store.service;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.SnapshotResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.EtcdError;
import io.quorate.store.transfer.SnapshotPadding;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams a backup of the group. The thread that writes it waits for the client. */
final class SnapshotCall implements RpcCall.Listener<EmptyRequest> {

  private static final int BLOB_BYTES_MAX = 64 << 10;
  private static final int STALLED_SECONDS_MAX = 60;

  private final Backend backend;
  private final Semaphore snapshots;
  private final RpcCall call;
  private final Semaphore mayWrite = new Semaphore(1);
  private boolean isAwaitingRoom;
  private volatile boolean isClosed;

  /**
   * Serves one call.
   *
   * @param snapshots has a permit for each that the member may send at a time
   */
  SnapshotCall(Backend backend, Semaphore snapshots, RpcCall call) {
    this.backend = backend;
    this.snapshots = snapshots;
    this.call = call;
    call.whenClosed(() -> {
      isClosed = true;
      mayWrite.release();
    });
  }

  @Override
  public void onRequest(EmptyRequest request) {
    Origin from = Origin.of(call);
    SnapshotPadding file = new SnapshotPadding(new Blobs());
    call.await(
        backend.asRoot(from).thenCompose(_ -> backend.await(from, backup(file))),
        _ -> call.finish(blob(ByteString.copyFrom(file.ending()))));
  }

  private CompletableFuture<?> backup(OutputStream out) {
    if (!snapshots.tryAcquire()) {
      throw EtcdError.TOO_MANY_REQUESTS.exception();
    }
    return backend.group().backup(out).whenComplete((_, _) -> snapshots.release());
  }

  private static Reply blob(ByteString bytes) {
    return Reply.of(SnapshotResponse.newBuilder().setBlob(bytes).build());
  }

  private void send(ByteString bytes) {
    call.send(blob(bytes));
    isAwaitingRoom = true;
    onWritable();
  }

  @Override
  public void onWritable() {
    if (isAwaitingRoom && call.isWritable()) {
      isAwaitingRoom = false;
      mayWrite.release();
    }
  }

  private final class Blobs extends OutputStream {
    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      for (int done = 0; done < count; done += BLOB_BYTES_MAX) {
        awaitClient();
        ByteString blob =
            ByteString.copyFrom(bytes, offset + done, Math.min(BLOB_BYTES_MAX, count - done));
        call.executor().execute(() -> send(blob));
      }
    }

    private void awaitClient() throws IOException {
      try {
        if (!mayWrite.tryAcquire(STALLED_SECONDS_MAX, TimeUnit.SECONDS) || isClosed) {
          throw new IOException("the client has stopped reading the snapshot");
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the member is closing");
      }
    }
  }
}
