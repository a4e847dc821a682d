package io.quorate.store.machine;

import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.TxnRequest;

/**
 * Inside a transaction, etcd takes a negative revision for a compacted one; only -1 is allowed,
 * until the first compaction.
 *
 * <p>Older versions have executed such transactions, and so must a replay of their logs. So the
 * member that receives one puts {@link #REFUSED} in the revision's place. To an older member that
 * is a future revision, and the transaction fails there too.
 */
public final class NegativeRevisions {

  static final long REFUSED = Long.MAX_VALUE;

  private NegativeRevisions() {}

  /**
   * The transaction as the machine must get it.
   *
   * @param compacted the revision of the last compaction, or -1
   */
  public static TxnRequest marked(TxnRequest txn, long compacted) {
    if (!hasAny(txn)) {
      return txn;
    }
    TxnRequest.Builder marked = txn.toBuilder().clearSuccess().clearFailure();
    txn.getSuccessList().forEach(each -> marked.addSuccess(marked(each, compacted)));
    txn.getFailureList().forEach(each -> marked.addFailure(marked(each, compacted)));
    return marked.build();
  }

  private static boolean hasAny(TxnRequest txn) {
    return txn.getSuccessList().stream().anyMatch(NegativeRevisions::hasAny)
        || txn.getFailureList().stream().anyMatch(NegativeRevisions::hasAny);
  }

  private static boolean hasAny(RequestOp operation) {
    long revision = operation.getRequestRange().getRevision();
    return operation.hasRequestTxn()
        ? hasAny(operation.getRequestTxn())
        : revision < 0 || revision == REFUSED;
  }

  private static RequestOp marked(RequestOp operation, long compacted) {
    if (operation.hasRequestTxn()) {
      return operation.toBuilder()
          .setRequestTxn(marked(operation.getRequestTxn(), compacted))
          .build();
    }
    if (!hasAny(operation)) {
      return operation;
    }
    RangeRequest.Builder range = operation.getRequestRange().toBuilder();
    // A client's own use of the mark stays a future revision.
    range.setRevision(
        range.getRevision() < compacted ? REFUSED : Math.min(range.getRevision(), REFUSED - 1));
    return operation.toBuilder().setRequestRange(range).build();
  }
}
