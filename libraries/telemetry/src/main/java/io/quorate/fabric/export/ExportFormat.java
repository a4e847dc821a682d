package io.quorate.fabric.export;

/** What a datagram is, by the version with which it begins. */
enum ExportFormat {
  SFLOW,
  NETFLOW_5,
  NETFLOW_9,
  IPFIX,
  /** sFlow versions 2 and 4, and NetFlow versions 1, 7 and 8. */
  OBSOLETE,
  OTHER;

  /** Leaves the cursor where it is. */
  static ExportFormat of(Cursor datagram) {
    if (datagram.remaining() < Integer.BYTES) {
      return OTHER;
    }
    int start = datagram.i32At(datagram.skip(0));
    return switch (start >>> 16) {
      case 0 -> start == Sflow.VERSION ? SFLOW : start == 2 || start == 4 ? OBSOLETE : OTHER;
      case 5 -> NETFLOW_5;
      case 9 -> NETFLOW_9;
      case Ipfix.VERSION -> IPFIX;
      case 1, 7, 8 -> OBSOLETE;
      default -> OTHER;
    };
  }

  boolean isRead() {
    return this != OBSOLETE && this != OTHER;
  }
}
